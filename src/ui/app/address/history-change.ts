import { withDestination, type EntryState } from "./address.ts"
import type { Entry } from "./entry.ts"

interface CurrentEntry {
  readonly search: string
  readonly hash: string
  readonly state: EntryState
}

interface HistoryChange {
  readonly method: "pushState" | "replaceState"
  readonly search: string
}

const clusterIn = ({ cluster, sandbox, taken }: EntryState): string | undefined => cluster ?? sandbox ?? taken

/** How the browser's history gets from its current entry to the next. Undefined if they are the same. */
export function historyChange(
  current: CurrentEntry,
  { query, state = {} }: Omit<Entry, "title">,
  mustReplace: boolean,
): HistoryChange | undefined {
  const cluster = clusterIn(current.state)
  const isSameCluster = cluster !== undefined && cluster === clusterIn(state)
  // After a reload, a drill's name is known only once its replay has begun and the catalog has loaded.
  const isNameUnknown = isSameCluster && state.cluster !== undefined && query === ""
  const search = isNameUnknown ? current.search : withDestination(current.search, query)
  // Without a query, only the cluster tells two places apart.
  const isOtherCluster = query === "" && cluster !== undefined && !isSameCluster
  const isSamePlace = search === current.search && current.hash === "" && !isOtherCluster
  if (isSamePlace && JSON.stringify(state) === JSON.stringify(current.state)) return undefined
  return { method: mustReplace || isSamePlace || isSameCluster ? "replaceState" : "pushState", search }
}
