// A Pod for which the scheduler has found no node.
import type { Node } from "../../../../core/api/kinds/core/node.ts"
import { matchesNodeAffinity, requiredNodeAffinityOf } from "../../../../core/api/rules/node-affinity.ts"
import { groupBy } from "../../../../core/base/group.ts"
import { textAt } from "../../../../core/base/json-path.ts"
import type { Micros } from "../../../../core/base/time.ts"
import type { DecisionRecord } from "../../../../kubernetes/scheduler/decisions.ts"
import { defineCause, isCause, type Reason } from "../../cause.ts"
import { defineError, withMeaning } from "../../errors.ts"
import { alone, cardOf, describe, type Evidence } from "../../evidence.ts"
import type { PodCase } from "../../facts/pod-case.ts"
import { podKey } from "../../facts/pods.ts"
import { words, wordsOf } from "../../phrases.ts"
import { bounded } from "../../rule.ts"
import { schedulingCard } from "../cards.ts"
import { missingClaimEvidence } from "../storage/claim-evidence.ts"
import { filters, type Filter } from "./filters.ts"
import { namesOf, quoted, type Rejection } from "./rejections.ts"

const fitsNowhere = defineCause("not/fits-nowhere", {
  text: "The scheduler found no node for {{name}}: {{message}}",
  role: "vague",
})
const nodeRejected = defineCause("not/node-refuses", {
  text: "{{node}}: {{reason}} ({{plugin}})",
})
const preempting = defineCause("not/room", {
  text: {
    one: "The scheduler is preempting a Pod on {{node}}: {{victims}} must terminate first.",
    other: "The scheduler is preempting Pods on {{node}}: {{victims}} must terminate first.",
  },
  role: "remedy",
  isWaiting: true,
})

const missingClaim = defineError<PodCase>("cause/no-claim", {
  pattern: /persistentvolumeclaim "(?<claim>[^"]+)" not found/,
  text: "{{name}} needs the PersistentVolumeClaim {{claim}}, which does not exist.",
  names: { object: "claim", value: "claim" },
  evidence: (it, about) => missingClaimEvidence(it, textAt(about, "claim")),
})

/** Without the scheduler's `decision`, as after its restart, only its message is known. */
export function unschedulable(it: PodCase, message: string, since?: Micros, decision?: DecisionRecord): Reason {
  const nodes = decision ? rejectedNodes(it, decision) : []
  const rejections = byFilter(nodes, it)
  const symptom = fitsNowhere({ name: it.pod.metadata.name, message }, podKey(it.pod), {
    since,
    reasons: [...(decision ? preemption(decision) : []), ...nodes.map((node) => withSummary(node, rejections[0]))],
    card: schedulingCard(message),
    evidence: () => rejectionEvidence(it, rejections),
  })
  return withMeaning(symptom, [missingClaim], it)
}

const preemption = ({ nominated: node, victims }: DecisionRecord): readonly Reason[] =>
  node === "" ? [] : [preempting({ node, victims: victims.join(", "), count: victims.length }, `nodes/${node}`)]

const nodeNamed = (name: string, { ctx }: PodCase): Node | undefined => ctx.object(`nodes/${name}`) as Node | undefined

/** Whether a Pod limits itself to some nodes, and this is one of them. */
function asksFor({ pod }: PodCase, node: Node | undefined): boolean {
  const { nodeSelector = {}, affinity } = pod.spec
  const isChoosy =
    Object.keys(nodeSelector).some((key) => key !== "kubernetes.io/os") ||
    affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined
  return isChoosy && node !== undefined && matchesNodeAffinity(requiredNodeAffinityOf(pod), node)
}

/** The plugin and message that rejected each node. The nodes that the Pod asks for come first. */
function rejectedNodes(it: PodCase, { rejections }: DecisionRecord): readonly Reason[] {
  const all = Object.entries(rejections)
    .map(([name, rejection]) => ({ name, ...rejection, isAskedFor: asksFor(it, nodeNamed(name, it)) }))
    .toSorted((a, b) => Number(b.isAskedFor) - Number(a.isAskedFor) || (a.name < b.name ? -1 : 1))
  const errors = filters.map(({ error }) => error)
  return bounded(all, ({ name, plugin, reasons, isAskedFor }) => {
    const { metadata, spec } = nodeNamed(name, it) ?? {}
    const allTaints = (spec?.taints ?? []).map(({ key, effect }) => `${key}:${effect}`).join(", ")
    const about = { node: name, plugin, reason: reasons.join(", "), taints: allTaints }
    // That a control plane node refuses ordinary Pods is normal, unless the Pod asks for that node.
    const isControlPlane = metadata?.labels?.["node-role.kubernetes.io/control-plane"] !== undefined
    const isNormal = isControlPlane && !isAskedFor && about.reason.includes("taint")
    return [withMeaning(nodeRejected(about, `nodes/${name}`, { role: isNormal ? "effect" : undefined }), errors, it)]
  })
}

/**
 * The filter that has rejected the most nodes comes first. If the Pod asks for certain nodes, only those count: that
 * the others do not match is what its author intends.
 */
function byFilter(rejected: readonly Reason[], it: PodCase): readonly Rejection[] {
  const nodeOf = ({ about }: Reason): Node | undefined => nodeNamed(textAt(about, "node"), it)
  const causes = rejected.filter(({ role }) => role !== "effect").map((each) => each.meaning ?? each)
  const askedFor = causes.filter((cause) => asksFor(it, nodeOf(cause)))
  return [...groupBy(askedFor.length > 0 ? askedFor : causes, ({ about }) => textAt(about, "reason")).values()]
    .map((alike) => ({ cause: alike[0] as Reason, nodes: alike.flatMap((cause) => nodeOf(cause) ?? []) }))
    .toSorted((a, b) => b.nodes.length - a.nodes.length)
}

const filterOf = ({ cause }: Rejection): Filter | undefined => filters.find(({ error }) => isCause(cause, error))

/** Whichever node's reason a path ends at, it speaks of the main rejection, with all its nodes. */
function withSummary(rejected: Reason, main: Rejection | undefined): Reason {
  if (!main) return rejected
  const nodes = filterOf(main)?.isPerNode ? {} : { node: namesOf(main.nodes) }
  const summary = {
    intro: words("no-node-fits"),
    onPath: wordsOf({ ...main.cause, about: { ...main.cause.about, ...nodes } }),
  }
  return { ...rejected, ...summary, meaning: rejected.meaning && { ...rejected.meaning, ...summary } }
}

const comparedMax = 4

function rejectionEvidence(it: PodCase, rejections: readonly Rejection[]): Evidence | undefined {
  const compared = rejections.slice(0, comparedMax).map((each) => (filterOf(each)?.compare ?? quoted)(it, each))
  if (compared.length === 0) return undefined
  const [nodes, rows] = [{ kind: words("nodes"), name: "" }, compared.map(({ row }) => row)]
  const place = { field: compared[0]?.field, command: describe(it.pod) }
  // The Pod has a card only if one of its values is compared.
  return rows.some(({ left }) => left)
    ? { cards: [cardOf(it.pod), nodes], rows, ...place }
    : { cards: [nodes], rows: rows.flatMap(({ right }) => (right ? alone(right, true) : [])), ...place }
}
