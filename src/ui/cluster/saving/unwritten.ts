// IndexedDB drops a write that is still in progress when the page closes. localStorage is synchronous, so such a save
// waits there until the next page has written it.
import { storage } from "../../platform/storage.ts"
import { asSavedCluster, type ClusterStore, hasInputs } from "./cluster-store.ts"

const prefix = "unwritten/"

/** Keeps the saves that have not reached IndexedDB in localStorage, unless another tab has left a later one there. */
export function keepUnwritten(store: ClusterStore): void {
  for (const cluster of store.unwritten()) {
    const other = asSavedCluster(storage.getJson(prefix + cluster.id))
    if (hasInputs(cluster.saved) && !(other && other.keptAt > cluster.keptAt))
      storage.setItem(prefix + cluster.id, JSON.stringify(cluster))
  }
}

/** Whether the next page will find some save of a listed cluster, if it finds anything that this one has stored. */
export const isKept = (store: ClusterStore, id: string): boolean =>
  !store.unwritten().some((cluster) => cluster.id === id) || storage.getItem(prefix + id) !== null

export const dropUnwritten = (id: string): void => storage.removeItem(prefix + id)

/** Writes the saves that earlier pages could not finish, unless a later save exists. */
export async function recoverUnwritten(store: ClusterStore): Promise<void> {
  for (const key of storage.keys(prefix)) {
    const cluster = asSavedCluster(storage.getJson(key))
    if (!cluster) continue
    const stored = await store.find(cluster.id)
    if ((stored && stored.keptAt > cluster.keptAt) || (await store.put(cluster))) storage.removeItem(key)
  }
}
