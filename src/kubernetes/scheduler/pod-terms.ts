import type { Pod, PodSpec } from "../../core/api/kinds/core/pod/types.ts"
import { fromObject, matches, type Labels, type LabelSelector, type SelectorObject } from "../../core/api/selectors.ts"
import { derived } from "../../core/base/memo.ts"
import type { Snapshot } from "./framework.ts"
import type { NodeInfo, PodInfo } from "./node-info.ts"

/** A compiled Pod affinity or anti-affinity term. */
export interface PodTerm {
  readonly topologyKey: string
  /** The term's label selector. If it is undefined, the term matches no Pods. */
  readonly selector: LabelSelector | undefined
  readonly namespaces: readonly string[]
  /** Selects namespaces in addition to the listed ones; undefined selects none. */
  readonly namespaceSelector: LabelSelector | undefined
  readonly weight: number
}

/** A Pod's required and preferred Pod affinity and anti-affinity terms. */
export interface PodTerms {
  readonly affinity: readonly PodTerm[]
  readonly antiAffinity: readonly PodTerm[]
  readonly preferredAffinity: readonly PodTerm[]
  readonly preferredAntiAffinity: readonly PodTerm[]
}

type Affinity = NonNullable<PodSpec["affinity"]>
type Term = NonNullable<NonNullable<Affinity["podAffinity"]>["requiredDuringSchedulingIgnoredDuringExecution"]>[number]

const none: PodTerms = { affinity: [], antiAffinity: [], preferredAffinity: [], preferredAntiAffinity: [] }

export const termsOf = (pod: Pod): PodTerms =>
  pod.spec.affinity?.podAffinity || pod.spec.affinity?.podAntiAffinity ? compileTerms(pod) : none

const compileTerms = derived((pod: Pod): PodTerms => {
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {}
  const compile = (term: Term, weight = 0): PodTerm => compileTerm(pod, term, weight)
  const required = (side: Affinity["podAffinity"]): readonly PodTerm[] =>
    (side?.requiredDuringSchedulingIgnoredDuringExecution ?? []).map((term) => compile(term))
  const preferred = (side: Affinity["podAffinity"]): readonly PodTerm[] =>
    (side?.preferredDuringSchedulingIgnoredDuringExecution ?? []).map(({ podAffinityTerm, weight }) =>
      compile(podAffinityTerm, weight),
    )
  return {
    affinity: required(podAffinity),
    antiAffinity: required(podAntiAffinity),
    preferredAffinity: preferred(podAffinity),
    preferredAntiAffinity: preferred(podAntiAffinity),
  }
})

const selectorOf = (object: unknown): LabelSelector | undefined => {
  const read = object === undefined ? undefined : fromObject(object as SelectorObject)
  return read?.ok ? read.value : undefined
}

/** A term without namespaces or a namespace selector applies to the Pod's own namespace. Upstream: newAffinityTerm. */
function compileTerm(
  { metadata }: Pod,
  { topologyKey, labelSelector, namespaces = [], namespaceSelector }: Term,
  weight: number,
): PodTerm {
  const own = namespaces.length === 0 && namespaceSelector === undefined ? [metadata.namespace ?? ""] : namespaces
  return {
    topologyKey,
    selector: selectorOf(labelSelector),
    namespaces: own,
    namespaceSelector: selectorOf(namespaceSelector),
    weight,
  }
}

/** Labels of namespaces by name. */
export type Namespaces = ReadonlyMap<string, Labels>

export const namespacesIn = (snapshot: Pick<Snapshot, "list">): Namespaces =>
  new Map(snapshot.list("namespaces").map(({ metadata }) => [metadata.name, metadata.labels ?? {}]))

export function termMatches(
  { selector, namespaces, namespaceSelector }: PodTerm,
  { metadata }: Pod,
  labels: Namespaces,
): boolean {
  if (!selector || !matches(selector, metadata.labels)) return false
  const namespace = metadata.namespace ?? ""
  return (
    namespaces.includes(namespace) ||
    (namespaceSelector !== undefined && matches(namespaceSelector, labels.get(namespace)))
  )
}

/** Whether all terms match the Pod. An empty list matches nothing. */
export const allTermsMatch = (terms: readonly PodTerm[], pod: Pod, namespaces: Namespaces): boolean =>
  terms.length > 0 && terms.every((term) => termMatches(term, pod, namespaces))

// Memoized per NodeInfo, which is replaced whenever the node's Pods change.
/** The node's Pods that have Pod affinity or anti-affinity. */
export const podsWithAffinity = derived(({ pods }: NodeInfo): readonly PodInfo[] =>
  pods.filter(({ pod }) => termsOf(pod) !== none),
)
