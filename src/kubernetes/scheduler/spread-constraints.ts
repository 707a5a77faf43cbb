import type { ITopologySpreadConstraint } from "kubernetes-models/v1"
import type { Node } from "../../core/api/kinds/core/node.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { controllerOf, fieldsOf, type ApiObject } from "../../core/api/meta.ts"
import { matchesNodeAffinity, withLabels, type RequiredNodeAffinity } from "../../core/api/rules/node-affinity.ts"
import { schedulingEffects, untoleratedTaint } from "../../core/api/rules/tolerations.ts"
import {
  fromMap,
  fromObject,
  matches,
  selectorText,
  type Labels,
  type LabelSelector,
  type SelectorObject,
} from "../../core/api/selectors.ts"
import type { Snapshot, Source } from "./framework.ts"
import type { NodeInfo } from "./node-info.ts"

/** A compiled topology spread constraint. */
export interface Constraint {
  readonly maxSkew: number
  readonly topologyKey: string
  /** The constraint's label selector. If it is undefined, no Pods match. */
  readonly selector: LabelSelector | undefined
  readonly minDomains: number
  readonly honoursAffinity: boolean
  readonly honoursTaints: boolean
}

export type Unsatisfiable = "DoNotSchedule" | "ScheduleAnyway"

/** The default constraints for Pods that have none. */
export interface SpreadDefaults {
  readonly constraints: readonly ITopologySpreadConstraint[]
  /**
   * Whether these are Kubernetes' built-in defaults. With those, scoring does not ignore nodes that lack a topology
   * label.
   */
  readonly builtIn: boolean
}

export const builtInDefaults: SpreadDefaults = {
  builtIn: true,
  constraints: [
    { topologyKey: "kubernetes.io/hostname", whenUnsatisfiable: "ScheduleAnyway", maxSkew: 3 },
    { topologyKey: "topology.kubernetes.io/zone", whenUnsatisfiable: "ScheduleAnyway", maxSkew: 5 },
  ],
}

/**
 * The Pod's constraints whose `whenUnsatisfiable` equals `sort`. A Pod with no constraints at all gets the defaults,
 * with a selector for the Pods of the same Service or owner.
 */
export function constraintsOf(
  pod: Pod,
  sort: Unsatisfiable,
  defaults: SpreadDefaults,
  snapshot: Pick<Snapshot, "list">,
): readonly Constraint[] {
  const own = pod.spec.topologySpreadConstraints ?? []
  const compile = (list: readonly ITopologySpreadConstraint[]): Constraint[] =>
    list
      .filter(({ whenUnsatisfiable }) => whenUnsatisfiable === sort)
      .map((each) => compileConstraint(each, pod.metadata.labels ?? {}))
  if (own.length > 0) return compile(own)
  const compiledDefaults = compile(defaults.constraints)
  const selector = compiledDefaults.length > 0 ? defaultSelectorOf(pod, snapshot) : []
  return selector.length > 0 ? compiledDefaults.map((constraint) => ({ ...constraint, selector })) : []
}

function compileConstraint(
  {
    maxSkew,
    topologyKey,
    labelSelector,
    matchLabelKeys = [],
    minDomains,
    nodeAffinityPolicy,
    nodeTaintsPolicy,
  }: ITopologySpreadConstraint,
  labels: Labels,
): Constraint {
  const read = labelSelector ? fromObject(labelSelector as SelectorObject) : undefined
  const base = read?.ok ? read.value : undefined
  const same = Object.fromEntries(
    matchLabelKeys.filter((key) => labels[key] !== undefined).map((key) => [key, labels[key] as string]),
  )
  const selector = base && withLabels(base, same)
  return {
    maxSkew,
    topologyKey,
    selector,
    minDomains: minDomains ?? 1,
    honoursAffinity: (nodeAffinityPolicy ?? "Honor") === "Honor",
    honoursTaints: nodeTaintsPolicy === "Honor",
  }
}

const owners: Readonly<Record<string, Source>> = {
  "apps/v1 ReplicaSet": "replicasets",
  "apps/v1 StatefulSet": "statefulsets",
  "v1 ReplicationController": "replicationcontrollers",
}

/**
 * The selector for default spreading, combined from the Services that select the Pod and from its owner. Upstream:
 * helper.DefaultSelector.
 */
function defaultSelectorOf(pod: Pod, snapshot: Pick<Snapshot, "list">): LabelSelector {
  const namespace = pod.metadata.namespace ?? ""
  const inNamespace = (source: Source): readonly ApiObject[] =>
    snapshot.list(source).filter(({ metadata }) => (metadata.namespace ?? "") === namespace)
  const labels: Record<string, string> = {}
  for (const service of inNamespace("services")) {
    const selector = selectorOf(service) as Labels | undefined
    if (selector && Object.keys(selector).length > 0 && matches(fromMap(selector), pod.metadata.labels))
      Object.assign(labels, selector)
  }
  const owner = controllerOf(pod)
  const source = owner && owners[`${owner.apiVersion} ${owner.kind}`]
  const found = source && inNamespace(source).find(({ metadata }) => metadata.name === owner.name)
  if (found && source === "replicationcontrollers") Object.assign(labels, selectorOf(found))
  const own = found && source !== "replicationcontrollers" ? fromObject(selectorOf(found) as SelectorObject) : undefined
  return own?.ok ? withLabels(own.value, labels) : fromMap(labels)
}

const selectorOf = (object: ApiObject): unknown =>
  (fieldsOf(object)["spec"] as { readonly selector?: unknown } | undefined)?.selector

export const hasAllKeys = (labels: Labels | undefined, constraints: readonly Constraint[]): boolean =>
  constraints.every(({ topologyKey }) => labels?.[topologyKey] !== undefined)

/** Whether a node counts for a constraint, according to its nodeAffinityPolicy and nodeTaintsPolicy. */
export function counts(
  { honoursAffinity, honoursTaints }: Constraint,
  pod: Pod,
  node: Node,
  demand: RequiredNodeAffinity,
): boolean {
  if (honoursAffinity && !matchesNodeAffinity(demand, node)) return false
  return (
    !honoursTaints ||
    untoleratedTaint(node.spec?.taints ?? [], pod.spec.tolerations ?? [], schedulingEffects) === undefined
  )
}

// Counts are cached per NodeInfo, which is replaced when the node's Pods change, so a cycle recounts only changed
// nodes.
const counted = new WeakMap<NodeInfo, Map<string, number>>()

/** The number of non-terminating Pods on the node that are in the namespace and match the selector. */
export function countOn(node: NodeInfo, selector: LabelSelector | undefined, key: string, namespace: string): number {
  if (selector === undefined || node.pods.length === 0) return 0
  let counts = counted.get(node)
  if (!counts) counted.set(node, (counts = new Map()))
  let count = counts.get(key)
  if (count === undefined) {
    count = node.pods.filter(
      ({ pod: { metadata } }) =>
        !metadata.deletionTimestamp && (metadata.namespace ?? "") === namespace && matches(selector, metadata.labels),
    ).length
    counts.set(key, count)
  }
  return count
}

/** The `key` under which {@link countOn} caches its result for this constraint and namespace. */
export const countKey = ({ selector }: Constraint, namespace: string): string =>
  `${namespace} ${selector ? selectorText(selector) : ""}`
