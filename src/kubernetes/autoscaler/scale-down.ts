import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { controllerOf } from "../../core/api/meta.ts"
import { budgetsOf, type DisruptionBudget } from "../../core/api/rules/disruption-budgets.ts"
import { conditionStatus, type Node } from "../controllers/cloud/nodes.ts"
import type { View } from "../controllers/runtime/contract.ts"
import type { NodeInfo } from "../scheduler/node-info.ts"
import { belongsToNode, isFinished, Simulation } from "./simulation.ts"

const annotations = {
  safeToEvict: "cluster-autoscaler.kubernetes.io/safe-to-evict",
  safeToEvictVolumes: "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes",
  scaleDownDisabled: "cluster-autoscaler.kubernetes.io/scale-down-disabled",
}

/** --scale-down-utilization-threshold */
const utilizationThreshold = 0.5

/** The Pods that must be evicted before a node is removed. */
export const podsToMove = (node: string, view: View): readonly Pod[] =>
  view.by<Pod>("pods", "node", node).filter((pod) => !belongsToNode(pod) && !isFinished(pod))

/** Requests, not usage. */
const utilization = ({ requested, allocatable }: NodeInfo): number =>
  Math.max(...["cpu", "memory"].map((resource) => (requested[resource] ?? 0) / (allocatable[resource] ?? 1)))

function isMovable(pod: Pod, view: View): boolean {
  const budgets = budgetsOf(
    pod,
    view.inNamespace<DisruptionBudget>("podDisruptionBudgets", pod.metadata.namespace ?? ""),
  )
  if (budgets.some(({ status }) => (status?.disruptionsAllowed ?? 0) < 1)) return false
  const safeToEvict = pod.metadata.annotations?.[annotations.safeToEvict]
  if (safeToEvict === "true" || safeToEvict === "false") return safeToEvict === "true"
  const disposable = pod.metadata.annotations?.[annotations.safeToEvictVolumes]?.split(",") ?? []
  const hasLocalStorage = pod.spec.volumes?.some(
    ({ name, hostPath, emptyDir }) =>
      !disposable.includes(name) && (hostPath || (emptyDir && emptyDir.medium !== "Memory")),
  )
  const isUnbudgetedSystemPod = pod.metadata.namespace === "kube-system" && budgets.length === 0
  return controllerOf(pod) !== undefined && !hasLocalStorage && !isUnbudgetedSystemPod
}

/** Whether a node is underutilized, and each of its Pods may be evicted and fits on another node. */
export function isUnneeded(node: Node, view: View): boolean {
  const { name } = node.metadata
  if (node.metadata.annotations?.[annotations.scaleDownDisabled] === "true") return false
  if (conditionStatus(node, "Ready") !== "True") return false
  const pods = podsToMove(name, view).filter(({ metadata }) => metadata.deletionTimestamp === undefined)
  if (!pods.every((pod) => isMovable(pod, view))) return false
  const simulation = new Simulation(view)
  if (utilization(simulation.node(name) as NodeInfo) >= utilizationThreshold) return false
  simulation.removeNode(name)
  return pods.every((pod) => {
    const unbound = { ...pod, spec: { ...pod.spec, nodeName: "" } }
    const destination = simulation.findNode(unbound)
    if (destination !== undefined) simulation.place(unbound, destination)
    return destination !== undefined
  })
}
