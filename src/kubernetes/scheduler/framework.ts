import type { ApiObject } from "../../core/api/meta.ts"
import type { Node } from "../../core/api/kinds/core/node.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { Json } from "../../core/base/json.ts"
import type { NodeInfo, PodInfo } from "./node-info.ts"

/** Why a Pod cannot run on a node. Preemption might resolve "Unschedulable", but not "UnschedulableAndUnresolvable". */
export interface Rejection {
  readonly code: "Unschedulable" | "UnschedulableAndUnresolvable"
  readonly reasons: readonly string[]
  readonly plugin: string
}

/** The cluster state that a scheduling cycle reads. */
export interface Snapshot {
  /** All nodes, interleaved by zone. */
  readonly nodes: readonly NodeInfo[]
  node(name: string): NodeInfo | undefined
  /** The number of nodes that have an image. */
  nodesWithImage(name: string): number
  /** The Pods that are nominated to a node and not bound yet. */
  nominatedOn(node: string): readonly PodInfo[]
  /** The cached objects of a resource other than Pods and Nodes. */
  list(source: Source): readonly ApiObject[]
  csiNode?(name: string): ApiObject | undefined
}

/**
 * The resources other than Pods and Nodes that plugins read: Services and workload controllers, whose selectors define
 * default spreading; namespaces, for Pod affinity; storage objects; and PodDisruptionBudgets, for preemption.
 */
export type Source =
  | "services"
  | "replicationcontrollers"
  | "replicasets"
  | "statefulsets"
  | "namespaces"
  | "persistentvolumeclaims"
  | "persistentvolumes"
  | "storageclasses"
  | "poddisruptionbudgets"

/**
 * What changed in a cluster event (upstream: ActionType). One update may have several. "scaled down" means that a Pod's
 * requests were lowered, "gates eliminated" that its last scheduling gate was removed, and "claims" that its
 * `resourceClaimStatuses` changed.
 */
export type ActionType =
  | "add"
  | "delete"
  | "update"
  | "allocatable"
  | "node labels"
  | "taints"
  | "node conditions"
  | "node annotations"
  | "pod labels"
  | "scaled down"
  | "tolerations"
  | "gates eliminated"
  | "claims"

/**
 * A change in the cluster that may make a pending Pod schedulable. An event on "anything" requeues a Pod whichever
 * plugin rejected it.
 */
export type ClusterEvent =
  | { readonly on: "pods"; readonly action: ActionType; readonly before?: Pod; readonly after?: Pod }
  | { readonly on: "nodes"; readonly action: ActionType; readonly before?: Node; readonly after?: Node }
  /** A change to a PersistentVolume, a PersistentVolumeClaim, a StorageClass or a CSINode. */
  | { readonly on: "storage"; readonly action: "add" | "update" }
  | { readonly on: "anything"; readonly action: "any" }

/** An event that requeues the Pods that a plugin rejected, if `helps` is absent or returns true. */
export type QueueingHint =
  | {
      readonly on: "pods"
      readonly actions: readonly ActionType[]
      helps?(pod: Pod, before: Pod | undefined, after: Pod | undefined, snapshot: Snapshot): boolean
    }
  | {
      readonly on: "nodes"
      readonly actions: readonly ActionType[]
      helps?(pod: Pod, before: Node | undefined, after: Node | undefined, snapshot: Snapshot): boolean
    }
  | { readonly on: "storage"; readonly actions: readonly ActionType[]; readonly helps?: undefined }

/**
 * The result of PreFilter. "go" has the state for Filter, and optionally the only nodes to consider. "skip" skips this
 * plugin's Filter. "reject" rejects the Pod for all nodes.
 */
export type PreFilterResult<State> =
  | { readonly type: "go"; readonly state: State; readonly nodes?: readonly string[] }
  | { readonly type: "skip" }
  | { readonly type: "reject"; readonly rejection: Rejection }

/** A failed scheduling attempt, as passed to PostFilter plugins. */
export interface FailedAttempt {
  readonly pod: Pod
  readonly snapshot: Snapshot
  rejectionOf(node: string): Rejection
  /** Starts a dry run on a copy of the node, to test whether the Pod fits once other Pods are removed or added. */
  dryRun(node: NodeInfo): WhatIf
  /** A random integer in [0, below), from the scheduler's deterministic random stream. */
  draw(below: number): number
}

