import { formatTime, instantAt, type Instant } from "../../base/instant.ts"
import { withDescriptors, type ShellState } from "../../shell/index.ts"
import type { TerminalCommandContext, Terminal } from "../machine.ts"

/**
 * Thrown when a command reads its input before all of it has arrived. The command is run again once the input is
 * complete.
 */
export class InputNeeded extends Error {}

/** Builds the context for a command that a shell runs. */
export const commandContext = (
  { state, context, machine }: Terminal,
  shell: ShellState,
  variables: ShellState["variables"],
  input: string | undefined,
): TerminalCommandContext => ({
  files: withDescriptors(machine.files(context, shell.directory), shell),
  directory: shell.directory,
  get input() {
    if (input === undefined) throw new InputNeeded()
    return input
  },
  env: variables,
  now: context.epochMicros + context.now,
  time: formatTime(instantAt(context.epochMicros as Instant, context.now)),
  dialect: "bash",
  shell,
  machine,
  entered: state.entered,
  context,
})
