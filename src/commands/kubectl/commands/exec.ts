import { printError } from "../../../machine/command-kit/effects.ts"
import type { Call, Command } from "../command.ts"
import { CommandError, usageError, commandError } from "../../../machine/command-kit/errors.ts"
import { resolvePod, podRunningTimeoutFlag } from "../pods/pods-of.ts"
import { resolveContainer, streamSession, hasTerminal, terminalFlags } from "../pods/session.ts"

/** `kubectl exec`: runs a command in a container of a Pod. With -i, also forwards standard input. */
export const exec: Command = {
  name: "exec",
  flags: [{ name: "container", short: "c", type: "text" }, podRunningTimeoutFlag, ...terminalFlags],
  *run(call) {
    const { subject, argv } = parseArgs(call)
    const pod = yield* resolvePod(call, subject)
    const { phase } = pod.status
    if (phase === "Succeeded" || phase === "Failed")
      throw commandError(`cannot exec into a container in a completed pod; current phase is ${phase}`)
    const container = yield* resolveContainer(call, pod)
    const stdin = call.flags.bool("stdin")
    const tty = stdin && call.flags.bool("tty") && (yield* hasTerminal(call))
    const code = yield* streamSession(call, { pod, container, subresource: "exec", argv, stdin, tty })
    if (code === 0) return
    yield* printError(`command terminated with exit code ${code}\n`)
    throw new CommandError([], code)
  },
}

function parseArgs({ args, dash }: Call): { readonly subject: string; readonly argv: readonly string[] } {
  const subject = dash === 0 ? "" : (args[0] ?? "")
  if (dash === undefined && args.length > 1)
    throw usageError("exec", "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead")
  const argv = dash === undefined ? [] : args.slice(dash)
  if (subject === "") throw commandError("pod, type/name or --filename must be specified")
  if (argv.length === 0) throw commandError("you must specify at least one command for the container")
  return { subject, argv }
}
