import type { Pod } from "../../api/kinds/core/pod/types.ts"
import { objectPath } from "../../api/path.ts"
import { hearExecution } from "../../terminal/execution.ts"
import { complain, type Run } from "../../command-kit/asks.ts"
import type { Call } from "../command.ts"
import { CommandError, refuse } from "../../command-kit/errors.ts"
import type { Flag } from "../../command-kit/flags.ts"
import { containerNamed, defaultContainer } from "./containers.ts"

/** Whether what is typed here is read there, and whether as from a terminal. */
export const terminalFlags: readonly Flag[] = [
  { name: "stdin", short: "i", type: "bool" },
  { name: "tty", short: "t", type: "bool" },
  { name: "quiet", short: "q", type: "bool" },
]

/** Whom one speaks with: a command that is run for that, or the container's own process. */
export interface Partner {
  readonly pod: Pod
  readonly container: string
  readonly subresource: "exec" | "attach"
  readonly argv: readonly string[]
  readonly stdin: boolean
  readonly tty: boolean
}

const pods = { group: "", version: "v1", plural: "pods", namespaced: true } as const

/** Speaks with a process in a container, prints what it says or adds its standard output to `captured`, and gives the code with which it ends. */
export function* converse(
  call: Call,
  { pod, container, subresource, argv, stdin, tty }: Partner,
  captured?: string[],
): Run<number> {
  const query = [
    ...argv.map((word) => `command=${encodeURIComponent(word)}`),
    `container=${container}`,
    ...(tty ? [] : ["stderr=true"]),
    ...(stdin ? ["stdin=true"] : []),
    "stdout=true",
    ...(tty ? ["tty=true"] : []),
  ]
  const opened = yield* call.client.upgrade(
    `${objectPath(pods, pod.metadata.namespace ?? "", pod.metadata.name, subresource)}?${query.join("&")}`,
  )
  if (!opened.ok)
    throw opened.trouble.type === "status"
      ? refuse(`unable to upgrade connection: ${opened.trouble.status.message ?? ""}`)
      : new CommandError([opened.trouble])
  if (stdin) yield { type: "upload", text: call.stdin ?? null, tty }
  const end = yield* hearExecution(captured)
  if (end === "over") throw refuse("unexpected EOF")
  if (end.type === "failed") throw refuse(end.message)
  yield { type: "unwatch" }
  return end.code
}

/** The container that `-c` names, or the one that is meant without it. */
export function* containerMeant({ flags }: Call, pod: Pod, lead = ""): Run<string> {
  const asked = flags.text("container")
  if (asked !== "") return containerNamed(pod, asked, lead)
  const { name, notice } = defaultContainer(pod)
  if (!flags.bool("quiet")) yield* complain(notice)
  return containerNamed(pod, name, lead)
}

/** Whether what one types comes from a terminal: what is piped does not. */
export function* hasTerminal({ stdin, flags }: Call): Run<boolean> {
  if (stdin === undefined) return true
  if (!flags.bool("quiet")) yield* complain("Unable to use a TTY - input is not a terminal or the right kind of file\n")
  return false
}
