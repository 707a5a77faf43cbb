import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { amountsOf, podRequests, type Amounts } from "../../../core/api/rules/pod-requests.ts"
import { isExtendedResource, isHugePages } from "../../../core/api/rules/resources.ts"
import { plugin, reject, type Plugin, type Rejection } from "../framework.ts"
import { podInfo, type NodeInfo } from "../node-info.ts"
import { allocationOf, defaultStrategy, requestsFor, strategyScorer, type ScoringStrategy } from "../resource-scores.ts"

const name = "NodeResourcesFit"

export interface FitArgs {
  readonly scoringStrategy?: ScoringStrategy
  readonly ignoredResources?: readonly string[]
  readonly ignoredResourceGroups?: readonly string[]
}

/**
 * Filters out nodes without enough unrequested resources for the Pod, and scores the rest by the strategy (least
 * allocated by default). A rejected Pod is requeued when a node that is large enough is added or grows, and when a Pod
 * is deleted or lowers its requests.
 */
export function nodeResourcesFit({
  scoringStrategy = defaultStrategy,
  ignoredResources = [],
  ignoredResourceGroups = [],
}: FitArgs = {}): Plugin {
  const ignored = (resource: string): boolean =>
    isExtendedResource(resource) &&
    (ignoredResources.includes(resource) || ignoredResourceGroups.includes(resource.split("/")[0] ?? ""))
  const scorer = strategyScorer(scoringStrategy)
  return plugin<Amounts, readonly number[]>({
    name,
    preFilter: (pod) => ({
      type: "go",
      state: Object.fromEntries(Object.entries(podInfo(pod).requests).filter(([resource]) => !ignored(resource))),
    }),
    filter: (_pod, node, requests) => shortage(requests, node),
    preScore: (pod) => ({ state: requestsFor(podInfo(pod).weights, scoringStrategy.resources) }),
    score: (_pod, node, requests) => scorer(allocationOf(node, requests, scoringStrategy.resources, node.weights)),
    wokenBy: [
      {
        on: "pods",
        actions: ["delete", "scaled down"],
        helps: (pod, before, after) => freesResources(pod, before, after),
      },
      {
        on: "nodes",
        actions: ["add", "allocatable"],
        helps: (pod, before, after) =>
          after !== undefined && fitsAlone(pod, after) && (before === undefined || hasGrown(pod, before, after)),
      },
    ],
  })
}

// Nodes that lack the same resources share one Rejection object.
const rejections = new Map<string, Rejection>()

function shortage(requests: Amounts, { allocatable, requested, pods }: NodeInfo): Rejection | undefined {
  const reasons: string[] = []
  if (pods.length + 1 > (allocatable["pods"] ?? 0)) reasons.push("Too many pods")
  let unresolvable = false
  for (const resource of inOrder(requests)) {
    const amount = requests[resource] as number
    if (amount === 0 || resource === "pods") continue
    const capacity = allocatable[resource] ?? 0
    if (amount <= capacity - (requested[resource] ?? 0)) continue
    reasons.push(`Insufficient ${resource}`)
    // Preemption cannot help if the Pod would not fit even on the empty node.
    unresolvable ||= amount > capacity
  }
  if (reasons.length === 0) return undefined
  const key = `${unresolvable ? "!" : ""}${reasons.join("|")}`
  let rejection = rejections.get(key)
  if (!rejection)
    rejections.set(
      key,
      (rejection = reject(name, unresolvable ? "UnschedulableAndUnresolvable" : "Unschedulable", ...reasons)),
    )
  return rejection
}

const standardResources = ["cpu", "memory", "ephemeral-storage"]

const inOrder = (requests: Amounts): readonly string[] => {
  const names = Object.keys(requests)
  return names.length < 2
    ? names
    : [
        ...standardResources.filter((resource) => resource in requests),
        ...names.filter((resource) => !standardResources.includes(resource)).sort(),
      ]
}

/** Whether a node could take the Pod if it were empty. */
export function fitsAlone(pod: Pod, { status }: Node): boolean {
  const allocatable = amountsOf(status?.allocatable)
  if ((allocatable["pods"] ?? 0) < 1) return false
  return Object.entries(podInfo(pod).requests).every(
    ([resource, amount]) => resource === "pods" || amount === 0 || amount <= (allocatable[resource] ?? 0),
  )
}

/** Whether the node has more of any resource that the Pod requests, or a higher Pod limit. */
function hasGrown(pod: Pod, before: Node, after: Node): boolean {
  const [oldAmounts, newAmounts] = [amountsOf(before.status?.allocatable), amountsOf(after.status?.allocatable)]
  const more = (resource: string): boolean => (newAmounts[resource] ?? 0) > (oldAmounts[resource] ?? 0)
  return (
    more("pods") || Object.entries(podInfo(pod).requests).some(([resource, amount]) => amount > 0 && more(resource))
  )
}

function freesResources(pod: Pod, before: Pod | undefined, after: Pod | undefined): boolean {
  if (!after) return Boolean(before?.spec.nodeName || before?.status?.nominatedNodeName)
  if (!before || (!after.spec.nodeName && after.metadata.uid !== pod.metadata.uid)) return false
  const [oldAmounts, newAmounts] = [podRequests(before, { allocated: true }), podRequests(after, { allocated: true })]
  const counted = (resource: string): boolean =>
    standardResources.includes(resource) || isExtendedResource(resource) || isHugePages(resource)
  return Object.entries(podRequests(pod, { allocated: true })).some(
    ([resource, amount]) =>
      amount > 0 && counted(resource) && (oldAmounts[resource] ?? 0) > (newAmounts[resource] ?? 0),
  )
}
