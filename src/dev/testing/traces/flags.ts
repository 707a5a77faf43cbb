import type { Body, Context, Program } from "../../../core/sim/types.ts"

/** An input that creates (`there`) or removes a flag file, which is a file whose existence an exec probe checks. */
export interface Flag {
  readonly type: "recorder/flag"
  readonly path: string
  readonly there: boolean
}

declare module "../../../core/sim/types.ts" {
  interface Messages {
    testFlags: Flag
  }
}

const keyOf = (path: string): string => `recorder/${path}`

/**
 * Wraps the kubelet and container programs so that probes can check flag files. The recording of a real cluster used
 * fake containers, whose probes all checked files on the recording machine. Here the kubelet receives the `Flag` inputs
 * and keeps these files on its node's disk, where a container's `cat` finds them.
 */
export function withFlags(programs: Readonly<Record<string, Program>>): Readonly<Record<string, Program>> {
  const containers = ["web-server", "shell"].map(
    (name) => [name, intercepted(programs[name] as Program, readFlag)] as const,
  )
  return {
    ...programs,
    ...Object.fromEntries(containers),
    kubelet: intercepted(programs["kubelet"] as Program, storeFlag),
  }
}

/** Wraps a program so that `intercept` can replace or drop its messages. */
const intercepted = (program: Program, intercept: (body: Body, context: Context) => Body | undefined): Program => ({
  ...program,
  handle(state, body, context) {
    const forwarded = intercept(body, context)
    if (forwarded) program.handle(state, forwarded, context)
  },
})

function storeFlag(body: Body, { disk }: Context): Body | undefined {
  if (body.type !== "recorder/flag") return body
  const { path, there } = body
  if (there) disk.write(keyOf(path), "")
  else disk.remove(keyOf(path))
  return undefined
}

/** Makes `cat` succeed if the flag file exists. */
function readFlag(body: Body, { disk }: Context): Body | undefined {
  if (body.type !== "container/exec") return body
  const { argv } = body
  const exists = argv[0] === "cat" && disk.read(keyOf(argv[1] ?? "")) !== undefined
  return exists ? { ...body, argv: ["true"] } : body
}
