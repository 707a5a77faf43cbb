// A Pod whose node is gone or does not report.
import type { Node } from "../../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { tolerates } from "../../../../core/api/rules/tolerations.ts"
import { conditionOf, textAt } from "../../../../core/base/json-path.ts"
import { seconds, type Micros } from "../../../../core/base/time.ts"
import { defineCause, type Details, type Reason } from "../../cause.ts"
import { podKey } from "../../facts/pods.ts"
import { cardText, words, type Words } from "../../phrases.ts"
import { clockAt, sinceOf, type DiagnosisContext } from "../../rule.ts"
import { notFoundCard } from "../cards.ts"
import { missingHeartbeats } from "../node/node-not-ready.ts"

const nodeGone = defineCause("not/no-node", {
  text: "{{name}} is bound to Node {{node}}, which does not exist.",
})
export const kubeletSilent = defineCause("not/kubelet-silent", {
  text: "The status of {{name}} is stale: the kubelet on {{node}} is not reporting.",
})

const unreachableCard = cardText("nodeUnreachable", "Node unreachable")
const evictionDueCard = cardText("evictionDue", "Node unreachable, eviction at {{time}}")

/** Empty if the Pod's kubelet reports. */
export function lostNode(pod: Pod, ctx: DiagnosisContext): readonly Reason[] {
  const about = { name: pod.metadata.name, node: pod.spec.nodeName ?? "" }
  const onPath: Details = { gate: pod.status.phase === "Running" ? "ready" : "kubelet", word: words("silent") }
  if (!ctx.object(`nodes/${about.node}`))
    return [nodeGone(about, podKey(pod), { ...onPath, card: notFoundCard({ kind: "Node", name: about.node }) })]
  const reasons =
    pod.status.phase === "Succeeded" || pod.status.phase === "Failed" ? [] : missingHeartbeats(ctx, about.node)
  if (reasons.length === 0) return []
  return [
    kubeletSilent(about, podKey(pod), { ...onPath, since: reasons[0]?.since, reasons, card: lostNodeCard(pod, ctx) }),
  ]
}

/** A time of day cannot express a later deadline. */
const secondsPerDay = 86_400

/** With the time at which the Pod's NoExecute toleration runs out. Undefined until the control plane has noticed. */
export function lostNodeCard({ metadata, spec }: Pod, ctx: DiagnosisContext): Words | undefined {
  const node = ctx.object(`nodes/${spec.nodeName}`) as Node | undefined
  if (textAt(conditionOf(node, "Ready"), "status") !== "Unknown") return undefined
  const deadlines = (node?.spec?.taints ?? []).flatMap((taint) => {
    const tolerated = spec.tolerations?.find((each) => tolerates(each, taint))?.tolerationSeconds ?? Infinity
    const addedAt = sinceOf(ctx, taint.timeAdded ?? "")
    if (taint.effect !== "NoExecute" || addedAt === undefined || tolerated >= secondsPerDay) return []
    return Math.max(addedAt, sinceOf(ctx, metadata.creationTimestamp ?? "") ?? 0) + seconds(tolerated)
  })
  if (metadata.deletionTimestamp || deadlines.length === 0) return unreachableCard({})
  return evictionDueCard({ time: clockAt(ctx, Math.min(...deadlines) as Micros) })
}
