// Extra time: the factor by which one student's time limits are multiplied.

/** "untimed" lifts the time limit of a practice exam. Work with the standard time has no factor. */
export type TimeFactor = number | "untimed"

/** WCAG 2.2.1 asks for up to ten times the default. */
export const timeFactorMax = 10

/** What a factor must be, for error messages. */
export const timeFactorRule = `a number from 1 to ${timeFactorMax} with at most two decimal places, such as 1.5`

/** The number that a link, an option or a form gives. Undefined unless it follows {@link timeFactorRule}. */
export function parseTimeFactor(text: string): number | undefined {
  const factor = /^\d+(\.\d\d?)?$/.test(text) ? Number(text) : 0
  return factor >= 1 && factor <= timeFactorMax ? factor : undefined
}
