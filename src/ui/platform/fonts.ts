/**
 * Loads a typeface's Latin file, and ignores a failure. The sample text "a" selects that file. The default sample is a
 * space, which would load the file of every script that has one.
 */
export const loadLatinFont = (family: string): Promise<unknown> =>
  document.fonts.load(`1em "${family}"`, "a").catch(() => [])
