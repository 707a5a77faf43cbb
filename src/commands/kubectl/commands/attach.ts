import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { printError, print, type Run } from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { resolvePod, podRunningTimeoutFlag } from "../pods/pods-of.ts"
import { resolveContainer, streamSession, hasTerminal, terminalFlags } from "../pods/session.ts"

/** `kubectl attach`: streams new output of a container's main process. With -i, also forwards standard input. */
export const attach: Command = {
  name: "attach",
  flags: [{ name: "container", short: "c", type: "text" }, podRunningTimeoutFlag, ...terminalFlags],
  *run(call) {
    const { args } = call
    if (args.length === 0) throw commandError("at least 1 argument is required for attach")
    if (args.length > 2)
      throw commandError(
        `expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(" ")}]`,
      )
    const pod = yield* resolvePod(call, args.join("/"))
    const { phase } = pod.status
    if (phase === "Succeeded" || phase === "Failed")
      throw commandError(`cannot attach a container in a completed pod; current phase is ${phase}`)
    yield* attachTo(call, pod)
  },
}

const notice =
  "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n"

/**
 * Attaches the terminal to the container that `-c` names, or to the Pod's default container, until the session ends.
 * Upstream: AttachOptions.Run.
 */
export function* attachTo(call: Call, pod: Pod): Run<void> {
  const { flags } = call
  const quiet = flags.bool("quiet")
  const container = yield* resolveContainer(call, pod, "cannot attach to the container: ")
  const hasTty =
    [...pod.spec.containers, ...(pod.spec.ephemeralContainers ?? [])].find(({ name }) => name === container)?.tty ===
    true
  const stdin = flags.bool("stdin")
  if (flags.bool("tty") && !hasTty && !quiet)
    yield* printError(`error: Unable to use a TTY - container ${container} did not allocate one\n`)
  const raw = hasTty && stdin && (yield* hasTerminal(call))
  if (!quiet) yield* printError(notice)
  yield* streamSession(call, { pod, container, subresource: "attach", argv: [], stdin, tty: hasTty })
  if (
    !quiet &&
    raw &&
    pod.spec.restartPolicy === "Always" &&
    pod.spec.containers.some(({ name }) => name === container)
  )
    yield* print(
      `Session ended, resume using 'kubectl attach ${pod.metadata.name} -c ${container} -i -t' command when the pod is running\n`,
    )
}
