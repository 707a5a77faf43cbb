import { groupBy } from "../../../core/base/group.ts"
import type { Micros } from "../../../core/base/time.ts"
import { scaledIntOrPercent, type IntOrString } from "../../../core/base/intorstring.ts"
import type { Instant } from "../../../core/base/instant.ts"
import type { DaemonSet } from "../../../core/api/kinds/apps/daemon-set.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import { isReady, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { isAvailable } from "../replicaset/pods.ts"
import { hashLabel } from "./history.ts"
import { targetOf, eligibilityOf } from "./placement.ts"

/** A DaemonSet, the hash of its current template, all Nodes, and the DaemonSet's Pods grouped by target node. */
export interface DaemonSetState {
  readonly set: DaemonSet
  readonly hash: string
  readonly nodes: readonly Node[]
  readonly byNode: ReadonlyMap<string, readonly Pod[]>
  readonly now: Instant
}

/** The nodes on which to create a Pod, and the Pods to delete. */
export interface PodChanges {
  readonly create: readonly string[]
  readonly remove: readonly Pod[]
}

const isEnded = ({ status }: Pod): boolean => status?.phase === "Succeeded" || status?.phase === "Failed"
const isDeleting = ({ metadata }: Pod): boolean => metadata.deletionTimestamp !== undefined

/**
 * Groups a DaemonSet's Pods by node. Pods that have terminated and are being deleted are left out, so that they can be
 * replaced.
 */
export function stateOf(
  set: DaemonSet,
  hash: string,
  nodes: readonly Node[],
  pods: readonly Pod[],
  now: Instant,
): DaemonSetState {
  const counted = pods.filter((pod) => !(isEnded(pod) && isDeleting(pod)) && targetOf(pod) !== undefined)
  return { set, hash, nodes, byNode: groupBy(counted, (pod) => targetOf(pod) ?? ""), now }
}

const generationLabel = "pod-template-generation"
const templateGeneration = ({ metadata }: DaemonSet): string | undefined =>
  metadata.annotations?.["deprecated.daemonset.template.generation"]

/** Whether a Pod has the current template, by its hash or by the legacy template generation. */
export const isUpdated = ({ metadata }: Pod, hash: string, generation: string | undefined): boolean =>
  (hash !== "" && metadata.labels?.[hashLabel] === hash) ||
  (generation !== undefined && metadata.labels?.[generationLabel] === generation)

export const labelsOf = (set: DaemonSet, hash: string): Readonly<Record<string, string>> => {
  const generation = templateGeneration(set)
  return {
    ...set.spec?.template?.metadata?.labels,
    ...(generation === undefined ? {} : { [generationLabel]: generation }),
    [hashLabel]: hash,
  }
}

const allowed = (value: IntOrString | undefined, nodes: number): number => {
  const scaled = scaledIntOrPercent(value ?? 0, nodes, true)
  return scaled.ok ? scaled.value : 0
}
const rolling = ({ spec }: DaemonSet): { readonly maxSurge?: IntOrString; readonly maxUnavailable?: IntOrString } =>
  spec?.updateStrategy?.type === "RollingUpdate" ? ((spec.updateStrategy.rollingUpdate ?? {}) as never) : {}
const allowsSurge = (set: DaemonSet): boolean => allowed(rolling(set).maxSurge, 1) > 0

/** Orders the Pods on one node so that the one to keep comes first: bound Pods, then the oldest, then by name. */
function byKeepOrder(a: Pod, b: Pod): number {
  const order = ({ metadata, spec }: Pod): string =>
    `${spec.nodeName ? 0 : 1} ${metadata.creationTimestamp ?? ""} ${metadata.name}`
  return order(a) < order(b) ? -1 : 1
}

/**
 * Returns the time until which failed Pods on a node are not deleted, or undefined if there is no such back-off. Each
 * failure on the node doubles the back-off.
 */
export type FailureBackoff = (node: string) => Micros | undefined

/**
 * The changes that ensure one Pod on each eligible node, delete the Pods of nodes where they may not stay, and delete
 * terminated Pods. A node may keep a second Pod during a surge. Upstream: podsShouldBeOnNode.
 */
