import { equalJson } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { nextOnGrid, seconds, type Micros } from "../../../core/base/time.ts"
import { formatTime, parseInstant } from "../../../core/base/instant.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { readOf, type Plan, type View } from "../runtime/contract.ts"

export type NodeCondition = {
  readonly type: string
  readonly status: string
  readonly reason?: string
  readonly message?: string
  readonly lastHeartbeatTime?: string
  readonly lastTransitionTime?: string
}

export type Taint = {
  readonly key: string
  readonly effect: string
  readonly value?: string
  readonly timeAdded?: string
}

export interface Node extends ApiObject {
  spec?: { taints?: readonly Taint[]; unschedulable?: boolean }
  status?: { conditions?: readonly NodeCondition[] }
}

interface Lease extends ApiObject {
  spec?: { renewTime?: string }
}

/** The controller's record of a node's heartbeats. */
export interface Health {
  readonly uid: string
  /**
   * When the grace period starts: the first monitor tick (the periodic check of all nodes) after the latest heartbeat,
   * which may be in the future. For a new Node with no Lease and no Ready condition, its creation time.
   */
  readonly probedAt: Micros
  readonly renewTime: string
  readonly heartbeat: string
  /** Whether the RegisteredNode Event has been recorded for this node. */
  readonly known: boolean
  /** Whether the node is queued for a NoExecute taint. Its zone's rate limit decides when it gets one. */
  readonly marked: boolean
  /**
   * The node's zone, and how it counts towards that zone's health: as "ready", as "silent" (not ready), or as "nothing"
   * (excluded).
   */
  readonly counted: ZoneMembership
  /** The most recently started update of the node's NoSchedule taints. */
  readonly swap: TaintUpdate | undefined
}

/** The keys of the taints to add, and then of those to remove. */
export interface TaintUpdate {
  readonly add: readonly string[]
  readonly remove: readonly string[]
}

export interface ZoneMembership {
  readonly zone: string
  readonly as: "ready" | "silent" | "nothing"
}

/**
 * The defaults of `--node-monitor-period`, `--node-monitor-grace-period` and `--node-startup-grace-period`, in that
 * order.
 */
const monitorPeriod = seconds(5)
export const monitorGrace = seconds(50)
const startupGrace = seconds(60)

const periodOf = ({ config }: View): Micros => config.nodeMonitor?.period ?? monitorPeriod
export const graceOf = ({ config }: View): Micros => config.nodeMonitor?.grace ?? monitorGrace

/** The next monitor tick, strictly after now. */
export const nextMonitorTick = (view: View): Micros => nextOnGrid(view.beganAt, periodOf(view), view.now)

export const conditionOf = (node: Node, type: string): NodeCondition | undefined =>
  node.status?.conditions?.find((condition) => condition.type === type)

export const zoneOf = ({ metadata: { labels } }: Node): string =>
  `${labels?.["topology.kubernetes.io/region"] ?? ""}:${labels?.["topology.kubernetes.io/zone"] ?? ""}`

/**
 * What the controller derives from one version of a Node. `heartbeat` summarizes its conditions, so that a new status
 * report can be detected.
 */
interface HealthFacts {
  readonly heartbeat: string
  /** Whether the Node has a Ready condition. */
  readonly reported: boolean
  readonly counted: ZoneMembership
}

// Memoized, because a Node changes every five minutes but is read on every Lease renewal, every ten seconds.
const healthFactsOf = derived((node: Node): HealthFacts => {
  const heartbeat = (node.status?.conditions ?? [])
    .map(({ type, status, lastHeartbeatTime = "" }) => `${type}=${status}@${lastHeartbeatTime}`)
    .join(" ")
  return { heartbeat, reported: conditionOf(node, "Ready") !== undefined, counted: countedAs(node) }
})

/** Nodes with the exclude-disruption label do not count towards their zone's health. */
function countedAs(node: Node): ZoneMembership {
  const excluded = node.metadata.labels?.["node.kubernetes.io/exclude-disruption"] !== undefined
  return {
    zone: zoneOf(node),
    as: excluded ? "nothing" : conditionOf(node, "Ready")?.status === "True" ? "ready" : "silent",
  }
}

