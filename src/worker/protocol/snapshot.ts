import { fingerprint } from "../../core/base/hash.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { latestProfile } from "../../world/cluster/profile-ids.ts"
import type { ScenarioStart } from "./scenario.ts"

/** A compressed copy of a world at one time. Only the engine reads it, and it replays instead if it cannot. */
export type SnapshotBytes = Uint8Array<ArrayBuffer>

/**
 * Follows a save that named a `snapshotKey`, if the previous snapshot is too far behind, or a boot that named an
 * `openingSnapshotKey`.
 */
export interface SnapshotWritten {
  readonly type: "snapshot"
  readonly key: string
  readonly snapshot: SnapshotBytes
}

/**
 * A site's snapshots of clusters after their first minute, or at the opening of their scenario: paths by
 * {@link bootKey}. Each file holds Base64.
 */
export type BootIndex = Readonly<Record<string, string>>

export const bootIndexPath = "boot/index.js"

/** Identifies a request for a new cluster. A topology that is spelled out has another key than its short form. */
export function bootKey(seed: number, topology: JsonObject, scenario?: ScenarioStart): string {
  const fields = Object.entries({ profile: latestProfile, ...topology, seed, ...(scenario && { scenario }) })
  return fingerprint(JSON.stringify(fields.toSorted(([a], [b]) => (a < b ? -1 : 1))), 1)
}
