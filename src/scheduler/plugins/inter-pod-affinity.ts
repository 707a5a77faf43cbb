import type { Node } from "../../api/kinds/core/node.ts"
import type { Pod } from "../../api/kinds/core/pod/types.ts"
import { plugin, reject, scoreMax, type Plugin, type Rejection, type Snapshot } from "../framework.ts"
import { allMean, means, namespacesIn, particularOn, termsOf, type Namespaces, type PodTerm } from "../pod-terms.ts"

const name = "InterPodAffinity"
const lonely = reject(name, "UnschedulableAndUnresolvable", "node(s) didn't match pod affinity rules")
const crowded = reject(name, "Unschedulable", "node(s) didn't match pod anti-affinity rules")
const unwelcome = reject(name, "Unschedulable", "node(s) didn't satisfy existing pods anti-affinity rules")

/** The number of Pods that match a term, by topology domain, such as "zone=a". */
type Domains = ReadonlyMap<string, number>

/** The PreFilter state: where the Pods that affect the incoming Pod are running. */
export interface Company {
  readonly namespaces: Namespaces
  /**
   * Existing Pods whose anti-affinity matches the incoming Pod, Pods that match all its affinity terms, and Pods that
   * match its anti-affinity.
   */
  readonly guarded: Domains
  readonly friends: Domains
  readonly foes: Domains
}

interface AffinityArgs {
  /** The score for matching an existing Pod's required affinity. */
  readonly hardPodAffinityWeight?: number
  readonly ignorePreferredTermsOfExistingPods?: boolean
}

/**
 * Places Pods near or away from other Pods, within a topology domain such as a host or a zone. Required terms filter,
 * preferred terms score, and the terms of existing Pods apply too. Requeues when a Pod is added, relabelled or deleted,
 * and when a node changes the domains.
 */
export const interPodAffinity = ({
  hardPodAffinityWeight = 1,
  ignorePreferredTermsOfExistingPods = false,
}: AffinityArgs = {}): Plugin =>
  plugin<Company, Domains>({
    name,
    preFilter(pod, snapshot) {
      const state = companyOf(pod, snapshot)
      const { near, apart } = termsOf(pod)
      return state.guarded.size === 0 && near.length === 0 && apart.length === 0
        ? { type: "skip" }
        : { type: "go", state }
    },
    filter: (pod, { node }, company) => (node ? whyNot(pod, node, company) : lonely),
    changeState: (company, pod, { pod: other }, node, by) => counted(company, pod, [[other, node]], by),
    preScore(pod, _, snapshot) {
      const { ratherNear, ratherApart } = termsOf(pod)
      const asks = ratherNear.length + ratherApart.length > 0
      if (ignorePreferredTermsOfExistingPods && !asks) return "skip"
      const state = weigh(pod, snapshot, asks, hardPodAffinityWeight)
      return state.size > 0 ? { state } : "skip"
    },
    score: (_, { node }, domains) =>
      Object.entries(node?.metadata.labels ?? {}).reduce(
        (sum, [key, value]) => sum + (domains.get(`${key}=${value}`) ?? 0),
        0,
      ),
    normalise: stretch,
    wokenBy: [
      { on: "pods", actions: ["add", "pod labels", "delete"], helps: podMatters },
      { on: "nodes", actions: ["add", "node labels", "taints"], helps: nodeMatters },
    ],
  })

function companyOf(pod: Pod, snapshot: Snapshot): Company {
  const { near, apart } = termsOf(pod)
  const asks = near.length + apart.length > 0
  const others = snapshot.nodes.flatMap((info) =>
    info.node
      ? (asks ? info.pods : particularOn(info)).map(({ pod: other }) => [other, info.node as Node] as const)
      : [],
  )
  return counted(
    { namespaces: namespacesIn(snapshot), guarded: new Map(), friends: new Map(), foes: new Map() },
    pod,
    others,
    1,
  )
}

