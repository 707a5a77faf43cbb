// Lets the scenario runner notice that commands run, on any machine.
import type { TerminalState } from "../../machine/terminal/types.ts"
import type { RunContext } from "./run-context.ts"

export const terminalsOf = ({ context }: RunContext): readonly TerminalState[] =>
  context.inspect("terminal") as readonly TerminalState[]

/** It grows with every command. */
export const processCountOf = (ctx: RunContext): number =>
  terminalsOf(ctx).reduce((sum, { processes }) => sum + processes.next, 0)

export const isCommandRunning = (ctx: RunContext): boolean => terminalsOf(ctx).some(({ runs }) => runs.size > 0)
