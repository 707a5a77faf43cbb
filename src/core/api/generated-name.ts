const suffixLetters = "bcdfghjklmnpqrstvwxz2456789"
/** The maximum length of the prefix: 63 characters minus the five of the suffix. */
const baseMax = 58

/** A name made of a prefix and a suffix that encodes a random number below {@link suffixes}. */
export function generatedName(prefix: string, drawn: number): string {
  let suffix = ""
  for (let rest = drawn, i = 0; i < 5; i++) {
    suffix += suffixLetters[rest % suffixLetters.length]
    rest = Math.floor(rest / suffixLetters.length)
  }
  return prefix.slice(0, baseMax) + suffix
}

/** The number of possible suffixes: 27 to the fifth power. */
export const suffixes = 14_348_907
