import type { INodeAffinity, INodeSelectorTerm } from "kubernetes-models/v1"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import {
  compilePreferences,
  compileTerms,
  requiredNodeAffinityOf,
  matchesAny,
  matchesNodeAffinity,
  preferenceScore,
  type RequiredNodeAffinity,
  type Preference,
} from "../../../core/api/rules/node-affinity.ts"
import { defaultNormalizeScore, plugin, reject, type Plugin } from "../framework.ts"

const name = "NodeAffinity"
const unmet = reject(name, "UnschedulableAndUnresolvable", "node(s) didn't match Pod's node affinity/selector")
const unmetAdded = reject(name, "UnschedulableAndUnresolvable", "node(s) didn't match scheduler-enforced node affinity")
const conflict = reject(name, "UnschedulableAndUnresolvable", "pod affinity terms conflict")

/**
 * Enforces a Pod's node selector and node affinity, plus `addedAffinity` for every Pod. A rejected Pod is requeued when
 * a new or relabelled node matches.
 */
export function nodeAffinity({ addedAffinity }: { readonly addedAffinity?: INodeAffinity } = {}): Plugin {
  const required = addedAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  const added = required && compileTerms(required.nodeSelectorTerms ?? [])
  const preferredByAll = compilePreferences(addedAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [])
  const suits = (demand: RequiredNodeAffinity, node: Node | undefined): boolean =>
    node !== undefined && (!added || matchesAny(added, node)) && matchesNodeAffinity(demand, node)
  return plugin<RequiredNodeAffinity, readonly Preference[]>({
    name,
    preFilter(pod) {
      const { nodeSelector, affinity } = pod.spec
      const terms = affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms
      if (!terms && !nodeSelector && !added) return { type: "skip" }
      const nodes = namedNodes(terms ?? [])
      if (nodes?.length === 0) return { type: "reject", rejection: conflict }
      return { type: "go", state: requiredNodeAffinityOf(pod), ...(nodes ? { nodes } : {}) }
    },
    filter(_pod, { node }, demand) {
      if (added && node && !matchesAny(added, node)) return unmetAdded
      return node && matchesNodeAffinity(demand, node) ? undefined : unmet
    },
    preScore({ spec }) {
      const own = compilePreferences(spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution ?? [])
      const preferences = [...preferredByAll, ...own]
      return preferences.length > 0 ? { state: preferences } : "skip"
    },
    score: (_pod, { node }, preferences) => (node ? preferenceScore(preferences, node) : 0),
    normalise: (scores) => defaultNormalizeScore(scores, false),
    wokenBy: [
      {
        on: "nodes",
        actions: ["add", "node labels"],
        helps: (pod: Pod, before, after) => {
          const demand = requiredNodeAffinityOf(pod)
          return suits(demand, after) && !suits(demand, before)
        },
      },
    ],
  })
}

/** The only nodes that can match, if every term selects by node name; undefined if all nodes must be evaluated. */
function namedNodes(terms: readonly INodeSelectorTerm[]): readonly string[] | undefined {
  if (terms.length === 0) return undefined
  const names = new Set<string>()
  for (const { matchFields = [] } of terms) {
    const lists = matchFields
      .filter(({ key, operator }) => key === "metadata.name" && operator === "In")
      .map(({ values = [] }) => values)
    if (lists.length === 0) return undefined
    for (const each of lists[0] ?? []) if (lists.every((list) => list.includes(each))) names.add(each)
  }
  return [...names].sort()
}
