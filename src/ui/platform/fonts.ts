/**
 * Loads one file of a typeface, and ignores a failure. Without the letter, the browser would look for a space, and load
 * the file of every script that has one.
 */
export const loadLatinFont = (family: string): Promise<unknown> =>
  document.fonts.load(`1em "${family}"`, "a").catch(() => [])