/** A dry run of removing Pods from a node and adding them back. */
export interface WhatIf {
  remove(pod: PodInfo): void
  add(pod: PodInfo): void
  rejection(): Rejection | undefined
}

/** The result of PostFilter: a nominated node and its victims, or why there is none. */
export type PostFilterResult =
  | { readonly type: "nominate"; readonly node: string; readonly victims: readonly Pod[] }
  | {
      readonly type: "no"
      readonly why: string
      /** Whether to clear an earlier nomination. */ readonly giveUp: boolean
    }

/** A request to the API server. */
export interface Write {
  readonly method: "POST" | "PUT"
  readonly path: string
  readonly body: Json
}

/** The fields of a queued Pod that determine its order. */
export interface QueuedPodInfo {
  readonly priority: number
  /** When the Pod was added to the queue, in microseconds. */
  readonly since: number
}

/**
 * A scheduler plugin, with its extension points in the order that a scheduling cycle runs them. `Filtering` is the
 * state that preFilter passes to filter, and `Scoring` the state that preScore passes to score. Upstream:
 * kube-scheduler's framework. Permit is omitted because no plugin needs it.
 */
export interface Plugin<Filtering = unknown, Scoring = unknown> {
  readonly name: string
  /** A sort key for the queue. The lowest key is scheduled first. */
  queueSort?(waiting: QueuedPodInfo): string
  /** Why a Pod may not enter the queue yet. */
  preEnqueue?(pod: Pod): Rejection | undefined
  preFilter?(pod: Pod, snapshot: Snapshot): PreFilterResult<Filtering>
  filter?(pod: Pod, node: NodeInfo, state: Filtering): Rejection | undefined
  /** The filter state after adding (1) or removing (−1) another Pod on a node. */
  changeState?(state: Filtering, pod: Pod, other: PodInfo, node: Node, by: 1 | -1): Filtering
  postFilter?(failed: FailedAttempt): PostFilterResult
  preScore?(pod: Pod, nodes: readonly NodeInfo[], snapshot: Snapshot): { readonly state: Scoring } | "skip"
  score?(pod: Pod, node: NodeInfo, state: Scoring, snapshot: Snapshot): number
  /** Scales the scores of all nodes to 0…100. */
  normalise?(scores: readonly number[], nodes: readonly NodeInfo[], state: Scoring): readonly number[]
  /**
   * `preBind` returns the API writes that are needed before the Pod is bound to the chosen node. `isPrepared` returns
   * whether they have taken effect.
   */
  preBind?(pod: Pod, node: string, snapshot: Snapshot): readonly Write[]
  isPrepared?(pod: Pod, snapshot: Snapshot): boolean
  /** Why the writes of `preBind` can no longer succeed on this node; undefined if they still can. */
  preBindError?(pod: Pod, node: string, snapshot: Snapshot): string | undefined
  bind?(pod: Pod, node: string): Write
  /** The events that may make a Pod schedulable after this plugin rejected it. */
  readonly wokenBy?: readonly QueueingHint[]
}

export const scoreMax = 100

/** Defines a plugin and erases its state types. */
export const plugin = <Filtering, Scoring = undefined>(options: Plugin<Filtering, Scoring>): Plugin =>
  Object.freeze(options) as Plugin

export const reject = (plugin: string, code: Rejection["code"], ...reasons: string[]): Rejection =>
  Object.freeze({ code, reasons: Object.freeze(reasons), plugin })

/** Scales scores relative to the highest, optionally reversed. Upstream: helper.DefaultNormalizeScore. */
export function defaultNormalizeScore(scores: readonly number[], reverse: boolean): readonly number[] {
  const highest = Math.max(0, ...scores)
  if (highest === 0) return reverse ? scores.map(() => scoreMax) : scores
  return scores.map((score) => {
    const share = Math.trunc((scoreMax * score) / highest)
    return reverse ? scoreMax - share : share
  })
}

export interface Profile {
  readonly schedulerName: string
  readonly plugins: readonly Plugin[]
  readonly weights: Readonly<Record<string, number>>
}