/** Updates a node's health record. A heartbeat that arrives now is dated to the next monitor tick. */
export function observeHealth(node: Node, previous: Health | undefined, view: View): Health {
  const renewed = leaseOf(node, view)?.spec?.renewTime ?? ""
  const uid = node.metadata.uid ?? ""
  const { heartbeat, counted } = healthFactsOf(node)
  // As upstream, a Node that is recreated under the same name between two ticks keeps its `known` flag.
  if (!previous || previous.uid !== uid)
    return {
      uid,
      probedAt: renewed === "" ? firstProbe(node, view) : nextMonitorTick(view),
      renewTime: renewed,
      heartbeat,
      known: previous?.known ?? false,
      marked: false,
      counted,
      swap: undefined,
    }
  // Neither the controller's own status write nor a deleted Lease counts as a heartbeat.
  const hasHeartbeat =
    renewed > previous.renewTime ||
    (heartbeat !== previous.heartbeat && conditionOf(node, "Ready")?.status !== "Unknown")
  const renewTime = renewed > previous.renewTime ? renewed : previous.renewTime
  return hasHeartbeat
    ? { ...previous, renewTime, heartbeat, counted, probedAt: nextMonitorTick(view) }
    : { ...previous, heartbeat, counted }
}

/**
 * When a newly seen Node's grace period starts: at its creation if it has no Ready condition, and otherwise at the next
 * monitor tick.
 */
function firstProbe(node: Node, view: View): Micros {
  const created = parseInstant(node.metadata.creationTimestamp ?? "")
  return created === undefined || conditionOf(node, "Ready")
    ? nextMonitorTick(view)
    : ((view.now - (view.instant - created)) as Micros)
}

/**
 * When a node without further heartbeats becomes Unknown: the first monitor tick at or after the end of its grace
 * period.
 */
export function unknownAt(node: Node, { probedAt }: Health, view: View): Micros {
  const grace = healthFactsOf(node).reported ? graceOf(view) : (view.config.nodeMonitor?.startupGrace ?? startupGrace)
  return nextOnGrid(view.beganAt, periodOf(view), (probedAt + grace - 1) as Micros)
}

const leaseOf = ({ metadata: { name } }: Node, view: View): Lease | undefined =>
  view.get("nodeLeases", `kube-node-lease/${name}`)

const watchedConditions = ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"]

/** Sets an unresponsive node's conditions to Unknown. Returns undefined if they already are. */
export function declareUnknown(node: Node, health: Health, view: View): Plan | undefined {
  const at = formatTime(view.instant)
  const before = node.status?.conditions ?? []
  const updated = before.map((condition): NodeCondition => {
    if (!watchedConditions.includes(condition.type) || condition.status === "Unknown") return condition
    return {
      ...condition,
      status: "Unknown",
      reason: "NodeStatusUnknown",
      message: "Kubelet stopped posting node status.",
      lastTransitionTime: at,
    }
  })
  const missing = watchedConditions
    .filter((type) => !before.some((condition) => condition.type === type))
    .map((type): NodeCondition => ({
      type,
      status: "Unknown",
      reason: "NodeStatusNeverUpdated",
      message: "Kubelet never posted node status.",
      lastHeartbeatTime: node.metadata.creationTimestamp ?? at,
      lastTransitionTime: at,
    }))
  const conditions = [...updated, ...missing]
  if (equalJson(conditions, before)) return undefined
  const { name } = node.metadata
  const body = { ...node, status: { ...node.status, conditions } }
  const lease = leaseOf(node, view)
  const because = {
    say: "node-lifecycle/silent",
    about: {
      name,
      renewed: health.renewTime,
      lease: lease?.metadata.resourceVersion ?? "",
      grace: graceOf(view),
      seconds: graceOf(view) / 1_000_000,
    },
    read: [readOf(node), ...(lease ? [readOf(lease)] : [])],
  }
  const wasReady = before.some(({ type, status }) => type === "Ready" && status === "True")
  return {
    type: "write",
    writes: [{ method: "PUT", path: `/api/v1/nodes/${name}/status`, body, sees: { source: "nodes", key: name } }],
    because,
    events: wasReady ? [nodeEvent(node, "NodeNotReady", `Node ${name} status is now: NodeNotReady`)] : [],
  }
}

/** An Event about a Node, from the node controller. */
export function nodeEvent({ metadata: { name, uid } }: ApiObject, reason: string, message: string) {
  return {
    component: "node-controller",
    draft: { involved: { apiVersion: "v1", kind: "Node", name, uid: uid ?? "" }, type: "Normal", reason, message },
  } as const
}
