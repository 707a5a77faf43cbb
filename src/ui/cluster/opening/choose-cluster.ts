// Chooses a cluster for a destination that names none.
import { world } from "../engine/world.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { setSelection } from "../../view-state/settings.ts"
import { refreshClusters, savedClusters } from "../saving/cluster-list.ts"
import { sandboxActivity, type SavedCluster } from "../saving/cluster-store.ts"
import { currentCluster, isRunningCluster } from "../saving/current-cluster.ts"
import { isSandboxCluster } from "../saving/label.ts"
import { showNotice } from "../saving/notices.ts"
import { clusterSettles, createCluster, openSavedCluster, tryToOpen } from "./open-cluster.ts"
import { saveCluster, savesEnd } from "../saving/save.ts"
import { previousClusterId } from "../saving/tab-lock.ts"

/** The saved clusters in the order in which this tab would continue them: its own, and then the most recent. */
export async function clustersToContinue(): Promise<readonly SavedCluster[]> {
  await savesEnd()
  const { unopened } = savedClusters.getState()
  const isOwn = ({ id }: SavedCluster): number => Number(id === previousClusterId())
  return (await refreshClusters()).filter(({ id }) => !unopened.has(id)).toSorted((a, b) => isOwn(b) - isOwn(a))
}

/** Opens the first of these clusters that is free, or else a new one. Returns those that other tabs have. */
async function openFirstFree(
  clusters: readonly SavedCluster[],
  open: typeof tryToOpen,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const taken: string[] = []
  for (const { id } of clusters) {
    const outcome = await open(id, signal, true)
    if (outcome === "open") return taken
    if (outcome === "in-other-tab") taken.push(id)
  }
  await createCluster({ seed: 1, topology: {} }, signal)
  return taken
}

/** Keeps the running cluster if it is a sandbox, or else opens the sandbox's most recent one. */
export async function openSandboxCluster(signal: AbortSignal, { skipsHung = false } = {}): Promise<void> {
  await clusterSettles(signal)
  const { id, activity } = currentCluster.getState()
  const saved = id !== "" && activity === sandboxActivity && isRunningCluster(id) ? await saveCluster() : undefined
  if (saved && isSandboxCluster({ saved, activity })) return
  const [takeOver] = await openFirstFree(
    (await clustersToContinue()).filter(isSandboxCluster),
    skipsHung ? tryToOpen : openSavedCluster,
    signal,
  )
  setSelection(undefined)
  if (takeOver !== undefined) showNotice({ say: "sandboxBusy", values: {}, takeOver })
}

/**
 * A screen that shows no cluster still keeps one running, so that the user can return to it at once. It passes over
 * one that hangs the engine.
 */
export async function ensureCluster(signal: AbortSignal): Promise<void> {
  const { id, isBeingReplaced } = currentCluster.getState()
  const hasCluster = isBeingReplaced || (id !== "" && world.getState().booted !== undefined)
  if (!hasCluster && !isEmbedded) await openFirstFree(await clustersToContinue(), tryToOpen, signal)
}
