/** A reverse search through the command history. */
export interface Search {
  readonly query: string
  /** The history index of the match shown, or the history's length if there is none yet. */
  readonly found: number
  readonly failed: boolean
}

/**
 * The index of the newest line at or before `from` that contains the query, or undefined if none does. An empty query
 * returns `history.length`, which is no line.
 */
export function searchBack(history: readonly string[], query: string, from: number): number | undefined {
  if (query === "") return history.length
  for (let at = Math.min(from, history.length - 1); at >= 0; at--) if (history[at]?.includes(query)) return at
  return undefined
}
