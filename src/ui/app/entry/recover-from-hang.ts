import { translateMessage } from "../../../messages/format.ts"
import { waitUntil } from "../../platform/wait-until.ts"
import { onResponse } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { currentScreen, isNavigating, navigate, navigation } from "../../navigation/navigate.ts"
import { pageOn } from "../../navigation/screen.ts"
import { clusterStore } from "../../cluster/saving/cluster-list.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { reportUnopened } from "../../cluster/opening/open-cluster.ts"
import { restartFromSave } from "../../cluster/opening/restart.ts"

/** Restarts the cluster from its last save after a hung engine was replaced. */
export function recoverFromHangs(): void {
  onResponse(({ type }) => void (type === "replaced" && recover()))
}

async function recover(): Promise<void> {
  const { id, until } = currentCluster.getState()
  const cluster = await clusterStore.find(id)
  // Restarting a cluster that hung during its replay could repeat the hang for ever.
  const wasReplaying = until !== undefined
  if (cluster && wasReplaying) reportUnopened(id, "stalled", translateMessage("share>stoodStill"))
  // A navigation in progress may open a cluster of its own.
  await waitUntil([navigation], () => !isNavigating())
  if (world.getState().booted) return
  const page = pageOn(currentScreen())
  if (cluster && !wasReplaying) restartFromSave(cluster.saved)
  else await navigate(page ? { type: "page", page } : { type: "sandbox" })
}