/** Updates the counts for Pods added to (1) or removed from (−1) nodes. */
function counted(
  { namespaces, ...before }: Company,
  pod: Pod,
  others: readonly (readonly [Pod, Node])[],
  by: 1 | -1,
): Company {
  const [guarded, friends, foes] = [new Map(before.guarded), new Map(before.friends), new Map(before.foes)]
  const { near, apart } = termsOf(pod)
  for (const [other, node] of others) {
    for (const term of termsOf(other).apart) if (means(term, pod, namespaces)) count(guarded, node, term, by)
    if (allMean(near, other, namespaces)) for (const term of near) count(friends, node, term, by)
    for (const term of apart) if (means(term, other, namespaces)) count(foes, node, term, by)
  }
  return { namespaces, guarded, friends, foes }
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

function whyNot(pod: Pod, node: Node, { namespaces, guarded, friends, foes }: Company): Rejection | undefined {
  const { near, apart } = termsOf(pod)
  const has = (domains: Domains, term: PodTerm): boolean => domains.has(domainOf(node, term) ?? "")
  if (near.some((term) => domainOf(node, term) === undefined)) return lonely
  // The first of a group of Pods with affinity to each other has no match yet, and may go anywhere.
  const isFirst = friends.size === 0 && allMean(near, pod, namespaces)
  if (!isFirst && near.some((term) => !has(friends, term))) return lonely
  if (apart.some((term) => has(foes, term))) return crowded
  return guarded.size > 0 &&
    Object.entries(node.metadata.labels ?? {}).some(([key, value]) => guarded.has(`${key}=${value}`))
    ? unwelcome
    : undefined
}

/**
 * Scores each domain by the Pod's preferred terms and by the terms of existing Pods that match it. Upstream:
 * processExistingPod.
 */
function weigh(pod: Pod, snapshot: Snapshot, asks: boolean, hardWeight: number): Domains {
  const domains = new Map<string, number>()
  const namespaces = namespacesIn(snapshot)
  const { ratherNear, ratherApart } = termsOf(pod)
  const add = (terms: readonly PodTerm[], of: Pod, node: Node, weight: (term: PodTerm) => number): void => {
    for (const term of terms) {
      const domain = means(term, of, namespaces) ? domainOf(node, term) : undefined
      if (domain !== undefined) domains.set(domain, (domains.get(domain) ?? 0) + weight(term))
    }
  }
  for (const info of snapshot.nodes) {
    const { node } = info
    if (!node) continue
    for (const { pod: other } of asks ? info.pods : particularOn(info)) {
      add(ratherNear, other, node, ({ weight }) => weight)
      add(ratherApart, other, node, ({ weight }) => -weight)
      const theirs = termsOf(other)
      if (hardWeight > 0) add(theirs.near, pod, node, () => hardWeight)
      add(theirs.ratherNear, pod, node, ({ weight }) => weight)
      add(theirs.ratherApart, pod, node, ({ weight }) => -weight)
    }
  }
  return domains
}

/** Scales scores linearly from the lowest, which may be negative, to the highest. */
function stretch(scores: readonly number[]): readonly number[] {
  const [least, most] = [Math.min(...scores), Math.max(...scores)]
  return scores.map((score) => (most === least ? 0 : Math.trunc(scoreMax * ((score - least) / (most - least)))))
}

/** Whether an added, updated or deleted Pod now satisfies this Pod's affinity, or no longer conflicts with it. */
function podMatters(pod: Pod, before: Pod | undefined, after: Pod | undefined, snapshot: Snapshot): boolean {
  const { uid } = pod.metadata
  if (uid !== undefined && uid !== "" && (before?.metadata.uid === uid || after?.metadata.uid === uid)) return true
  const other = after ?? before
  if (!other?.spec.nodeName && !other?.status?.nominatedNodeName) return false
  const namespaces = namespacesIn(snapshot)
  const { near, apart } = termsOf(pod)
  const meant = (terms: readonly PodTerm[], other: Pod | undefined): boolean =>
    other !== undefined && allMean(terms, other, namespaces)
  if (after && !meant(near, before) && meant(near, after)) return true
  if (!before) return false
  return (meant(apart, before) && !meant(apart, after)) || (!after && allMean(termsOf(before).apart, pod, namespaces))
}

/** Whether a node's labels create a new topology domain, or move the node out of one. */
function nodeMatters(pod: Pod, before: Node | undefined, after: Node | undefined): boolean {
  const { near, apart } = termsOf(pod)
  const differs = ({ topologyKey }: PodTerm): boolean =>
    before?.metadata.labels?.[topologyKey] !== after?.metadata.labels?.[topologyKey]
  const has = (node: Node | undefined, { topologyKey }: PodTerm): boolean =>
    node?.metadata.labels?.[topologyKey] !== undefined
  return (
    near.some((term) => has(after, term) && differs(term)) ||
    apart.some((term) => !before || (has(before, term) && differs(term)))
  )
}
