// Reports a process's work to the meter of an author's check. The unit is a step of the shell's interpreter, and the
// other amounts take about as long to simulate as that many steps.
import type { Host } from "./host.ts"

export const stepsOfCommand = 50
/** For a command that had to be waited for, such as a request. */
export const stepsOfWaiting = 250
export const stepsOfText = ({ length }: string): number => length / 10

export function spend({ context, table }: Host, id: number, steps: number): void {
  context.meter?.spend(context, table.active.get(id)?.session ?? "", steps)
}
