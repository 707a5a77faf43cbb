import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { instantAt, parseInstant } from "../../core/base/instant.ts"
import { minutes } from "../../core/base/time.ts"
import type { NodeGroup } from "../cloud/node-groups.ts"
import { conditionStatus, hasTaint, uninitializedTaint, type Node } from "../controllers/cloud/nodes.ts"
import type { View } from "../controllers/runtime/contract.ts"
import { belongsToNode, Simulation } from "./simulation.ts"

/** --max-node-provision-time */
const provisionMax = minutes(15)

export interface ScaleUp {
  readonly launches: readonly { readonly group: NodeGroup; readonly instance: string }[]
  /** The Pods that the new nodes are for. */
  readonly helped: readonly Pod[]
  /** The Pods that no new node would help, with each node group's rejection. */
  readonly unhelped: readonly { readonly pod: Pod; readonly reasons: string }[]
}

/** Only the scheduler's Unschedulable condition counts, never the load on the nodes. */
export const isUnschedulable = (pod: Pod): boolean =>
  !pod.spec.nodeName &&
  !pod.status?.nominatedNodeName &&
  pod.metadata.deletionTimestamp === undefined &&
  !belongsToNode(pod) &&
  pod.status?.conditions?.some(({ type, reason }) => type === "PodScheduled" && reason === "Unschedulable") === true

/** Whether an instance has been launched but its Node is not schedulable yet. */
export function isUpcoming(instance: string, view: View): boolean {
  const node = view.get<Node>("nodes", instance)
  if (!node) return true
  const created = parseInstant(node.metadata.creationTimestamp ?? "") ?? view.instant
  const isStarting =
    conditionStatus(node, "Ready") === "False" ||
    hasTaint(node, uninitializedTaint.key) ||
    hasTaint(node, "node.kubernetes.io/not-ready")
  return isStarting && view.instant < instantAt(created, provisionMax)
}

/** Places each Pod on an existing or upcoming node, or else on a new node of the smallest group that would take it. */
export function planScaleUp(pending: readonly Pod[], groups: readonly NodeGroup[], view: View): ScaleUp {
  const simulation = new Simulation(view)
  for (const group of groups)
    for (const instance of group.instances) if (isUpcoming(instance, view)) simulation.addNode(group, instance)
  const launches: ScaleUp["launches"][number][] = []
  const helped: Pod[] = []
  const unhelped: ScaleUp["unhelped"][number][] = []
  const isLaunched = (name: string): boolean => launches.some(({ instance }) => instance === name)
  const sizeOf = (group: NodeGroup): number => group.instances.length + group.unused.filter(isLaunched).length

  /** Adds a node for the Pod, or returns why the group cannot. */
  const grow = (group: NodeGroup, pod: Pod): readonly string[] => {
    // A name is free again when the Node of its last instance has been deleted.
    const instance = group.unused.find((name) => !isLaunched(name) && !view.get("nodes", name))
    if (instance === undefined) return ["max node group size reached"]
    simulation.addNode(group, instance)
    const rejection = simulation.rejection(pod, instance)
    if (rejection) simulation.removeNode(instance)
    else launches.push({ group, instance })
    return rejection?.reasons ?? []
  }

  for (const pod of pending) {
    let node = simulation.findNode(pod)
    const objections: string[] = []
    for (const group of node === undefined ? groups.toSorted((a, b) => sizeOf(a) - sizeOf(b)) : []) {
      const reasons = grow(group, pod)
      objections.push(...reasons)
      if (reasons.length > 0) continue
      node = launches.at(-1)?.instance
      break
    }
    if (node === undefined) unhelped.push({ pod, reasons: counted(objections) })
    else simulation.place(pod, node)
    if (node !== undefined && isLaunched(node)) helped.push(pod)
  }
  return { launches, helped, unhelped }
}

/** "2 Insufficient cpu, 1 max node group size reached" */
const counted = (reasons: readonly string[]): string =>
  [...new Set(reasons)].map((reason) => `${reasons.filter((each) => each === reason).length} ${reason}`).join(", ")
