// The scheduling rules that depend on where other Pods are.
import type { Node } from "../../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { fromObject, matches, selectorText, type SelectorObject } from "../../../../core/api/selectors.ts"
import { groupBy } from "../../../../core/base/group.ts"
import { listAt, numberAt, textAt, textsAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { fact, listed, pair } from "../../evidence.ts"
import { specField, type PodCase } from "../../facts/pod-case.ts"
import { workloadNameOf } from "../../facts/pods.ts"
import { words } from "../../phrases.ts"
import { on, podsOn, quoted, type Compare } from "./rejections.ts"

const required = "requiredDuringSchedulingIgnoredDuringExecution"
const allNodes = ({ ctx }: PodCase): readonly Node[] => ctx.list("nodes") as readonly Node[]

/** A term without a selector matches no Pod. */
function selectionOf({ labelSelector }: JsonObject): { readonly text: string; readonly has: (pod: Pod) => boolean } {
  const parsed = labelSelector === undefined ? undefined : fromObject(labelSelector as SelectorObject)
  if (!parsed?.ok) return { text: "", has: () => false }
  return { text: selectorText(parsed.value), has: ({ metadata }) => matches(parsed.value, metadata.labels) }
}

/** Where a term without a namespaceSelector looks. */
function namespacesOf(term: JsonObject, { metadata }: Pod): readonly string[] {
  const named = textsAt(term, "namespaces")
  return named.length > 0 ? named : [metadata.namespace ?? ""]
}

export const antiAffinity: Compare = (it, rejection) => {
  const { pod, ctx } = it
  const terms = listAt(pod, "spec", "affinity", "podAntiAffinity", required)
  const selections = terms.map(selectionOf)
  const isInScope = (term: JsonObject, { metadata: { namespace = "" } }: Pod): boolean =>
    term["namespaceSelector"] !== undefined || namespacesOf(term, pod).includes(namespace)
  const others = podsOn(it, rejection.nodes).filter((other) =>
    terms.some((term) => isInScope(term, other) && selectionOf(term).has(other)),
  )
  if (others.length === 0) return quoted(it, rejection)
  return {
    row: pair(
      fact("podAntiAffinity", listed(selections.map(({ text }) => text))),
      fact(on("already-on", rejection), listed(others.map(({ metadata }) => metadata.name))),
      false,
    ),
    field: specField(pod, "affinity.podAntiAffinity", ctx),
  }
}

export const podAffinity: Compare = (it) => {
  const { pod, ctx } = it
  const terms = listAt(pod, "spec", "affinity", "podAffinity", required)
  const found = terms.map((term) => {
    const { text, has } = selectionOf(term)
    const namespaces = namespacesOf(term, pod).join(", ")
    const scope = term["namespaceSelector"] === undefined ? `, namespace ${namespaces}` : ""
    const places = podsOn(it, allNodes(it))
      .filter(has)
      .map(({ metadata, spec }) => `${metadata.namespace}/${metadata.name} (${spec.nodeName})`)
    return { asked: `${text}${scope}, by ${textAt(term, "topologyKey")}`, places }
  })
  return {
    row: pair(
      fact("podAffinity", found.map(({ asked }) => asked).join("; ")),
      fact(words("matching-pods"), listed(found.flatMap(({ places }) => places))),
      false,
    ),
    field: specField(pod, "affinity.podAffinity", ctx),
  }
}

/** It counts in every domain, so that one which the Pod cannot use, such as the control plane, is seen to be empty. */
export const spread: Compare = (it) => {
  const { pod, ctx } = it
  const constraints = listAt(pod, "spec", "topologySpreadConstraints")
  const binding = constraints.filter((each) => each["whenUnsatisfiable"] === "DoNotSchedule")
  const described = binding.map((constraint) => {
    const key = textAt(constraint, "topologyKey")
    const isCounted = (other: Pod): boolean =>
      other.metadata.namespace === pod.metadata.namespace && selectionOf(constraint).has(other)
    const labelled = allNodes(it).filter(({ metadata }) => metadata.labels?.[key] !== undefined)
    const domains = [...groupBy(labelled, ({ metadata }) => metadata.labels?.[key] ?? "")]
    const counts = domains.map(([domain, nodes]) => `${domain}: ${podsOn(it, nodes).filter(isCounted).length}`)
    const minDomains =
      constraint["minDomains"] === undefined ? "" : `, minDomains ${numberAt(constraint, "minDomains")}`
    return { rule: `maxSkew ${numberAt(constraint, "maxSkew")}${minDomains}, by ${key}`, counts }
  })
  const counts = described.flatMap((each) => each.counts)
  return {
    row: pair(
      fact("topologySpreadConstraints", described.map(({ rule }) => rule).join("; ")),
      fact(words("pods-per-domain"), counts.length > 0 ? counts.join(", ") : words("no-such-label")),
      false,
    ),
    field: specField(pod, `topologySpreadConstraints[${Math.max(0, constraints.indexOf(binding[0] ?? {}))}]`, ctx),
  }
}

const hostPortsOf = ({ spec }: Pod): readonly number[] =>
  spec.containers.flatMap(({ ports = [] }) => ports.flatMap((port) => port.hostPort ?? []))

export const hostPort: Compare = (it, rejection) => {
  const { pod, ctx } = it
  const holders = podsOn(it, rejection.nodes).filter((other) =>
    hostPortsOf(other).some((port) => hostPortsOf(pod).includes(port)),
  )
  const taken = new Set(holders.flatMap(hostPortsOf))
  const container = pod.spec.containers.find(({ ports }) => ports?.some((port) => taken.has(port.hostPort ?? 0)))
  if (!container) return quoted(it, rejection)
  return {
    row: pair(
      fact(
        pod.spec.hostNetwork ? "hostNetwork, containerPort" : "hostPort",
        listed(hostPortsOf(pod).filter((port) => taken.has(port))),
      ),
      fact(
        on("taken-on", rejection),
        listed(holders.map((each) => `${each.metadata.namespace}/${workloadNameOf(each)}`)),
      ),
      false,
    ),
    field: specField(pod, pod.spec.hostNetwork ? "hostNetwork" : `containers[${container.name}].ports.hostPort`, ctx),
  }
}
