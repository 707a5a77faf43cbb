import { waitUntil } from "../../platform/wait-until.ts"
import { onResponse } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { isNavigating, navigation } from "../../navigation/navigate.ts"
import { hidesCluster } from "../../navigation/screen.ts"
import { clusterStore } from "../../cluster/saving/cluster-list.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { restartFromSave } from "../../cluster/opening/restart.ts"
import { reopenAddress } from "../address/history.ts"

/** After a hung engine was replaced, restarts the cluster from its last save once the page shows it. */
export function recoverFromHangs(): void {
  onResponse(({ type }) => void (type === "replaced" && recover()))
}

/** False during a navigation, which may open a cluster of its own. */
function showsCluster(): boolean {
  const { screen, overlay } = navigation.getState()
  return !isNavigating() && overlay === undefined && !hidesCluster(screen)
}

async function recover(): Promise<void> {
  await waitUntil([navigation], showsCluster)
  const cluster = await clusterStore.find(currentCluster.getState().id)
  if (world.getState().booted || currentCluster.getState().isBeingReplaced) return
  if (!showsCluster()) return recover()
  if (cluster) return restartFromSave(cluster.saved)
  // The cluster has no save to restart from.
  await reopenAddress()
}
