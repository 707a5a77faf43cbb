// The ways to replace the engine's cluster. Each takes the signal of a navigation, and throws once that has aborted.
import { isObject } from "../../../core/base/json.ts"
import { minutes } from "../../../core/base/time.ts"
import {
  epochMicros,
  firstProfile,
  latestProfile,
  type Saved,
  type SavedBranch,
  type Source,
} from "../../../worker/protocol/time.ts"
import { waitUntil } from "../../platform/wait-until.ts"
import { pace } from "../engine/connection.ts"
import { randomId } from "../../platform/random-id.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { setSelection } from "../../view-state/settings.ts"
import { clusterStore, markOpened, markUnopened } from "../saving/cluster-list.ts"
import { activityIn, hasBasicFields, sandboxActivity, type SavedCluster } from "../saving/cluster-store.ts"
import {
  currentCluster,
  isRunningCluster,
  requestCluster,
  type ClusterIdentity,
  type OpeningOptions,
  type OpeningOutcome,
} from "../saving/current-cluster.ts"
import { readLastPosition, resumed, saveShownPosition } from "../saving/last-position.ts"
import { showNotice, withdrawNotice } from "../saving/notices.ts"
import { replayNotice } from "./replay-notice.ts"
import { saveUnlessFailed, savesEnd } from "../saving/save.ts"
import { acquireLock } from "../saving/tab-lock.ts"
import type { OpeningRequest } from "../../../worker/protocol/protocol.ts"

export type BootOptions = Omit<Extract<OpeningRequest, { type: "boot" }>, "type" | "id">

/** Saves the engine's cluster, and replaces it. */
async function replaceCluster(
  signal: AbortSignal,
  ...request: Parameters<typeof requestCluster>
): Promise<OpeningOutcome> {
  signal.throwIfAborted()
  if (!isEmbedded && !document.hidden) saveShownPosition()
  void saveUnlessFailed()
  const outcome = await requestCluster(...request)
  signal.throwIfAborted()
  return outcome
}

/** Starts a new cluster, and returns its ID. Asks again if the engine hangs, and throws if it refuses the topology. */
export async function createCluster(
  { id = randomId(), activity = sandboxActivity, ...boot }: BootOptions & Partial<ClusterIdentity>,
  signal: AbortSignal,
): Promise<string> {
  const outcome = await replaceCluster(signal, { id, activity }, (opening) => ({ type: "boot", id: opening, ...boot }))
  if (outcome.type === "refused" && outcome.failure === "hung") return createCluster({ id, activity, ...boot }, signal)
  if (outcome.type === "refused") throw new Error(outcome.message)
  setSelection(undefined)
  return id
}

/** Replays a link, a file or a save. Resolves when the replay starts. */
export const openSource = (
  from: Source,
  cluster: ClusterIdentity,
  signal: AbortSignal,
  options?: OpeningOptions,
): Promise<OpeningOutcome> => replaceCluster(signal, cluster, (id) => ({ type: "open", id, from }), options)

/** Resolves once the engine has answered all requests for clusters, including those of aborted navigations. */
export const clusterSettles = (signal: AbortSignal): Promise<void> =>
  waitUntil([currentCluster], () => !currentCluster.getState().isBeingReplaced, signal)

/** A cluster that is "unopened" stays in storage, and has a notice. */
type SavedOutcome = "open" | "missing" | "unopened" | "in-other-tab"

/** Opens a saved cluster as {@link tryToOpen} does, and tries again for as long as the engine hangs. */
export async function openSavedCluster(id: string, signal: AbortSignal, plays = false): Promise<SavedOutcome> {
  const outcome = await tryToOpen(id, signal, plays)
  if (outcome !== "hung") return outcome
  showNotice({ say: "stalled", values: {} })
  return openSavedCluster(id, signal, plays)
}

/**
 * Opens a saved cluster, unless it is running already. The first cluster of a page plays if it did before, whatever
 * `plays` says.
 */
export async function tryToOpen(id: string, signal: AbortSignal, plays: boolean): Promise<SavedOutcome | "hung"> {
  await clusterSettles(signal)
  if (isRunningCluster(id)) return "open"
  if (isEmbedded) return "missing"
  await savesEnd()
  // The lock comes first, because its holder may still save.
  const lock = await acquireLock(id)
  try {
    const cluster = lock && (await clusterStore.find(id))
    signal.throwIfAborted()
    if (!cluster) return lock ? "missing" : "in-other-tab"
    const isFirst = currentCluster.getState().id === ""
    const outcome = await restore(cluster, isFirst ? (readLastPosition(id)?.playing ?? true) : plays, signal)
    if (outcome.type === "booted") return "open"
    if (outcome.failure === "hung") return "hung"
    if (outcome.failure === "overtaken") return await tryToOpen(id, signal, plays)
    markUnopened(id, outcome.failure)
    showNotice({ say: outcome.failure === "newer" ? "needsNewer" : "unopened", values: { message: outcome.message } })
    return "unopened"
  } finally {
    lock?.release()
  }
}

function restore(cluster: SavedCluster, plays: boolean, signal: AbortSignal): Promise<OpeningOutcome> {
  const identity = { id: cluster.id, activity: activityIn(cluster) }
  const saved = resumed(cluster)
  if (isUntouchedSave(saved)) {
    const topology = { ...saved.topology, profile: saved.topology["profile"] ?? firstProfile }
    const start = { until: saved.now, resume: plays }
    return replaceCluster(signal, identity, (id) => ({ type: "boot", id, seed: saved.seed, topology, start }))
  }
  return openSource({ type: "saved", saved, snapshotKey: cluster.id }, identity, signal, {
    isStored: true,
    onReplayed(response) {
      markOpened(cluster.id)
      withdrawNotice("stalled")
      // The user's own cluster gets no notice for a new version alone.
      if (response.differences?.length) showNotice(replayNotice(response))
      if (plays && isRunningCluster(cluster.id)) pace(true, 1)
    },
  })
}

/** Whether the saved time `now` is early enough for a rebooted cluster to reach it before the user is likely to act. */
const isSoon = (now: unknown): boolean => typeof now === "number" && now < minutes(10)

/**
 * Whether a saved cluster has no inputs or moments and is quick to rerun. False for damaged data, which the engine must then
 * validate.
 */
export function isUntouchedSave(saved: Partial<Saved>): boolean {
  const { version, topology, branches, epochMicros: epoch, now, moments } = saved
  if (moments !== undefined || !hasBasicFields(saved)) return false
  if ((version !== 1 && version !== 2) || !isObject(topology) || Number(topology["profile"]) > latestProfile)
    return false
  const inputCounts = (branches as readonly Partial<SavedBranch>[] | undefined)?.map(({ inputs }) => inputs?.length)
  return inputCounts?.length === 1 && inputCounts[0] === 0 && epoch === epochMicros && isSoon(now)
}
