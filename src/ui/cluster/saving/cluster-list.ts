import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { ClusterStore, type SavedCluster } from "./cluster-store.ts"
import { removeLastPosition } from "./last-position.ts"
import { dropUnwritten } from "./unwritten.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"

interface ClusterList {
  /** The most recently saved first. */
  readonly clusters: readonly SavedCluster[]
  /** Whether `clusters` has been read from storage. An embed has none to read. */
  readonly isListed: boolean
  /** Whether the browser has refused persistent storage. */
  readonly isEvictable: boolean
}

export const clusterStore = new ClusterStore()

/** What `clusterStore` held when it was last read. */
export const savedClusters = createStore<ClusterList>()(() => ({
  clusters: [],
  isListed: isEmbedded,
  isEvictable: false,
}))

export const useSavedClusters = <T>(select: (state: ClusterList) => T): T => useStore(savedClusters, select)

export const markEvictable = (): void => savedClusters.setState({ isEvictable: true })

export async function refreshClusters(): Promise<readonly SavedCluster[]> {
  const clusters = await clusterStore.all()
  savedClusters.setState({ clusters, isListed: true })
  return clusters
}

export async function deleteCluster(id: string): Promise<void> {
  dropUnwritten(id)
  removeLastPosition(id)
  await clusterStore.remove(id)
  await refreshClusters()
}
