import type { EntryOrigin, Journal, MarkEntry, Status, StatusEntry } from "../cluster/journal/journal.ts"
import type { HistoryCause, Interval } from "./contract.ts"
import { toSeconds } from "./intervals.ts"

/** A status, for as long as it held. The current one lasts for ever. */
export interface HeldStatus extends Interval, Status {
  readonly cause: HistoryCause
}

/** The journal's entries about one object or machine. */
export interface Track {
  readonly key: string
  readonly statuses: HeldStatus[]
  readonly marks: MarkEntry[]
}

export interface TrackFilter {
  readonly hiddenNamespaces?: readonly string[] | undefined
  /** Prefixes of the keys that are shown although their namespace is hidden. */
  readonly include?: readonly string[] | undefined
  /** If set, only these keys are shown, in whichever namespace they are. */
  readonly only?: readonly string[] | undefined
  /** Leaves out the machines' real state, the marks and every other explanation. */
  readonly withoutCauses?: boolean | undefined
}

export const historyCauseOf = ({ at, event, revision }: EntryOrigin): HistoryCause => ({
  at: toSeconds(at),
  event,
  ...(revision !== undefined && { revision }),
})

export function readTracks(journal: Journal, filter: TrackFilter): ReadonlyMap<string, Track> {
  const tracks = new Map<string, Track>()
  for (const entry of [...journal.earliest.values(), ...journal.entries.values()]) {
    if (entry.type === "step") continue
    const track = tracks.get(entry.key) ?? { key: entry.key, statuses: [], marks: [] }
    tracks.set(entry.key, track)
    if (entry.type === "status") addStatus(track.statuses, entry)
    else if (!filter.withoutCauses) track.marks.push(entry)
  }
  return new Map([...tracks].filter(([key]) => isShown(key, filter)))
}

function addStatus(statuses: HeldStatus[], entry: StatusEntry): void {
  const cause = historyCauseOf(entry)
  const last = statuses.at(-1)
  if (last?.until === Infinity) statuses[statuses.length - 1] = { ...last, until: cause.at }
  if (entry.status) statuses.push({ ...entry.status, from: cause.at, until: Infinity, cause })
}

function isShown(
  key: string,
  { hiddenNamespaces = ["kube-system"], include = [], only, withoutCauses }: TrackFilter,
): boolean {
  if (only) return only.includes(key)
  const [plural, namespace = ""] = key.split("/")
  if (plural === "hosts") return !withoutCauses
  if (plural === "nodes" || plural === "leases") return true
  return !hiddenNamespaces.includes(namespace) || include.some((prefix) => key.startsWith(prefix))
}
