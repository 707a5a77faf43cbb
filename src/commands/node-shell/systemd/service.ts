// What systemd does before it starts a service's main process.
import { commandsOf } from "../../../machine/config/systemd.ts"
import { exitErrorKey, type ExitError } from "../../../machine/containers/programs/startup.ts"
import type { Context, Program } from "../../../core/sim/types.ts"
import { startOneshots } from "./oneshots.ts"
import { runUnitCommands } from "./unit-commands.ts"

/** Makes a program start only after the ExecStartPre commands of its unit have succeeded. */
export const asService = (program: Program): Program => ({
  ...program,
  start(context, config) {
    if (prepare(context)) return program.start(context, config)
    context.exit(1)
    return {}
  },
  handle(state, body, context) {
    // A command that changes a file has asked for this notice, which the program does not know.
    if (body.type !== "node-shell/synced") program.handle(state, body, context)
  },
})

function prepare(context: Context): boolean {
  const { disk, name } = context
  startOneshots(context)
  const commands = commandsOf(context, name, "ExecStartPre")
  const failure = commands.ok ? runUnitCommands(context, name, commands.value) : undefined
  const key = exitErrorKey(name)
  if (failure) {
    const { command, status } = failure
    disk.write(key, { message: `ExecStartPre=${command} failed`, status, preStart: command } satisfies ExitError)
  } else if ((disk.read(key) as ExitError | undefined)?.preStart !== undefined) disk.remove(key)
  return !failure
}
