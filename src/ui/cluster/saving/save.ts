import { requestSave } from "../engine/connection.ts"
import { world } from "../engine/world.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { clusterStore, deleteCluster, refreshClusters } from "./cluster-list.ts"
import { hasInputs, sandboxActivity, type SavedCluster } from "./cluster-store.ts"
import {
  assignId,
  currentCluster,
  isRunningCluster,
  reachableClusters,
  type ClusterIdentity,
} from "./current-cluster.ts"
import { updateLastPosition } from "./last-position.ts"
import { showNotice, showNoticeOnce } from "./notices.ts"
import { requestPersistence } from "./persistence.ts"
import { lockCluster } from "./tab-lock.ts"
import { dropUnwritten, isKept, keepUnwritten, recoverUnwritten } from "./unwritten.ts"
import type { Saved } from "../../../worker/protocol/time.ts"

const inProgress = new Set<Promise<unknown>>()

function track(work: Promise<unknown>): void {
  inProgress.add(work)
  void work.finally(() => inProgress.delete(work))
}

/** Resolves once `clusterStore` has every save that was requested so far. */
export async function savesEnd(): Promise<void> {
  await Promise.all(inProgress)
}

/** Finishes the saves that earlier pages could not write. */
export const finishEarlierSaves = (): void => track(recoverUnwritten(clusterStore))

/**
 * Saves the engine's cluster and returns its data. The engine may switch clusters before it gets the request, so its
 * response decides under which ID the data is stored.
 */
export async function saveCluster(): Promise<Saved | undefined> {
  const { id, until } = currentCluster.getState()
  const candidates = reachableClusters()
  const locks = [...candidates.values()].map(({ cluster }) => lockCluster(cluster.id))
  const wantsSnapshot = !isEmbedded && id !== "" && isRunningCluster(id) && until === undefined
  const saving = requestSave(wantsSnapshot ? id : undefined)
  const storing = saving.then((response) => {
    const opening = response && candidates.get(response.openingId)
    return response && opening?.canBeSaved ? storeCluster(opening.cluster, response.saved) : undefined
  })
  track(storing.finally(() => locks.forEach((lock) => lock.release())))
  return (await saving)?.saved
}

/** A cluster that has failed is left as it was last saved, because its inputs could fail it again. */
export async function saveUnlessFailed(): Promise<void> {
  if (!isEmbedded && !world.getState().failed && reachableClusters().size > 0) await saveCluster()
}

/**
 * Saves the running cluster, which has had no ID, under this one. With `mustBeKept`, it stays without an ID if the
 * browser has no room for it. "stopped" means that the cluster has failed or was replaced first.
 */
export function saveClusterAs(id: string, mustBeKept: boolean): Promise<"saved" | "full" | "stopped"> {
  const lock = lockCluster(id)
  const saving = storeAs(id, mustBeKept).finally(lock.release)
  track(saving)
  return saving
}

async function storeAs(id: string, mustBeKept: boolean): ReturnType<typeof saveClusterAs> {
  const [{ activity }, openingId] = [currentCluster.getState(), world.getState().booted?.id]
  const response = await requestSave()
  if (!response || response.openingId !== openingId || world.getState().failed) return "stopped"
  await storeCluster({ id, activity }, response.saved)
  keepUnwritten(clusterStore)
  if (mustBeKept && !isKept(clusterStore, id)) {
    await deleteCluster(id)
    return "full"
  }
  assignId(openingId, id)
  return "saved"
}

async function storeCluster({ id, activity }: ClusterIdentity, saved: Saved): Promise<void> {
  const isAwaitingSetup = activity !== sandboxActivity && !hasInputs(saved)
  if (id === "" || isEmbedded || isAwaitingSetup) return
  const cluster: SavedCluster = { id, saved, keptAt: Date.now(), activity }
  updateLastPosition(id, saved)
  if (await clusterStore.put(cluster)) dropUnwritten(id)
  await refreshClusters()
  if (clusterStore.isFull) showNotice({ say: "full", values: {} })
  if (!clusterStore.isPersistent) showNoticeOnce("memory", "said-memory")
  else void requestPersistence(cluster)
}
