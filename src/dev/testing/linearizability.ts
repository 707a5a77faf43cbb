// Checks the history of one register for linearizability, with Wing and Gong's search and Lowe's cache of visited states.

/** A read has only `sees`, a write only `writes`, and a compare-and-swap both. No value is written twice. */
export interface Operation {
  readonly start: number
  /** Infinity if the client never learned the outcome: the operation may happen at any later time, or never. */
  readonly end: number
  /** The value that the register had; null before the first write. */
  readonly sees?: number | null
  readonly writes?: number
}

/** Whether each operation can be given an instant between its start and its end at which it took effect. */
export function isLinearizable(history: readonly Operation[]): boolean {
  const operations = withoutUnobserved(history).toSorted((a, b) => a.start - b.start)
  const visited = new Set<string>()
  const search = (left: readonly number[], value: number | null): boolean => {
    if (left.length === 0) return true
    const key = `${value}:${left.join()}`
    if (visited.has(key)) return false
    visited.add(key)
    const firstEnd = Math.min(...left.map((i) => operations[i]?.end ?? Infinity))
    const possible = left.filter((i) => {
      const { start, sees = value } = operations[i] as Operation
      return start <= firstEnd && sees === value
    })
    const goOn = (i: number): boolean =>
      search(
        left.filter((other) => other !== i),
        operations[i]?.writes ?? value,
      )
    // A read changes nothing, so taking it now rules nothing out.
    const read = possible.find((i) => operations[i]?.writes === undefined)
    if (read !== undefined) return goOn(read)
    // A value never returns, so it must not be overwritten while another operation has yet to see it.
    return possible.some((i) => left.every((other) => other === i || operations[other]?.sees !== value) && goOn(i))
  }
  return search([...operations.keys()], null)
}

/**
 * An operation with an unknown outcome whose value was never read can be assumed not to have happened. All others must
 * have.
 */
function withoutUnobserved(history: readonly Operation[]): readonly Operation[] {
  const seen = new Set(history.map(({ sees }) => sees))
  const kept = history.filter(({ end, writes }) => end < Infinity || (writes !== undefined && seen.has(writes)))
  return kept.length === history.length ? kept : withoutUnobserved(kept)
}
