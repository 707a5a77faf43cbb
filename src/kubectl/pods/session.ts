import type { Pod } from "../../api/kinds/core/pod/types.ts"
import { objectPath } from "../../api/path.ts"
import { hearExecution } from "../../terminal/execution.ts"
import { complain, type Run } from "../../command-kit/asks.ts"
import type { Call } from "../command.ts"
import { CommandError, refuse } from "../../command-kit/errors.ts"
import type { Flag } from "../../command-kit/flags.ts"
import { containerNamed, defaultContainer } from "./containers.ts"

/** The flags that forward standard input to a container and allocate a TTY. */
export const terminalFlags: readonly Flag[] = [
  { name: "stdin", short: "i", type: "bool" },
  { name: "tty", short: "t", type: "bool" },
  { name: "quiet", short: "q", type: "bool" },
]

/** The remote process of a session: a new command (exec) or the container's main process (attach). */
export interface Partner {
  readonly pod: Pod
  readonly container: string
  readonly subresource: "exec" | "attach"
  readonly argv: readonly string[]
  readonly stdin: boolean
  readonly tty: boolean
}

const pods = { group: "", version: "v1", plural: "pods", namespaced: true } as const

/**
 * Streams to and from a process in a container and returns its exit code. Prints its output, or appends its standard
 * output to `captured`.
 */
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

/** The container that `-c` names, or the default container. */
export function* containerMeant({ flags }: Call, pod: Pod, lead = ""): Run<string> {
  const asked = flags.text("container")
  if (asked !== "") return containerNamed(pod, asked, lead)
  const { name, notice } = defaultContainer(pod)
  if (!flags.bool("quiet")) yield* complain(notice)
  return containerNamed(pod, name, lead)
}

/** Whether standard input is a terminal rather than a pipe. */
export function* hasTerminal({ stdin, flags }: Call): Run<boolean> {
  if (stdin === undefined) return true
  if (!flags.bool("quiet")) yield* complain("Unable to use a TTY - input is not a terminal or the right kind of file\n")
  return false
}
