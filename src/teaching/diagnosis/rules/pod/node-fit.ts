// What a Pod asks of a node, beside what the nodes that the scheduler has rejected have.
import type { Node } from "../../../../core/api/kinds/core/node.ts"
import type { Container } from "../../../../core/api/kinds/core/pod/types.ts"
import { amountsOf, podRequests } from "../../../../core/api/rules/pod-requests.ts"
import { schedulingEffects, untoleratedTaint } from "../../../../core/api/rules/tolerations.ts"
import { allClaimsOf } from "../../../../core/api/rules/volume-matching.ts"
import { listAt, textAt, textsAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { isNear } from "../../../../core/base/spelling.ts"
import { cardOf, describe, fact, labelTexts, listed, pair, type Evidence } from "../../evidence.ts"
import { containerField, specField, type PodCase } from "../../facts/pod-case.ts"
import { words, type Words } from "../../phrases.ts"
import { on, podsOn, type Compare, type Comparison, type Rejection } from "./rejections.ts"

const amountText = (amount: number, resource: string): string =>
  resource === "cpu"
    ? amount % 1_000 === 0
      ? String(amount / 1_000)
      : `${amount}m`
    : /memory|storage/.test(resource)
      ? `${Math.floor(amount / 1_048_576)}Mi`
      : String(amount)

export function room(it: PodCase, resource: string, nodes: readonly Node[], fits: boolean): Comparison {
  const { pod } = it
  const requestOf = (each: typeof pod): number => podRequests(each, { allocated: true })[resource] ?? 0
  const freeOn = (node: Node): number =>
    podsOn(it, [node])
      .filter(({ metadata }) => metadata.uid !== pod.metadata.uid)
      .reduce((free, other) => free - requestOf(other), amountsOf(node.status?.allocatable)[resource] ?? 0)
  const emptiest = nodes.toSorted((a, b) => freeOn(b) - freeOn(a)).slice(0, 1)
  const free = Math.max(0, ...emptiest.map(freeOn))
  const containers = [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]
  const amountIn = ({ resources }: Container): number => amountsOf(resources?.requests)[resource] ?? 0
  const [container = it.container] = containers.toSorted((a, b) => amountIn(b) - amountIn(a))
  return {
    row: pair(
      fact(`requests.${resource}`, amountText(requestOf(pod), resource)),
      fact(on(nodes.length > 1 ? "most-unreserved" : "unreserved", { nodes: emptiest }), amountText(free, resource)),
      fits,
    ),
    field: containerField({ ...it, container }, `resources.requests[${resource}]`),
  }
}

const taintText = ({ key = "", value, effect }: { key?: string; value?: string; effect?: string }): string =>
  `${key}${value ? `=${value}` : ""}${effect ? `:${effect}` : ""}`

export const taints: Compare = ({ pod, ctx }, rejection) => {
  const { tolerations = [] } = pod.spec
  const own = tolerations.filter(
    ({ key = "", tolerationSeconds }) => !(key.startsWith("node.kubernetes.io/") && tolerationSeconds),
  )
  const untolerated = rejection.nodes
    .flatMap(({ spec }) => spec?.taints ?? [])
    .filter((taint) => untoleratedTaint([taint], tolerations, schedulingEffects))
  return {
    row: pair(
      fact("tolerations", listed(own.map(taintText))),
      fact(on("taints-of", rejection), listed(untolerated.map(taintText))),
      false,
    ),
    // A taint that reports a node's fault is no reason to change the Pod.
    field: untolerated.every(({ key }) => key.startsWith("node.kubernetes.io/"))
      ? undefined
      : specField(pod, "tolerations", ctx),
  }
}

const termTexts = (terms: readonly JsonObject[]): readonly (readonly [key: string, text: string])[] =>
  terms
    .flatMap((term) => listAt(term, "matchExpressions"))
    .map((each) => [
      textAt(each, "key"),
      `${textAt(each, "key")} ${textAt(each, "operator")} ${textsAt(each, "values").join(",")}`.trim(),
    ])

/** The nodes' labels with these keys, or with a similar one. */
const labelsLike = (keys: readonly string[], nodes: readonly Node[]): Words =>
  listed(
    nodes
      .flatMap(({ metadata }) => labelTexts(metadata.labels))
      .filter((label) => keys.some((key) => label.startsWith(`${key}=`) || isNear(key, label.split("=", 1).join()))),
  )

export function nodeLabels({ pod, ctx }: PodCase, { nodes }: Pick<Rejection, "nodes">, fits = false): Comparison {
  const { nodeSelector = {} } = pod.spec
  const required = [
    "spec",
    "affinity",
    "nodeAffinity",
    "requiredDuringSchedulingIgnoredDuringExecution",
    "nodeSelectorTerms",
  ]
  const terms = termTexts(listAt(pod, ...required))
  const name = Object.keys(nodeSelector).length > 0 ? "nodeSelector" : "affinity.nodeAffinity"
  return {
    row: pair(
      fact(name, listed([...labelTexts(nodeSelector), ...terms.map(([, text]) => text)])),
      fact(on("labels-of", { nodes }), labelsLike([...Object.keys(nodeSelector), ...terms.map(([key]) => key)], nodes)),
      fits,
    ),
    field: specField(pod, name, ctx),
  }
}

export const volumeZone: Compare = ({ pod, ctx }, rejection) => {
  const terms = allClaimsOf(pod).flatMap((claim) => {
    const volume = textAt(ctx.object(`persistentvolumeclaims/${pod.metadata.namespace}/${claim}`), "spec", "volumeName")
    return termTexts(
      listAt(ctx.object(`persistentvolumes/${volume}`), "spec", "nodeAffinity", "required", "nodeSelectorTerms"),
    )
  })
  const labels = labelsLike(
    terms.map(([key]) => key),
    rejection.nodes,
  )
  return {
    row: pair(
      fact(words("volume-needs"), listed(terms.map(([, text]) => text))),
      fact(on("labels-of", rejection), labels),
      false,
    ),
  }
}

/** Why the Pod fits its node. */
export function placementEvidence(it: PodCase): Evidence | undefined {
  const { pod, ctx } = it
  const node = ctx.object(`nodes/${pod.spec.nodeName}`) as Node | undefined
  if (!node) return undefined
  const compared = [
    ...Object.keys(podRequests(pod, { allocated: true })).map((resource) => room(it, resource, [node], true)),
    ...(pod.spec.nodeSelector ? [nodeLabels(it, { nodes: [node] }, true)] : []),
  ]
  const rows = compared.map(({ row }) => row)
  return rows.length === 0
    ? undefined
    : { cards: [cardOf(pod), cardOf(node)], rows, field: compared[0]?.field, command: describe(node) }
}
