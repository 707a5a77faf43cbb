import { encodeSnapshot } from "../history/world-snapshot.ts"
import { snapshotAtOpening } from "./scenario-opening.ts"
import type { SessionState } from "./session-state.ts"

/** If the world is at its scenario's opening, writes the snapshot that the page has asked for. The world keeps running. */
export function sendOpeningIfDue(state: SessionState): void {
  const { env, observed, topology, epochMicros, openingSnapshotKey: key } = state
  if (key === undefined) return
  const opening = snapshotAtOpening(observed, { topology, epochMicros })
  if (!opening) return
  state.openingSnapshotKey = undefined
  encodeSnapshot(opening, state.soon).then(
    (snapshot) => env.respond({ type: "snapshot", key, snapshot }),
    // Without a snapshot, the next attempt simulates the past again.
    () => undefined,
  )
}
