import { millis, nextOnGrid, type Micros } from "../../../core/base/time.ts"
import { readOf, settled, type Plan, type View } from "../runtime/contract.ts"
import { conditionOf, zoneOf, type ZoneMembership, type Health, type Node } from "./health.ts"
import {
  applyNoExecuteTaint,
  noExecuteTaintFor,
  hasEvictionTaint,
  isTaintedForEviction,
  removeNoExecuteTaints,
} from "./taints.ts"

/**
 * A zone is healthy, partially disrupted or fully disrupted. When many nodes fail at once, the cause is more likely the
 * network to the control plane than the nodes, so evictions slow down or stop.
 */
type ZoneState = "Normal" | "PartialDisruption" | "FullDisruption"

/** How many nodes of a zone are `ready`, and how many are not (`silent`). */
export interface ZoneCount {
  readonly ready: number
  readonly silent: number
}

export type ZoneCounts = Readonly<Record<string, ZoneCount>>

/** When the next node of a zone may get a NoExecute taint. */
interface ZoneMemory {
  readonly nextAt: Micros
}

/**
 * `unhealthyPercent` is `--unhealthy-zone-threshold`, and `largeZone` is `--large-cluster-size-threshold`. The two
 * spacings are the microseconds between taints at `--node-eviction-rate` and `--secondary-node-eviction-rate`.
 */
const unhealthyPercent = 55
const largeZone = 50
const evictionSpacing = 10_000_000
const secondarySpacing = 100_000_000
/** The interval of the loop that adds NoExecute taints (the evictor). */
const evictorPeriod = millis(100)

const prefix = "@zone/"
/** The key under which the controller keeps the counts of all zones between reconciles (`view.memory`). */
export const zonesKey = "@zones"

export const zoneKey = (zone: string): string => prefix + zone
export const isZoneKey = (key: string): boolean => key.startsWith(prefix)
export const zoneCounts = (view: View): ZoneCounts => view.memory<ZoneCounts>(zonesKey) ?? {}

/** Moves a node from `before` to `now` in the counts. Empty zones are dropped. */
export function recount(
  zones: ZoneCounts,
  before: ZoneMembership | undefined,
  now: ZoneMembership | undefined,
): ZoneCounts {
  if (before?.zone === now?.zone && before?.as === now?.as) return zones
  const next = { ...zones }
  for (const [counted, by] of [
    [before, -1],
    [now, 1],
  ] as const) {
    if (!counted || counted.as === "nothing") continue
    const { ready, silent } = next[counted.zone] ?? { ready: 0, silent: 0 }
    const count = counted.as === "ready" ? { ready: ready + by, silent } : { ready, silent: silent + by }
    if (count.ready + count.silent > 0) next[counted.zone] = count
    else delete next[counted.zone]
  }
  return next
}

/**
 * The zones to reconcile after the counts change: those that changed, or all of them if the last zone went down or the
 * first recovered.
 */
export function affectedZones(before: ZoneCounts, now: ZoneCounts): readonly string[] {
  if (before === now) return []
  const all = [...new Set([...Object.keys(before), ...Object.keys(now)])].toSorted()
  return (
    areAllZonesDown(before) === areAllZonesDown(now) ? all.filter((zone) => before[zone] !== now[zone]) : all
  ).map(zoneKey)
}

/**
 * Adds NoExecute taints to a zone's queued nodes one at a time, at the rate that the zone's state allows. Removes these
 * taints if all zones are down.
 */
export function reconcileZone(key: string, view: View): Plan {
  const zone = key.slice(prefix.length)
  const tick = tickAt(view.now, view)
  if (tick > view.now)
    return { type: "wait", until: tick, why: "node-lifecycle/eviction-turn", about: { node: "" }, read: [] }
  const zones = zoneCounts(view)
  const nodes = view.list<Node>("nodes").filter((node) => zoneOf(node) === zone)
  if (nodes.length === 0) return { ...settled, remember: { [key]: null } }
  if (areAllZonesDown(zones)) {
    // Remove the taints, because the fault is more likely in the control plane's network than in every node.
    const marked = nodes.find(isTaintedForEviction)
    return (marked && removeNoExecuteTaints(marked, view)) ?? settled
  }
  const [first] = nodes.filter((node) => isWaiting(node, view)).toSorted((a, b) => (since(a) < since(b) ? -1 : 1))
  const spacing = spacingOf(zones[zone])
  if (!first || spacing === undefined) return settled
  const allowed = tickAt(view.memory<ZoneMemory>(key)?.nextAt ?? view.now, view)
  if (allowed > view.now)
    return {
      type: "wait",
      until: allowed,
      why: "node-lifecycle/eviction-turn",
      about: { node: first.metadata.name },
      read: [readOf(first)],
    }
  const plan = applyNoExecuteTaint(first, view)
  return plan ? { ...plan, remember: { [key]: { nextAt: view.now + spacing } } } : settled
}

/** The evictor's first tick at or after this time. */
const tickAt = (at: Micros, view: View): Micros => nextOnGrid(view.beganAt, evictorPeriod, (at - 1) as Micros)

function isWaiting(node: Node, view: View): boolean {
  const desired = noExecuteTaintFor(node)
  return (
    desired !== undefined &&
    !hasEvictionTaint(node, desired) &&
    view.memory<Health>(node.metadata.name)?.marked === true
  )
}

/** The sort key for tainting: when the node's readiness changed, then its name. */
const since = (node: Node): string => `${conditionOf(node, "Ready")?.lastTransitionTime ?? ""}/${node.metadata.name}`

/** The microseconds between two taints in the zone; undefined if evictions are stopped. */
function spacingOf(count: ZoneCount = { ready: 0, silent: 0 }): number | undefined {
  if (zoneState(count) !== "PartialDisruption") return evictionSpacing
  return count.ready + count.silent > largeZone ? secondarySpacing : undefined
}

/** Whether every zone is fully disrupted. No Pods are evicted then, and NoExecute taints are removed. */
export function areAllZonesDown(zones: ZoneCounts): boolean {
  const counts = Object.values(zones)
  return counts.length > 0 && counts.every((count) => zoneState(count) === "FullDisruption")
}

export function zoneState({ ready, silent }: ZoneCount): ZoneState {
  if (ready === 0 && silent > 0) return "FullDisruption"
  return silent > 2 && silent * 100 >= unhealthyPercent * (ready + silent) ? "PartialDisruption" : "Normal"
}
