import { worldOpens } from "../engine/world.ts"
import { setSelection } from "../state/settings.ts"
import { createCluster, latestClusterId, openSavedCluster, saved } from "./autosave.ts"
import { clusterStore } from "./claim.ts"
import { sandboxActivity } from "./cluster-store.ts"
import { isSandboxCluster } from "./label.ts"
import { savedClusters } from "./state.ts"

/**
 * Opens the sandbox's most recent cluster that no other tab has open, or else a new one. It gives up once `isCurrent`
 * says that the user has opened something else.
 */
export async function openSandboxCluster(isCurrent = (): boolean => true): Promise<void> {
  await worldOpens()
  if (savedClusters.getState().isOpeningLink || (await isSandboxOpen())) return
  const clusters = (await clusterStore.all()).filter(isSandboxCluster)
  for (const cluster of clusters) {
    if (!isCurrent()) return
    if (!(await openSavedCluster(cluster.id, true))) continue
    if (cluster !== clusters[0]) showBusyNotice()
    return setSelection(undefined)
  }
  if (!isCurrent()) return
  await createCluster(1, {})
  if (clusters.length > 0) showBusyNotice()
}

const showBusyNotice = (): void => savedClusters.setState({ notice: { say: "sandboxBusy", values: {} } })

/** It also saves the open cluster, which may be about to close. */
async function isSandboxOpen(): Promise<boolean> {
  const { id, openingId, activity } = savedClusters.getState()
  const isSettled = openingId === undefined && latestClusterId() === id
  const saving = isSettled ? saved() : undefined
  if (saving && activity !== sandboxActivity) return false
  const session = await saving
  const cluster = session ? { saved: session, activity } : await clusterStore.find(latestClusterId())
  return cluster !== undefined && isSandboxCluster(cluster)
}
