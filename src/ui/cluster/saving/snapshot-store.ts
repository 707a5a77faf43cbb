// Snapshots are a cache, so every failure here is ignored. They have a database of their own, which earlier releases
// never open.
import { clear, del, delMany, get, set, type UseStore } from "../../platform/key-value.ts"
import type { SnapshotBytes } from "../../../worker/protocol/snapshot.ts"
import { isQuotaError, scope } from "../../platform/storage.ts"
import { databaseIn } from "../../platform/database.ts"

/** A snapshot takes about a megabyte. Clusters that were used less recently are replayed. */
const snapshotsMax = 10
/** A key is a cluster's ID, or this prefix and the name of an incident's opening. */
export const openingPrefix = "opening/"

/** The entry that lists the keys of one kind, the most recent first. Openings must not displace the user's clusters. */
const recentKeyOf = (key: string): string => (key.startsWith(openingPrefix) ? "recent/openings" : "recent/")

let store: UseStore | undefined

async function attempt<T>(action: (store: UseStore) => Promise<T>): Promise<T | undefined> {
  try {
    return await action((store ??= databaseIn(scope, "orrery-snapshots", "snapshots")))
  } catch {
    return undefined
  }
}

export async function findSnapshot(key: string): Promise<SnapshotBytes | undefined> {
  const found = await attempt((snapshots) => get<unknown>(key, snapshots))
  return found instanceof Uint8Array ? (found as SnapshotBytes) : undefined
}

export const storeSnapshot = (key: string, snapshot: SnapshotBytes): Promise<void> =>
  attempt(async (snapshots) => {
    const before = await get<unknown>(recentKeyOf(key), snapshots)
    const recent = [...new Set([key, ...(Array.isArray(before) ? before.map(String) : [])])]
    await delMany(recent.splice(snapshotsMax), snapshots)
    await set(recentKeyOf(key), recent, snapshots)
    await set(key, snapshot, snapshots)
  })

export const removeSnapshot = (key: string): Promise<void> => attempt((snapshots) => del(key, snapshots))

/** Runs a write of the user's work. If the disk is full, deletes all snapshots and tries once more. */
export async function withRoomFromSnapshots<T>(write: () => Promise<T>): Promise<T> {
  try {
    return await write()
  } catch (error) {
    if (!isQuotaError(error)) throw error
    await attempt(clear)
    return write()
  }
}
