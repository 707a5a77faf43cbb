/** Two items at corresponding positions of two sequences, or one without a counterpart. */
export interface Pair<T> {
  readonly recorded: T | undefined
  readonly simulated: T | undefined
  readonly same: boolean
}

/** Aligns two sequences by their longest common subsequence. The items in between are paired in order, as different. */
export function pair<T>(
  recorded: readonly T[],
  simulated: readonly T[],
  contentOf: (item: T) => string,
): readonly Pair<T>[] {
  const [a, b] = [recorded.map(contentOf), simulated.map(contentOf)]
  // longest[i][j]: the length of the longest common subsequence of a from i and b from j.
  const longest = Array.from({ length: a.length + 1 }, () => Array.from({ length: b.length + 1 }, () => 0))
  const at = (i: number, j: number): number => longest[i]?.[j] ?? 0
  for (let i = a.length - 1; i >= 0; i--)
    for (let j = b.length - 1; j >= 0; j--)
      (longest[i] as number[])[j] = a[i] === b[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1))
  const pairs: Pair<T>[] = []
  let [loneRecorded, loneSimulated]: [T[], T[]] = [[], []]
  let [i, j] = [0, 0]
  const flush = (): void => {
    for (let k = 0; k < Math.max(loneRecorded.length, loneSimulated.length); k++)
      pairs.push({ recorded: loneRecorded[k], simulated: loneSimulated[k], same: false })
    loneRecorded = []
    loneSimulated = []
  }
  while (i < a.length || j < b.length) {
    if (i < a.length && j < b.length && a[i] === b[j]) {
      flush()
      pairs.push({ recorded: recorded[i++], simulated: simulated[j++], same: true })
    } else if (j >= b.length || (i < a.length && at(i + 1, j) >= at(i, j + 1))) loneRecorded.push(recorded[i++] as T)
    else loneSimulated.push(simulated[j++] as T)
  }
  flush()
  return pairs
}
