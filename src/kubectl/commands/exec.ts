import { complain } from "../../command-kit/asks.ts"
import type { Call, Command } from "../command.ts"
import { CommandError, misuse, refuse } from "../../command-kit/errors.ts"
import { podMeant, podRunningTimeoutFlag } from "../pods/pods-of.ts"
import { containerMeant, converse, hasTerminal, terminalFlags } from "../pods/session.ts"

/** `kubectl exec`: runs a command in a container of a Pod. With -i, also forwards standard input. */
export const exec: Command = {
  name: "exec",
  flags: [{ name: "container", short: "c", type: "text" }, podRunningTimeoutFlag, ...terminalFlags],
  *run(call) {
    const { subject, argv } = wordsOf(call)
    const pod = yield* podMeant(call, subject)
    const { phase } = pod.status
    if (phase === "Succeeded" || phase === "Failed")
      throw refuse(`cannot exec into a container in a completed pod; current phase is ${phase}`)
    const container = yield* containerMeant(call, pod)
    const stdin = call.flags.bool("stdin")
    const tty = stdin && call.flags.bool("tty") && (yield* hasTerminal(call))
    const code = yield* converse(call, { pod, container, subresource: "exec", argv, stdin, tty })
    if (code === 0) return
    yield* complain(`command terminated with exit code ${code}\n`)
    throw new CommandError([], code)
  },
}

function wordsOf({ args, dash }: Call): { readonly subject: string; readonly argv: readonly string[] } {
  const subject = dash === 0 ? "" : (args[0] ?? "")
  if (dash === undefined && args.length > 1)
    throw misuse("exec", "exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead")
  const argv = dash === undefined ? [] : args.slice(dash)
  if (subject === "") throw refuse("pod, type/name or --filename must be specified")
  if (argv.length === 0) throw refuse("you must specify at least one command for the container")
  return { subject, argv }
}
