// Which cluster the engine runs. Only the engine's responses change that, and each names the request that it answers.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { translateMessage } from "../../../messages/format.ts"
import { nextRequestId, onResponse, sendOpening } from "../engine/connection.ts"
import { whyRefused } from "../engine/refusal.ts"
import { world } from "../engine/world.ts"
import { sandboxActivity } from "./cluster-store.ts"
import { lockCluster, rememberCluster, type ClusterLock } from "./tab-lock.ts"
import type { Micros } from "../../../core/base/time.ts"
import type { Booted, Failed, OpeningRequest } from "../../../worker/protocol/protocol.ts"
import type { Refused } from "../../../worker/protocol/refusal.ts"
import type { Delays, Opened, OpeningId } from "../../../worker/protocol/time.ts"

export interface ClusterIdentity {
  /** The key under which it is saved. A cluster with the ID "" is not saved. */
  readonly id: string
  /** The activity that it belongs to. */
  readonly activity: string
}

interface CurrentCluster extends ClusterIdentity {
  /** While it is being replayed, the simulated time that the replay must reach. */
  readonly until: Micros | undefined
  /** How the replay has moved its times, if it has. */
  readonly delays: Delays | undefined
  /** Whether the engine has yet to answer a request for another cluster. */
  readonly isBeingReplaced: boolean
}

export const currentCluster = createStore<CurrentCluster>()(() => ({
  id: "",
  activity: sandboxActivity,
  until: undefined,
  delays: undefined,
  isBeingReplaced: false,
}))

export const useCurrentCluster = <T>(select: (state: CurrentCluster) => T): T => useStore(currentCluster, select)

/** Whether this cluster is running, and the next request to the engine will reach it. */
export function isRunningCluster(id: string): boolean {
  const [current, { booted, failed }] = [currentCluster.getState(), world.getState()]
  return current.id === id && !current.isBeingReplaced && booted !== undefined && !failed
}

export type OpeningFailure = "newer" | "invalid"

/** The last two say nothing certain about the cluster's data. */
type Refusal = OpeningFailure | "hung" | "overtaken"

export type OpeningOutcome =
  | { readonly type: "booted" }
  | { readonly type: "refused"; readonly message: string; readonly failure: Refusal }

export interface OpeningOptions {
  /** Whether storage already has what is replayed. It is then not overwritten until the replay has succeeded. */
  readonly isStored?: boolean
  readonly onReplayed?: (response: Opened) => void
}

/** A cluster that the engine runs, or has been asked to open. */
export interface Opening {
  cluster: ClusterIdentity
  /** A failed one can still boot, if the user tries again. */
  status: "requested" | "failed" | "booted"
  canBeSaved: boolean
  lock: ClusterLock
  readonly resolve: (outcome: OpeningOutcome) => void
  readonly onReplayed: OpeningOptions["onReplayed"]
}

const openings = new Map<OpeningId, Opening>()

/** The clusters that a request sent now could reach. */
export const reachableClusters = (): ReadonlyMap<OpeningId, Readonly<Opening>> => new Map(openings)

const isAnyRequested = (): boolean => [...openings.values()].some(({ status }) => status === "requested")

/** Asks the engine for a cluster. This tab holds the cluster's lock until it is refused or replaced. */
export function requestCluster(
  cluster: ClusterIdentity,
  createRequest: (id: OpeningId) => OpeningRequest,
  { isStored = false, onReplayed }: OpeningOptions = {},
): Promise<OpeningOutcome> {
  return new Promise((resolve) => {
    const request = createRequest(nextRequestId())
    const lock = lockCluster(cluster.id)
    openings.set(request.id, { cluster, status: "requested", canBeSaved: !isStored, lock, resolve, onReplayed })
    currentCluster.setState({ isBeingReplaced: true })
    sendOpening(request)
  })
}

/** Repeats a request that has failed. */
export function retryOpening(request: OpeningRequest): void {
  const opening = openings.get(request.id)
  if (!opening || opening.status === "requested") return
  opening.status = "requested"
  currentCluster.setState({ isBeingReplaced: true })
  sendOpening(request)
}

/** Gives an ID to the cluster of this request, which has had none, unless another has been requested since. */
export function assignId(openingId: OpeningId, id: string): void {
  const opening = openings.get(openingId)
  if (!opening || currentCluster.getState().isBeingReplaced) return
  opening.cluster = { ...opening.cluster, id }
  opening.lock = lockCluster(id)
  rememberCluster(id)
  currentCluster.setState({ id })
}

function close(id: OpeningId, message: string, failure: Refusal): void {
  openings.get(id)?.lock.release()
  openings.get(id)?.resolve({ type: "refused", message, failure })
  openings.delete(id)
}

function onBooted({ id, until }: Booted): void {
  const opening = openings.get(id)
  if (!opening) return
  // The engine handles requests in order, so this cluster has replaced all earlier ones.
  for (const earlier of openings.keys()) if (earlier < id) close(earlier, "", "overtaken")
  opening.status = "booted"
  rememberCluster(opening.cluster.id)
  currentCluster.setState({ ...opening.cluster, until, delays: undefined, isBeingReplaced: isAnyRequested() })
  opening.resolve({ type: "booted" })
}

function onOpened(response: Opened): void {
  const opening = openings.get(response.id)
  if (!opening) return
  opening.canBeSaved = true
  opening.onReplayed?.(response)
  currentCluster.setState({ until: undefined, delays: response.delays })
}

function onUnopened(response: Refused | Failed): void {
  const opening = response.id === undefined ? undefined : openings.get(response.id)
  if (response.id === undefined || !opening) return
  if (response.type === "failed") opening.status = "failed"
  else close(response.id, whyRefused(response.why), response.why.say === "world/newer" ? "newer" : "invalid")
  currentCluster.setState({ isBeingReplaced: isAnyRequested() })
}

/** The engine that replaces a hung one knows no request. The current cluster keeps its lock, for a restart. */
function onEngineReplaced(): void {
  for (const [id, opening] of openings)
    if (opening.status === "requested") close(id, translateMessage("share>stoodStill"), "hung")
    else opening.status = "failed"
  currentCluster.setState({ isBeingReplaced: false })
}

onResponse((response) => {
  if (response.type === "booted") onBooted(response)
  else if (response.type === "opened") onOpened(response)
  else if (response.type === "refused" || response.type === "failed") onUnopened(response)
  else if (response.type === "replaced") onEngineReplaced()
})
