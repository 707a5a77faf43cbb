import { supersedes } from "../../../worker/grading/sheets/runs.ts"
import { clusterStore } from "../../cluster/saving/cluster-list.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { dismissNotice, shownNotice } from "../../cluster/saving/notices.ts"
import { readBackup } from "../saved-work/backup/format.ts"
import { restoreBackup } from "../saved-work/backup/restore.ts"

/** Adds the work that the class's server has. Unlike a backup, it replaces the saves that it continues. */
export async function restoreWork(text: string): Promise<void> {
  const read = readBackup(text)
  const clusters = read.ok ? read.value.contents.clusters : []
  for (const cluster of clusters) {
    const own = await clusterStore.find(cluster.id)
    const isOpen = currentCluster.getState().id === cluster.id
    if (own && !isOpen && supersedes(cluster.saved, own.saved)) await clusterStore.put(cluster)
  }
  await restoreBackup(text)
  // The student has used no backup. Any other notice reports a problem.
  if (shownNotice.getState()?.say === "restored") dismissNotice()
}
