import { derived } from "../../../core/base/memo.ts"
import type { Micros } from "../../../core/base/time.ts"
import { readOf, settled, type Controller, type Plan, type SourceChange, type View } from "../runtime/contract.ts"
import {
  conditionOf,
  declareUnknown,
  graceOf,
  nextMonitorTick,
  nodeEvent,
  observeHealth,
  unknownAt,
  type ZoneMembership,
  type Health,
  type Node,
} from "./health.ts"
import { reconcileLabels } from "./labels.ts"
import { isPodsKey, affectedPods, reconcilePods } from "./pods.ts"
import {
  applyNoExecuteTaint,
  noExecuteTaintFor,
  hasEvictionTaint,
  isTaintedForEviction,
  removeNoExecuteTaints,
  noScheduleUpdate,
  applyNoScheduleUpdate,
  wrongNoExecuteTaints,
} from "./taints.ts"
import {
  affectedZones,
  areAllZonesDown,
  isZoneKey,
  recount,
  reconcileZone,
  zoneCounts,
  zoneKey,
  zonesKey,
  type ZoneCounts,
} from "./zones.ts"

/**
 * The node lifecycle controller. It never contacts nodes, but notices when their Leases go stale. It checks every 5 s
 * (a monitor tick). After a 50 s grace period it sets a node's conditions to Unknown, marks its Pods as not ready, and
 * taints it: NoSchedule immediately, and NoExecute at the rate that its zone's state allows.
 * Its work queue has three kinds of keys. A node is queued when it changes or renews its Lease. A zone is queued when
 * one of its nodes changes readiness or needs a taint, and when all zones go down or the first recovers. A Pod is
 * queued when its node becomes Unknown, or when it is bound to a node that is not ready.
 * Ticks that would find nothing are skipped, by computing the tick at which each grace period expires.
 */
export const nodeLifecycle: Controller = {
  name: "node-lifecycle",
  account: "node-controller",
  qps: 20,
  burst: 30,
  workers: 8,
  watches: ["nodes", "nodeLeases", "pods"],
  wakes: (seen, view) => [...affectedNodes(seen), ...affectedPods(seen, view)],
  begin,
  reconcile(key, view) {
    if (isPodsKey(key)) return reconcilePods(key, view)
    return isZoneKey(key) ? reconcileZone(key, view) : reconcileNode(key, view)
  },
}

function affectedNodes({ source, key, object, before }: SourceChange): readonly string[] {
  if (source === "pods") return []
  return [source === "nodeLeases" ? ((object ?? before)?.metadata.name ?? "") : key]
}

/** Counts all nodes before reconciling any, because a partial count could look like a zone outage. */
function begin(view: View): Readonly<Record<string, unknown>> {
  const nodes = view
    .list<Node>("nodes")
    .map((node) => [node.metadata.name, observeHealth(node, undefined, view)] as const)
  const zones = nodes.reduce<ZoneCounts>((counts, [, { counted }]) => recount(counts, undefined, counted), {})
  return { ...Object.fromEntries(nodes), [zonesKey]: zones }
}

function reconcileNode(key: string, view: View): Plan {
  const node = view.get<Node>("nodes", key)
  const previous = view.memory<Health>(key)
  if (!node) return previous ? unregisterNode(key, previous, view) : settled
  const observed = observeHealth(node, previous, view)
  const counting = countAs(previous?.counted, observed.counted, view)
  const graceEndsAt = unknownAt(node, observed, view)
  if (observed.known && !observed.swap && isHealthy(node) && view.now < graceEndsAt) {
    return {
      ...inGrace(node, graceEndsAt, view),
      wake: counting.wake,
      remember: { ...counting.remember, [key]: { ...observed, marked: false } },
    }
  }
  const missing = lacksTaint(node)
  const health = { ...observed, marked: missing && (observed.marked || isMonitorTick(view)) }
  const wake = health.marked ? [...new Set([...counting.wake, zoneKey(health.counted.zone)])] : counting.wake
  const remember = { ...counting.remember, [key]: health }
  if (!health.known && isMonitorTick(view)) {
    const plan = registerNode(key, node, health, view)
    return { ...plan, wake, remember: { ...remember, ...plan.remember } }
  }
  if (view.now >= graceEndsAt) {
    const plan = declareUnknown(node, health, view)
    // The tick that marks a node as Unknown also queues it for a NoExecute taint.
    if (plan) return { ...plan, wake, remember: { ...remember, [key]: { ...health, marked: true } } }
  }
  const swap = noScheduleUpdate(node, health.swap)
  const updated = { ...health, swap }
  const plan =
    (swap && applyNoScheduleUpdate(node, swap, view)) ??
    reconcileLabels(node) ??
    atMonitorTick(key, node, updated, view)
  return { ...plan, wake, remember: { ...remember, [key]: updated, ...plan.remember } }
}

