import { compactedError, futureRevisionError } from "./errors.ts"
import type { Change, Revision } from "./key-value.ts"
import type { MvccState } from "./mvcc.ts"
import { bytesOfVersion } from "./size.ts"

/**
 * Discards the superseded versions and tombstones that only revisions before `revision` need. `revision` itself can
 * still be read and watched from. Each dropped change costs logarithmic time, and the changes that remain are not
 * visited.
 */
export function compact(
  state: MvccState,
  revision: Revision,
): undefined | typeof compactedError | typeof futureRevisionError {
  if (revision <= state.compacted) return compactedError
  if (revision > state.revision) return futureRevisionError
  state.allocatedBytes = Math.max(state.allocatedBytes, state.bytes)
  for (const at of state.log.keys(undefined, revision)) {
    for (const change of state.log.get(at) as readonly Change[]) forget(state, change, revision)
    state.log.delete(at)
  }
  const last = state.log.get(revision)
  if (last) {
    for (const change of last) forget(state, change, revision)
    state.log.set(revision, Object.freeze(last.map(withoutPrevious)))
  }
  state.compacted = revision
  return undefined
}

function forget(state: MvccState, change: Change, revision: Revision): void {
  if (change.previous) state.bytes -= bytesOfVersion(change.previous)
  if (change.type !== "delete") return
  const { key } = change.kv
  const later = (state.deleted.get(key) ?? []).filter((at) => at > revision)
  if (later.length > 0) state.deleted.set(key, Object.freeze(later))
  else state.deleted.delete(key)
}

/** A watch from the compacted revision sees its changes, but not the previous values, which were discarded. */
const withoutPrevious = (change: Change): Change =>
  change.previous ? Object.freeze({ ...change, previous: null }) : change
