import type { Context } from "../../sim/types.ts"
import { change, wake, type Runs } from "./run-state.ts"

/**
 * Thrown when a command needs all of its input but more may still arrive. The command is rerun when more input arrives
 * or the input is closed.
 */
export class InputPending extends Error {}

/**
 * Consumes the available input of a run (a running shell, see run-state.ts). Returns null at end of input, or undefined
 * if there is nothing yet.
 */
export function takeInput(runs: Runs, number: number): string | null | undefined {
  const run = runs.active.get(number)
  if (!run) return null
  const { input, open } = run.shell
  if (input !== "") {
    change(runs, number, { shell: { ...run.shell, input: "" } })
    return input
  }
  if (!open) return null
  return run.inheritsInput ? takeInput(runs, run.parent) : undefined
}

/** Consumes all of a run's input. Throws {@link InputPending} if it is not complete. */
export function takeAll(runs: Runs, number: number): string {
  let all = ""
  for (let text = takeInput(runs, number); text !== null; text = takeInput(runs, number)) {
    if (text === undefined) {
      putBack(runs, number, all)
      throw new InputPending()
    }
    all += text
  }
  return all
}

/** Puts text back as a run's unread input. */
function putBack(runs: Runs, number: number, text: string): void {
  const shell = runs.active.get(number)?.shell
  if (shell) change(runs, number, { shell: { ...shell, input: text } })
}

/**
 * If a run inherits its parent's input, moves one line of it to the run, unless the run already has a complete line.
 * Later lines stay with the parent, for whichever run reads next.
 */
export function inheritLine(runs: Runs, number: number): void {
  const run = runs.active.get(number)
  if (!run?.inheritsInput || !run.shell.open || run.shell.input.includes("\n")) return
  const text = takeInput(runs, run.parent)
  if (text === undefined) return
  if (text === null) return change(runs, number, { shell: { ...run.shell, open: false } })
  const length = text.indexOf("\n") + 1 || text.length
  putBack(runs, number, run.shell.input + text.slice(0, length))
  putBack(runs, run.parent, text.slice(length))
  inheritLine(runs, number)
}

/** Whether a run reads the standard input of the container or the exec session, instead of a pipe or a file. */
export function readsStandardInput(runs: Runs, number: number): boolean {
  const run = runs.active.get(number)
  return run?.shell.open === true && (run.parent === 0 || (run.inheritsInput && readsStandardInput(runs, run.parent)))
}

/** Whether more input may arrive for a run. */
export function isOpen(runs: Runs, number: number): boolean {
  const run = runs.active.get(number)
  return run !== undefined && run.shell.open && (!run.inheritsInput || isOpen(runs, run.parent))
}

/** Appends to a run's input. Returns false if the run has ended. */
export function appendInput(runs: Runs, context: Context, number: number, text: string): boolean {
  const run = runs.active.get(number)
  if (!run) return false
  change(runs, number, { shell: { ...run.shell, input: (run.shell.input + text).slice(0, inputMax) } })
  wakeReaders(runs, context)
  return true
}

/** The maximum size of a run's unread input, in characters. */
const inputMax = 1_000_000

/** Closes a run's input. */
export function closeInput(runs: Runs, context: Context, number: number): void {
  const run = runs.active.get(number)
  if (run) change(runs, number, { shell: { ...run.shell, open: false } })
  wakeReaders(runs, context)
}

function wakeReaders(runs: Runs, context: Context): void {
  for (const [number, { needsInput, waits }] of runs.active.clone().entries()) {
    if (!needsInput) continue
    change(runs, number, { needsInput: false })
    wake(context, number, 1, waits?.type === "command" ? waits.argv : undefined)
  }
}