const inGrace = (node: Node, until: Micros, view: View): Plan => ({
  type: "wait",
  until,
  why: "node-lifecycle/grace",
  about: { until, grace: graceOf(view) },
  read: [readOf(node)],
})

// `isHealthy` is memoized, because almost every reconcile follows a Lease renewal of an unchanged, healthy Node, and
// only extends its grace period.
/** Whether a Node is ready and needs no changes while its heartbeats continue. */
const isHealthy = derived(
  (node: Node) =>
    isReady(node) && !isTaintedForEviction(node) && !noScheduleUpdate(node, undefined) && !reconcileLabels(node),
)

const isReady = (node: Node): boolean =>
  conditionOf(node, "Ready") !== undefined && noExecuteTaintFor(node) === undefined

function countAs(
  before: ZoneMembership | undefined,
  now: ZoneMembership | undefined,
  view: View,
): { readonly wake: readonly string[]; readonly remember: Readonly<Record<string, unknown>> } {
  const zones = zoneCounts(view)
  const next = recount(zones, before, now)
  return { wake: affectedZones(zones, next), remember: next === zones ? {} : { [zonesKey]: next } }
}

function lacksTaint(node: Node): boolean {
  const desired = noExecuteTaintFor(node)
  return desired !== undefined && !hasEvictionTaint(node, desired)
}

/**
 * The work that waits for a monitor tick: registering a new node, removing the NoExecute taints of a recovered one,
 * replacing a wrong NoExecute taint, and queueing a node that is not ready for such a taint.
 */
function atMonitorTick(key: string, node: Node, health: Health, view: View): Plan {
  const graceEndsAt = unknownAt(node, health, view)
  const ready = isReady(node)
  const readyAgain = ready && isTaintedForEviction(node)
  const hasWrongTaint = !ready && wrongNoExecuteTaints(node).length > 0 && !areAllZonesDown(zoneCounts(view))
  const unmarked = lacksTaint(node) && !health.marked
  // The new NoExecute taint is already in place, so remove the old one.
  if (hasWrongTaint && !lacksTaint(node)) return applyNoExecuteTaint(node, view) ?? settled
  if (health.known && !readyAgain && !hasWrongTaint && !unmarked)
    return graceEndsAt > view.now ? inGrace(node, graceEndsAt, view) : settled
  if (!isMonitorTick(view))
    return { type: "wait", until: nextMonitorTick(view), why: "node-lifecycle/next-look", read: [readOf(node)] }
  // A wrong NoExecute taint is replaced in this tick. Only a node that has none waits for its zone's rate limit.
  return (hasWrongTaint ? applyNoExecuteTaint(node, view) : removeNoExecuteTaints(node, view)) ?? settled
}

/**
 * Registers a node that the controller sees for the first time. Its NoExecute taints are removed, and it is queued for
 * a new one if it is not ready.
 */
function registerNode(key: string, node: Node, health: Health, view: View): Plan {
  const events = [nodeEvent(node, "RegisteredNode", `Node ${key} event: Registered Node ${key} in Controller`)]
  const plan = removeNoExecuteTaints(node, view) ?? {
    type: "wait",
    until: (view.now + 1) as Micros,
    why: "node-lifecycle/next-look",
    read: [readOf(node)],
  }
  return {
    ...plan,
    events,
    remember: { [key]: { ...health, known: true, marked: noExecuteTaintFor(node) !== undefined } },
  }
}

const isMonitorTick = (view: View): boolean => nextMonitorTick({ ...view, now: (view.now - 1) as Micros }) === view.now

function unregisterNode(key: string, previous: Health, view: View): Plan {
  const { wake, remember } = countAs(previous.counted, undefined, view)
  if (!previous.known) return { ...settled, wake, remember: { ...remember, [key]: null } }
  const counted = { ...previous.counted, as: "nothing" }
  if (!isMonitorTick(view))
    return {
      type: "wait",
      until: nextMonitorTick(view),
      why: "node-lifecycle/next-look",
      read: [],
      wake,
      remember: { ...remember, [key]: { ...previous, counted } },
    }
  const gone = { apiVersion: "v1", kind: "Node", metadata: { name: key, uid: previous.uid } }
  return {
    ...settled,
    wake,
    remember: { ...remember, [key]: null },
    events: [nodeEvent(gone, "RemovingNode", `Node ${key} event: Removing Node ${key} from Controller`)],
  }
}
