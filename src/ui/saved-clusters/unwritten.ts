// IndexedDB drops a write that is still in progress when the page closes. localStorage is synchronous, so such a save
// waits there until the next page has written it.
import { storage } from "../state/storage.ts"
import { asSavedCluster, type ClusterStore } from "./cluster-store.ts"

const prefix = "unwritten/"

/** Keeps a cluster's last save in localStorage if it has not reached IndexedDB. */
export function keepUnwritten(store: ClusterStore, id: string): void {
  const cluster = store.unwritten(id)
  if (cluster?.saved.branches.some(({ inputs }) => inputs.length > 0))
    storage.setItem(prefix + id, JSON.stringify(cluster))
}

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
