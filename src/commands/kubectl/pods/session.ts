import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { objectPath } from "../../../core/api/path.ts"
import { streamExecOutput } from "../../../machine/terminal/execution.ts"
import { printError, type Run } from "../../../machine/command-kit/effects.ts"
import type { Call } from "../command.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag } from "../../../machine/command-kit/flags.ts"
import { containerNamed, defaultContainer } from "./containers.ts"

/** The flags that forward standard input to a container and allocate a TTY. */
export const terminalFlags: readonly Flag[] = [
  { name: "stdin", short: "i", type: "bool" },
  { name: "tty", short: "t", type: "bool" },
  { name: "quiet", short: "q", type: "bool" },
]

/** The remote process of a session: a new command (exec) or the container's main process (attach). */
export interface SessionOptions {
  readonly pod: Pod
  readonly container: string
  readonly subresource: "exec" | "attach"
  readonly argv: readonly string[]
  readonly stdin: boolean
  readonly tty: boolean
}

const pods = { group: "", version: "v1", plural: "pods", namespaced: true } as const

/**
 * Streams to and from a process in a container and returns its exit code. The process's output is printed, except that
 * its standard output is appended to `captured` if that is given.
 */
export function* streamSession(
  call: Call,
  { pod, container, subresource, argv, stdin, tty }: SessionOptions,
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
    throw opened.failure.type === "status"
      ? commandError(`unable to upgrade connection: ${opened.failure.status.message ?? ""}`)
      : new CommandError([opened.failure])
  if (stdin) yield { type: "upload", text: call.stdin ?? null, tty }
  const end = yield* streamExecOutput(captured)
  if (end === "over") throw commandError("unexpected EOF")
  if (end.type === "failed") throw commandError(end.message)
  yield { type: "unwatch" }
  return end.code
}

/** The container that `-c` names, or the default container. */
export function* resolveContainer({ flags }: Call, pod: Pod, prefix = ""): Run<string> {
  const requested = flags.text("container")
  if (requested !== "") return containerNamed(pod, requested, prefix)
  const { name, notice } = defaultContainer(pod)
  if (!flags.bool("quiet")) yield* printError(notice)
  return containerNamed(pod, name, prefix)
}

/**
 * Whether standard input is a terminal rather than a pipe. If it is a pipe, also prints a notice, unless `--quiet` is
 * set.
 */
export function* hasTerminal({ stdin, flags }: Call): Run<boolean> {
  if (stdin === undefined) return true
  if (!flags.bool("quiet"))
    yield* printError("Unable to use a TTY - input is not a terminal or the right kind of file\n")
  return false
}
