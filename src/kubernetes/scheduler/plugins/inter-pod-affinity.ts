import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { plugin, reject, scoreMax, type Plugin, type Rejection, type Snapshot } from "../framework.ts"
import {
  allTermsMatch,
  termMatches,
  namespacesIn,
  podsWithAffinity,
  termsOf,
  type Namespaces,
  type PodTerm,
} from "../pod-terms.ts"

const name = "InterPodAffinity"
const affinityUnmet = reject(name, "UnschedulableAndUnresolvable", "node(s) didn't match pod affinity rules")
const antiAffinityUnmet = reject(name, "Unschedulable", "node(s) didn't match pod anti-affinity rules")
const existingAntiAffinityUnmet = reject(
  name,
  "Unschedulable",
  "node(s) didn't satisfy existing pods anti-affinity rules",
)

/** The number of Pods that match a term, by topology domain, such as "zone=a". */
type Domains = ReadonlyMap<string, number>

/** The PreFilter state: where the Pods that affect the incoming Pod are running. */
export interface AffinityState {
  readonly namespaces: Namespaces
  /**
   * Three counts by topology domain. `existingAntiAffinityCounts` counts the existing Pods whose anti-affinity matches
   * the incoming Pod. `affinityCounts` counts those that match all of its affinity terms, and `antiAffinityCounts`
   * those that match one of its anti-affinity terms.
   */
  readonly existingAntiAffinityCounts: Domains
  readonly affinityCounts: Domains
  readonly antiAffinityCounts: Domains
}

interface AffinityArgs {
  /** The score for matching an existing Pod's required affinity. */
  readonly hardPodAffinityWeight?: number
  readonly ignorePreferredTermsOfExistingPods?: boolean
}

/**
 * Places Pods near or away from other Pods, within a topology domain such as a host or a zone. Required terms filter
 * nodes, preferred terms score them, and the terms of existing Pods apply too. A rejected Pod may be requeued when a
 * Pod is added, relabelled or deleted, and when a node is added or its topology labels change.
 */
export const interPodAffinity = ({
  hardPodAffinityWeight = 1,
  ignorePreferredTermsOfExistingPods = false,
}: AffinityArgs = {}): Plugin =>
  plugin<AffinityState, Domains>({
    name,
    preFilter(pod, snapshot) {
      const state = affinityStateOf(pod, snapshot)
      const { affinity, antiAffinity } = termsOf(pod)
      return state.existingAntiAffinityCounts.size === 0 && affinity.length === 0 && antiAffinity.length === 0
        ? { type: "skip" }
        : { type: "go", state }
    },
    filter: (pod, { node }, state) => (node ? filterNode(pod, node, state) : affinityUnmet),
    changeState: (state, pod, { pod: other }, node, by) => withCounts(state, pod, [[other, node]], by),
    preScore(pod, _, snapshot) {
      const { preferredAffinity, preferredAntiAffinity } = termsOf(pod)
      const hasTerms = preferredAffinity.length + preferredAntiAffinity.length > 0
      if (ignorePreferredTermsOfExistingPods && !hasTerms) return "skip"
      const state = scoreDomains(pod, snapshot, hasTerms, hardPodAffinityWeight)
      return state.size > 0 ? { state } : "skip"
    },
    score: (_, { node }, domains) =>
      Object.entries(node?.metadata.labels ?? {}).reduce(
        (sum, [key, value]) => sum + (domains.get(`${key}=${value}`) ?? 0),
        0,
      ),
    normalise: normalizeMinMax,
    wokenBy: [
      { on: "pods", actions: ["add", "pod labels", "delete"], helps: isSchedulableAfterPodChange },
      { on: "nodes", actions: ["add", "node labels", "taints"], helps: isSchedulableAfterNodeChange },
    ],
  })

function affinityStateOf(pod: Pod, snapshot: Snapshot): AffinityState {
  const { affinity, antiAffinity } = termsOf(pod)
  const hasTerms = affinity.length + antiAffinity.length > 0
  const others = snapshot.nodes.flatMap((info) =>
    info.node
      ? (hasTerms ? info.pods : podsWithAffinity(info)).map(({ pod: other }) => [other, info.node as Node] as const)
      : [],
  )
  return withCounts(
    {
      namespaces: namespacesIn(snapshot),
      existingAntiAffinityCounts: new Map(),
      affinityCounts: new Map(),
      antiAffinityCounts: new Map(),
    },
    pod,
    others,
    1,
  )
}

/** Updates the counts for Pods added to (1) or removed from (−1) nodes. */
function withCounts(
  { namespaces, ...before }: AffinityState,
  pod: Pod,
  others: readonly (readonly [Pod, Node])[],
  by: 1 | -1,
): AffinityState {
  const [existingAntiAffinityCounts, affinityCounts, antiAffinityCounts] = [
    new Map(before.existingAntiAffinityCounts),
    new Map(before.affinityCounts),
    new Map(before.antiAffinityCounts),
  ]
  const { affinity, antiAffinity } = termsOf(pod)
  for (const [other, node] of others) {
    for (const term of termsOf(other).antiAffinity)
      if (termMatches(term, pod, namespaces)) count(existingAntiAffinityCounts, node, term, by)
    if (allTermsMatch(affinity, other, namespaces)) for (const term of affinity) count(affinityCounts, node, term, by)
    for (const term of antiAffinity) if (termMatches(term, other, namespaces)) count(antiAffinityCounts, node, term, by)
  }
  return { namespaces, existingAntiAffinityCounts, affinityCounts, antiAffinityCounts }
}