export function manage(state: DaemonSetState, backoffUntil: FailureBackoff): PodChanges {
  const known = new Set(state.nodes.map(({ metadata }) => metadata.name))
  // Delete unbound Pods whose target node is gone, because they would stay Pending forever.
  const stray = [...state.byNode].flatMap(([node, pods]) =>
    known.has(node)
      ? []
      : pods.filter(({ spec, metadata }) => !spec.nodeName && metadata.deletionTimestamp === undefined),
  )
  const changes = state.nodes.map((node) => manageNode(state, node, backoffUntil))
  return {
    create: changes.flatMap(({ create }) => create),
    remove: [...changes.flatMap(({ remove }) => remove), ...stray],
  }
}

function manageNode(state: DaemonSetState, node: Node, backoffUntil: FailureBackoff): PodChanges {
  const { name } = node.metadata
  const { shouldRun, mayStay } = eligibilityOf(node, state.set)
  const pods = state.byNode.get(name)
  if (!pods) return { create: shouldRun ? [name] : [], remove: [] }
  const staying = pods.filter((pod) => !isDeleting(pod))
  if (!mayStay) return { create: [], remove: staying }
  const ended = staying
    .filter(isEnded)
    .filter(({ status }) => status.phase === "Succeeded" || backoffUntil(name) === undefined)
  const running = staying.filter((pod) => !isEnded(pod)).toSorted(byKeepOrder)
  if (!allowsSurge(state.set)) return { create: [], remove: [...ended, ...running.slice(1)] }
  if (running.length <= 1) return { create: running.length === 0 && shouldRun ? [name] : [], remove: ended }
  return { create: [], remove: [...ended, ...surplusOf(running, state)] }
}

/**
 * The Pods to delete from a node during a surge. The node keeps its oldest up-to-date Pod. It also keeps its oldest
 * outdated Pod, until that Pod is not ready or the up-to-date one is available.
 */
function surplusOf(running: readonly Pod[], { hash, set, now }: DaemonSetState): readonly Pod[] {
  const isNew = ({ metadata }: Pod): boolean => metadata.labels?.[hashLabel] === hash
  const [fresh, old] = [running.find(isNew), running.find((pod) => !isNew(pod))]
  const others = running.filter((pod) => pod !== fresh && pod !== old)
  const isReplaced = fresh && old && (!isReady(old) || isAvailable(fresh, set.spec?.minReadySeconds ?? 0, now))
  return isReplaced ? [...others, old] : others
}

/** A node's up-to-date (`fresh`) and outdated (`old`) Pod. Undefined if it has more than one of either. */
function pairOn(
  pods: readonly Pod[],
  { hash, set }: DaemonSetState,
): { readonly fresh: Pod | undefined; readonly old: Pod | undefined } | undefined {
  const staying = pods.filter((pod) => !isDeleting(pod))
  const [fresh, old] = [
    staying.filter((pod) => isUpdated(pod, hash, templateGeneration(set))),
    staying.filter((pod) => !isUpdated(pod, hash, templateGeneration(set))),
  ]
  return fresh.length > 1 || old.length > 1 ? undefined : { fresh: fresh[0], old: old[0] }
}

/** The next step of a rolling update. Upstream: rollingUpdate. */
export function rollingUpdateStep(state: DaemonSetState): PodChanges {
  const desired = state.nodes
    .filter((node) => eligibilityOf(node, state.set).shouldRun)
    .map(({ metadata }) => metadata.name)
  const { maxSurge, maxUnavailable } = rolling(state.set)
  const [surge, unavailable] = [allowed(maxSurge, desired.length), allowed(maxUnavailable, desired.length)]
  const names = [...new Set([...state.byNode.keys(), ...desired])].toSorted()
  return surge === 0
    ? replace(state, names, unavailable === 0 && desired.length > 0 ? 1 : unavailable)
    : surgeUp(state, names, desired, surge)
}

