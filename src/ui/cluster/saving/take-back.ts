import { supersedes } from "../../../worker/grading/sheets/runs.ts"
import type { ClusterStore, SavedCluster } from "./cluster-store.ts"
import { acquireLock } from "./tab-lock.ts"

/**
 * Returns to the list the clusters that an earlier release has set aside as damaged. One visit to such a release, as
 * from its offline copy, does that to any cluster with a newer field.
 */
export async function takeBackClusters(store: ClusterStore): Promise<void> {
  for (const cluster of await store.setAside()) {
    // The tab that has the lock may be in the middle of setting it aside.
    const lock = await acquireLock(cluster.id)
    if (!lock) continue
    try {
      if (await putBack(store, cluster)) await store.removeSetAside(cluster.id)
    } finally {
      lock.release()
    }
  }
}

/** A backup may have restored the cluster since. If the two have gone separate ways, both are kept. */
async function putBack(store: ClusterStore, cluster: SavedCluster): Promise<boolean> {
  for (let copy = 0; ; copy++) {
    const id = copy === 0 ? cluster.id : `${cluster.id}-${copy}`
    const listed = await store.find(id)
    if (!listed || supersedes(cluster.saved, listed.saved)) return store.put({ ...cluster, id })
    if (supersedes(listed.saved, cluster.saved)) return true
  }
}
