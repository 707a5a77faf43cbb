import type { Pod } from "../../api/kinds/core/pod/types.ts"
import { complain, print, type Run } from "../../command-kit/asks.ts"
import type { Call, Command } from "../command.ts"
import { refuse } from "../../command-kit/errors.ts"
import { podMeant, podRunningTimeoutFlag } from "../pods/pods-of.ts"
import { containerMeant, converse, hasTerminal, terminalFlags } from "../pods/session.ts"

/** `kubectl attach`: streams new output of a container's main process. With -i, also forwards standard input. */
export const attach: Command = {
  name: "attach",
  flags: [{ name: "container", short: "c", type: "text" }, podRunningTimeoutFlag, ...terminalFlags],
  *run(call) {
    const { args } = call
    if (args.length === 0) throw refuse("at least 1 argument is required for attach")
    if (args.length > 2)
      throw refuse(
        `expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw ${args.length}: [${args.join(" ")}]`,
      )
    const pod = yield* podMeant(call, args.join("/"))
    const { phase } = pod.status
    if (phase === "Succeeded" || phase === "Failed")
      throw refuse(`cannot attach a container in a completed pod; current phase is ${phase}`)
    yield* attachTo(call, pod)
  },
}

const notice =
  "All commands and output from this session will be recorded in container logs, including credentials and sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.\n"

/**
 * Attaches the terminal to a container of a Pod, by default the first, until the session ends. Upstream:
 * AttachOptions.Run.
 */
export function* attachTo(call: Call, pod: Pod): Run<void> {
  const { flags } = call
  const quiet = flags.bool("quiet")
  const container = yield* containerMeant(call, pod, "cannot attach to the container: ")
  const has =
    [...pod.spec.containers, ...(pod.spec.ephemeralContainers ?? [])].find(({ name }) => name === container)?.tty ===
    true
  const stdin = flags.bool("stdin")
  if (flags.bool("tty") && !has && !quiet)
    yield* complain(`error: Unable to use a TTY - container ${container} did not allocate one\n`)
  const raw = has && stdin && (yield* hasTerminal(call))
  if (!quiet) yield* complain(notice)
  yield* converse(call, { pod, container, subresource: "attach", argv: [], stdin, tty: has })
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