const domainOf = ({ metadata }: Node, { topologyKey }: PodTerm): string | undefined => {
  const value = metadata.labels?.[topologyKey]
  return value === undefined ? undefined : `${topologyKey}=${value}`
}

function count(domains: Map<string, number>, node: Node, term: PodTerm, by: number): void {
  const domain = domainOf(node, term)
  if (domain === undefined) return
  const next = (domains.get(domain) ?? 0) + by
  if (next === 0) domains.delete(domain)
  else domains.set(domain, next)
}

function filterNode(
  pod: Pod,
  node: Node,
  { namespaces, existingAntiAffinityCounts, affinityCounts, antiAffinityCounts }: AffinityState,
): Rejection | undefined {
  const { affinity, antiAffinity } = termsOf(pod)
  const has = (domains: Domains, term: PodTerm): boolean => domains.has(domainOf(node, term) ?? "")
  if (affinity.some((term) => domainOf(node, term) === undefined)) return affinityUnmet
  // If no existing Pod matches the affinity terms but this Pod matches them itself, it is the first of its group and
  // may go in any domain.
  const isFirst = affinityCounts.size === 0 && allTermsMatch(affinity, pod, namespaces)
  if (!isFirst && affinity.some((term) => !has(affinityCounts, term))) return affinityUnmet
  if (antiAffinity.some((term) => has(antiAffinityCounts, term))) return antiAffinityUnmet
  return existingAntiAffinityCounts.size > 0 &&
    Object.entries(node.metadata.labels ?? {}).some(([key, value]) => existingAntiAffinityCounts.has(`${key}=${value}`))
    ? existingAntiAffinityUnmet
    : undefined
}

/**
 * Scores each domain by the Pod's preferred terms and by the terms of existing Pods that match it. Upstream:
 * processExistingPod.
 */
function scoreDomains(pod: Pod, snapshot: Snapshot, hasTerms: boolean, hardWeight: number): Domains {
  const domains = new Map<string, number>()
  const namespaces = namespacesIn(snapshot)
  const { preferredAffinity, preferredAntiAffinity } = termsOf(pod)
  const add = (terms: readonly PodTerm[], of: Pod, node: Node, weight: (term: PodTerm) => number): void => {
    for (const term of terms) {
      const domain = termMatches(term, of, namespaces) ? domainOf(node, term) : undefined
      if (domain !== undefined) domains.set(domain, (domains.get(domain) ?? 0) + weight(term))
    }
  }
  for (const info of snapshot.nodes) {
    const { node } = info
    if (!node) continue
    for (const { pod: other } of hasTerms ? info.pods : podsWithAffinity(info)) {
      add(preferredAffinity, other, node, ({ weight }) => weight)
      add(preferredAntiAffinity, other, node, ({ weight }) => -weight)
      const otherTerms = termsOf(other)
      if (hardWeight > 0) add(otherTerms.affinity, pod, node, () => hardWeight)
      add(otherTerms.preferredAffinity, pod, node, ({ weight }) => weight)
      add(otherTerms.preferredAntiAffinity, pod, node, ({ weight }) => -weight)
    }
  }
  return domains
}

/**
 * Scales scores linearly so that the lowest, which may be negative, becomes 0 and the highest 100. If all are equal,
 * all become 0.
 */
function normalizeMinMax(scores: readonly number[]): readonly number[] {
  const [least, most] = [Math.min(...scores), Math.max(...scores)]
  return scores.map((score) => (most === least ? 0 : Math.trunc(scoreMax * ((score - least) / (most - least)))))
}

/**
 * Whether an added, updated or deleted Pod now satisfies `pod`'s affinity, or no longer conflicts with it. A change to
 * `pod` itself always counts.
 */
function isSchedulableAfterPodChange(
  pod: Pod,
  before: Pod | undefined,
  after: Pod | undefined,
  snapshot: Snapshot,
): boolean {
  const { uid } = pod.metadata
  if (uid !== undefined && uid !== "" && (before?.metadata.uid === uid || after?.metadata.uid === uid)) return true
  const other = after ?? before
  if (!other?.spec.nodeName && !other?.status?.nominatedNodeName) return false
  const namespaces = namespacesIn(snapshot)
  const { affinity, antiAffinity } = termsOf(pod)
  const isMatch = (terms: readonly PodTerm[], other: Pod | undefined): boolean =>
    other !== undefined && allTermsMatch(terms, other, namespaces)
  if (after && !isMatch(affinity, before) && isMatch(affinity, after)) return true
  if (!before) return false
  return (
    (isMatch(antiAffinity, before) && !isMatch(antiAffinity, after)) ||
    (!after && allTermsMatch(termsOf(before).antiAffinity, pod, namespaces))
  )
}

/**
 * Whether a node was added, or its topology labels changed, in a way that may satisfy one of the Pod's required terms.
 */
function isSchedulableAfterNodeChange(pod: Pod, before: Node | undefined, after: Node | undefined): boolean {
  const { affinity, antiAffinity } = termsOf(pod)
  const differs = ({ topologyKey }: PodTerm): boolean =>
    before?.metadata.labels?.[topologyKey] !== after?.metadata.labels?.[topologyKey]
  const has = (node: Node | undefined, { topologyKey }: PodTerm): boolean =>
    node?.metadata.labels?.[topologyKey] !== undefined
  return (
    affinity.some((term) => has(after, term) && differs(term)) ||
    antiAffinity.some((term) => !before || (has(before, term) && differs(term)))
  )
}
