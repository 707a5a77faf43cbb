import { millis } from "../../../core/base/time.ts"
import { formatTime } from "../../../core/base/instant.ts"
import { readOf, type Plan, type View } from "../runtime/contract.ts"
import { conditionOf, type Node, type TaintUpdate, type Taint } from "./health.ts"

const notReady = "node.kubernetes.io/not-ready"
const unreachable = "node.kubernetes.io/unreachable"

/** The NoSchedule taint for each condition status. */
const byCondition: readonly { readonly type: string; readonly status: string; readonly key: string }[] = [
  { type: "Ready", status: "False", key: notReady },
  { type: "Ready", status: "Unknown", key: unreachable },
  { type: "MemoryPressure", status: "True", key: "node.kubernetes.io/memory-pressure" },
  { type: "DiskPressure", status: "True", key: "node.kubernetes.io/disk-pressure" },
  { type: "NetworkUnavailable", status: "True", key: "node.kubernetes.io/network-unavailable" },
  { type: "PIDPressure", status: "True", key: "node.kubernetes.io/pid-pressure" },
]
const unschedulable = "node.kubernetes.io/unschedulable"
const controlled = [...byCondition.map(({ key }) => key), unschedulable]

const taintsOf = (node: Node): readonly Taint[] => node.spec?.taints ?? []

/** The delay before retrying a taint update after a conflict, plus up to 100% jitter. */
const conflictDelay = millis(100)

/**
 * The NoSchedule taints to add and remove according to the node's conditions; undefined if there are none. An update in
 * progress is finished first, even if the conditions have changed; the next reconcile then reverts it.
 */
export function noScheduleUpdate(node: Node, inProgress: TaintUpdate | undefined): TaintUpdate | undefined {
  const own = noScheduleTaintsOf(node)
  const isOpen = ({ add, remove }: TaintUpdate): boolean =>
    add.some((key) => !own.includes(key)) || remove.some((key) => own.includes(key))
  if (inProgress && isOpen(inProgress)) return inProgress
  const desired = byCondition
    .filter(({ type, status }) => conditionOf(node, type)?.status === status)
    .map(({ key }) => key)
  if (node.spec?.unschedulable) desired.push(unschedulable)
  const swap = { add: desired.filter((key) => !own.includes(key)), remove: own.filter((key) => !desired.includes(key)) }
  return isOpen(swap) ? swap : undefined
}

const noScheduleTaintsOf = (node: Node): readonly string[] =>
  taintsOf(node)
    .filter(({ key, effect }) => effect === "NoSchedule" && controlled.includes(key))
    .map(({ key }) => key)

/** The next write of a taint update: first the additions, then, on a later reconcile, the removals. */
export function applyNoScheduleUpdate(node: Node, { add, remove }: TaintUpdate, view: View): Plan | undefined {
  const own = noScheduleTaintsOf(node)
  return swapTaints(
    node,
    view,
    add.filter((key) => !own.includes(key)),
    remove.filter((key) => own.includes(key)),
    "NoSchedule",
  )
}

/** The NoExecute taint for a node's Ready status; undefined for a ready node. */
export function noExecuteTaintFor(node: Node): string | undefined {
  const ready = conditionOf(node, "Ready")?.status
  return ready === "False" ? notReady : ready === "Unknown" ? unreachable : undefined
}

export const hasEvictionTaint = (node: Node, key: string): boolean =>
  taintsOf(node).some((taint) => taint.key === key && taint.effect === "NoExecute")

/**
 * The next write towards the right NoExecute taint for the node's Ready status: it adds that taint if it is missing,
 * and otherwise removes the wrong one. Undefined if neither is needed.
 */
export function applyNoExecuteTaint(node: Node, view: View): Plan | undefined {
  const desired = noExecuteTaintFor(node)
  return swapTaints(
    node,
    view,
    desired === undefined || hasEvictionTaint(node, desired) ? [] : [desired],
    wrongNoExecuteTaints(node),
    "NoExecute",
  )
}

/** The NoExecute taints that do not match the node's Ready status. */
export const wrongNoExecuteTaints = (node: Node): readonly string[] =>
  noExecuteTaintsOf(node).filter((key) => key !== noExecuteTaintFor(node))

const noExecuteTaintsOf = (node: Node): readonly string[] =>
  [notReady, unreachable].filter((key) => hasEvictionTaint(node, key))

/** Whether the node has the not-ready or unreachable NoExecute taint. */
export const isTaintedForEviction = (node: Node): boolean => noExecuteTaintsOf(node).length > 0

/** Removes the not-ready and unreachable NoExecute taints. */
export const removeNoExecuteTaints = (node: Node, view: View): Plan | undefined =>
  swapTaints(node, view, [], noExecuteTaintsOf(node), "NoExecute")

function swapTaints(
  node: Node,
  view: View,
  add: readonly string[],
  remove: readonly string[],
  effect: string,
): Plan | undefined {
  const present = taintsOf(node)
  if (add.length > 0) {
    const fresh = add.map((key): Taint => ({ key, effect, timeAdded: formatTime(view.instant) }))
    return patchTaints(node, [...present, ...fresh], { say: "node-lifecycle/taint", key: add[0] ?? "", effect })
  }
  if (remove.length === 0) return undefined
  return patchTaints(
    node,
    present.filter((taint) => taint.effect !== effect || !remove.includes(taint.key)),
    { say: "node-lifecycle/untaint", key: remove[0] ?? "", effect },
  )
}

/** Replaces the whole taint list, with the resourceVersion as a precondition. A conflict causes another reconcile. */
function patchTaints(
  node: Node,
  taints: readonly Taint[],
  { say, key, effect }: { readonly say: string; readonly key: string; readonly effect: string },
): Plan {
  const { name, resourceVersion } = node.metadata
  const ready = conditionOf(node, "Ready")
  const body = {
    metadata: { resourceVersion: resourceVersion ?? "" },
    spec: { taints: taints.length > 0 ? taints : null },
  }
  return {
    type: "write",
    writes: [
      {
        method: "PATCH",
        path: `/api/v1/nodes/${name}`,
        body,
        sees: { source: "nodes", key: name },
        restMicros: conflictDelay,
      },
    ],
    because: {
      say,
      about: {
        name,
        taint: key,
        effect,
        ready: ready?.status ?? "",
        reason: ready?.reason ?? "",
        since: ready?.lastTransitionTime ?? "",
        ...(node.spec?.unschedulable ? { context: "cordoned" } : {}),
      },
      read: [readOf(node)],
    },
  }
}
