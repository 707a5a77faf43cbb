// The clusters that the user has deleted in this tab. Its storage has a quota of its own, so deleting still frees space.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { tabStorage } from "../../platform/storage.ts"
import { clusterStore, deleteCluster, refreshClusters } from "./cluster-list.ts"
import type { Originals, SavedCluster } from "./cluster-store.ts"
import { resumed } from "./last-position.ts"
import { showNotice } from "./notices.ts"

export interface DeletedCluster {
  readonly cluster: SavedCluster
  readonly originals: Originals
}

const storageKey = "deleted-clusters"
/** The tab's storage also holds its terminal's output. A cluster that does not fit lasts only as long as the page. */
const storedCharactersMax = 2_000_000

const deletedClusters = createStore<readonly DeletedCluster[]>()(() => {
  const stored = tabStorage.getJson(storageKey)
  return Array.isArray(stored) ? (stored as DeletedCluster[]) : []
})

deletedClusters.subscribe((all) => {
  let room = storedCharactersMax
  const newest = all.toReversed().filter((each) => (room -= JSON.stringify(each).length) >= 0)
  tabStorage.setItem(storageKey, JSON.stringify(newest.toReversed()))
})

export const useDeletedClusters = (): readonly DeletedCluster[] => useStore(deletedClusters)

const allBut = (id: string): readonly DeletedCluster[] =>
  deletedClusters.getState().filter(({ cluster }) => cluster.id !== id)

/** Deletes a cluster in such a way that `restoreCluster` can bring it back. */
export async function deleteRestorably(id: string): Promise<void> {
  const [stored, originals] = await Promise.all([clusterStore.find(id), clusterStore.originals(id)])
  if (stored)
    deletedClusters.setState([...allBut(id), { cluster: { ...stored, saved: resumed(stored) }, originals }], true)
  await deleteCluster(id)
}

export async function restoreCluster({ cluster, originals }: DeletedCluster): Promise<void> {
  // A tab that runs the cluster saves it again, with later work.
  if (!(await clusterStore.find(cluster.id))) await clusterStore.put(cluster)
  await clusterStore.putOriginals(originals)
  await refreshClusters()
  deletedClusters.setState(allBut(cluster.id), true)
  if (clusterStore.isFull) showNotice({ say: "full", values: {} })
}