/** Without surge: deletes old Pods up to maxUnavailable, plus all that are already unavailable. */
function replace(state: DaemonSetState, names: readonly string[], maxUnavailable: number): PodChanges {
  const available = (pod: Pod): boolean => isAvailable(pod, state.set.spec?.minReadySeconds ?? 0, state.now)
  const pairs = names.map((name) => pairOn(state.byNode.get(name) ?? [], state))
  const olds = pairs.flatMap((pair) => (pair?.old && !pair.fresh ? [pair.old] : []))
  const broken = olds.filter((pod) => !available(pod))
  const missing = pairs.filter(
    (pair) => !pair || Boolean(pair.old) === Boolean(pair.fresh) || (pair.fresh && !available(pair.fresh)),
  ).length
  const room = Math.max(0, maxUnavailable - missing - broken.length)
  return { create: [], remove: [...broken, ...olds.filter(available).slice(0, room)] }
}

/**
 * With surge: creates new Pods beside old ones, and deletes an old Pod once its replacement is available. maxSurge
 * limits only the new Pods whose old Pod is still available.
 */
function surgeUp(
  state: DaemonSetState,
  names: readonly string[],
  desired: readonly string[],
  maxSurge: number,
): PodChanges {
  const available = (pod: Pod | undefined): boolean =>
    pod !== undefined && isAvailable(pod, state.set.spec?.minReadySeconds ?? 0, state.now)
  const pairs = names.map((name) => ({ name, pair: pairOn(state.byNode.get(name) ?? [], state) }))
  const surging = pairs.filter(({ pair }) => !pair || (pair.old && pair.fresh && !available(pair.fresh))).length
  const replaced = pairs.flatMap(({ pair }) => (pair?.old && available(pair.fresh) ? [pair.old] : []))
  const lone = pairs.flatMap(({ name, pair }) =>
    pair?.old && !pair.fresh
      ? [{ name, old: pair.old, isWanted: desired.includes(name), isAvailable: available(pair.old) }]
      : [],
  )
  const spare = pairs.filter(({ pair }) => available(pair?.old ?? pair?.fresh)).length - desired.length
  const misplaced = lone.filter(({ isWanted: isDesired, isAvailable: isUp }) => !isDesired && isUp)
  const remove = [
    ...replaced,
    ...lone.filter(({ isWanted: isDesired, isAvailable: isUp }) => !isDesired && !isUp).map(({ old }) => old),
    ...misplaced.slice(0, Math.max(0, spare)).map(({ old }) => old),
  ]
  const urgent = lone.filter(({ isWanted: isDesired, isAvailable: isUp }) => isDesired && !isUp)
  const candidates = lone
    .filter(({ isWanted: isDesired, isAvailable: isUp }) => isDesired && isUp)
    .slice(0, Math.max(0, maxSurge - surging))
  return { create: [...urgent, ...candidates].map(({ name }) => name), remove }
}

type Status = NonNullable<DaemonSet["status"]>

/** Computes the status from the nodes and the oldest Pod on each. Optional counts are omitted when zero. */
export function statusOf(state: DaemonSetState): Status {
  const { set, hash, nodes, byNode, now } = state
  const desired = nodes.filter((node) => eligibilityOf(node, set).shouldRun)
  const oldest = desired.flatMap(({ metadata }) => byNode.get(metadata.name)?.toSorted(byKeepOrder)[0] ?? [])
  const available = oldest.filter((pod) => isAvailable(pod, set.spec?.minReadySeconds ?? 0, now)).length
  const optional = {
    updatedNumberScheduled: oldest.filter((pod) => isUpdated(pod, hash, templateGeneration(set))).length,
    numberAvailable: available,
    numberUnavailable: desired.length - available,
  }
  return {
    currentNumberScheduled: oldest.length,
    numberMisscheduled: nodes.filter((node) => !eligibilityOf(node, set).shouldRun && byNode.has(node.metadata.name))
      .length,
    desiredNumberScheduled: desired.length,
    numberReady: oldest.filter(isReady).length,
    ...(set.metadata.generation === undefined ? {} : { observedGeneration: set.metadata.generation }),
    ...Object.fromEntries(Object.entries(optional).filter(([, count]) => count > 0)),
    ...(set.status?.collisionCount === undefined ? {} : { collisionCount: set.status.collisionCount }),
    ...(set.status?.conditions ? { conditions: set.status.conditions } : {}),
  }
}
