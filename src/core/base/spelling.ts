/** The number of insertions, deletions, substitutions and swaps of neighbours that turn one word into the other. */
function typosBetween(a: string, b: string): number {
  let before: readonly number[] = []
  let row = Array.from({ length: b.length + 1 }, (_, j) => j)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) {
      const isSwap = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]
      const substituted = (row[j - 1] as number) + (a[i - 1] === b[j - 1] ? 0 : 1)
      const swapped = isSwap ? (before[j - 2] as number) + 1 : Infinity
      next.push(Math.min((next[j - 1] as number) + 1, (row[j] as number) + 1, substituted, swapped))
    }
    before = row
    row = next
  }
  return row[b.length] as number
}

const wordMax = 300

/** How many typos, ignoring case, separate two different words. Infinity if one is not plausibly meant as the other. */
function distance(typed: string, meant: string): number {
  const allowed = meant.length < 3 ? 0 : meant.length < 7 ? 1 : 2
  if (typed === meant || typed.length > wordMax || Math.abs(typed.length - meant.length) > allowed) return Infinity
  const typos = typosBetween(typed.toLowerCase(), meant.toLowerCase())
  return typos <= allowed ? typos : Infinity
}

export const isNear = (typed: string, meant: string): boolean => distance(typed, meant) < Infinity

const letters = (word: string): string => word.toLowerCase().split("").toSorted().join("")

export const hasSwappedLetters = (typed: string, meant: string): boolean =>
  isNear(typed, meant) && letters(typed) === letters(meant)

/**
 * Whether two different names can only have been meant to be one, such as "mysql-secret" and "mysql_secrets". Names that
 * differ in a digit or in a short word, such as "db-ro" and "db-rw", are usually both real.
 */
export function isTypoOf(used: string, existing: string): boolean {
  const plain = (name: string): string => name.toLowerCase().replaceAll(/[^a-z\d]|s\b/g, "")
  if (used === existing) return false
  if (plain(used) === plain(existing) || hasSwappedLetters(used, existing)) return true
  const others = existing.split("-")
  const differing = used.split("-").filter((word) => !others.includes(word))
  return isNear(used, existing) && differing.every((word) => word.length >= 5 && !/\d/.test(word))
}

/** The candidate that `typed` is a misspelling of. Undefined if there is none, or if several are equally likely. */
export function nearest(typed: string, candidates: Iterable<string>): string | undefined {
  // Swapped letters are likelier than a wrong one, and a typo is rarely in the first letter.
  const scoreOf = (word: string): number =>
    distance(typed, word) * 4 + (letters(word) === letters(typed) ? 0 : 2) + (word[0] === typed[0] ? 0 : 1)
  const [best, second] = [...new Set(candidates)]
    .map((word) => ({ word, score: scoreOf(word) }))
    .filter(({ score }) => score < Infinity)
    .toSorted((a, b) => a.score - b.score)
  return best?.score === second?.score ? undefined : best?.word
}
