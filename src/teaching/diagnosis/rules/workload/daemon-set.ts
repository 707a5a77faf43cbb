import type { DaemonSet } from "../../../../core/api/kinds/apps/daemon-set.ts"
import type { Node } from "../../../../core/api/kinds/core/node.ts"
import { schedulingEffects, untoleratedTaint } from "../../../../core/api/rules/tolerations.ts"
import { textAt, valueAt } from "../../../../core/base/json-path.ts"
import { eligibilityOf, tolerationsOf } from "../../../../kubernetes/controllers/daemonset/placement.ts"
import { defineCause, type Reason } from "../../cause.ts"
import type { Evidence } from "../../evidence.ts"
import { bounded, controlledBy, isDeleting, type Rule } from "../../rule.ts"
import { isActive, specEvidence, tooFewPods, unready, whyNotCreated } from "./missing-pods.ts"

const leftOut = defineCause("not/not-eligible", {
  text: {
    default: "{{name}} runs no Pod on {{node}}: it does not tolerate {{taints}}.",
    selector: "{{name}} runs no Pod on {{node}}: its Pod template does not select that node.",
  },
  isInconclusive: true,
})

/**
 * A DaemonSet's missing and unready Pods. Even if it has none of those, it lists the nodes that run no Pod because the
 * Pod template does not select them or does not tolerate their taints.
 */
export const daemonSetPods: Rule = {
  kinds: ["DaemonSet"],
  reasons(subject, ctx) {
    if (isDeleting(subject)) return []
    const { object, key, name } = subject
    const pods = controlledBy(ctx, "pods", subject).filter(isActive)
    const nodes = ctx.list("nodes") as readonly Node[]
    const eligible = nodes.filter((node) => eligibilityOf(node, object as DaemonSet).shouldRun)
    const missing = eligible.length - pods.length
    const left = nodes.filter(
      (node) => !eligible.includes(node) && !pods.some((pod) => textAt(pod, "spec", "nodeName") === node.metadata.name),
    )
    return [
      ...(missing > 0
        ? [
            tooFewPods({ name, wanted: eligible.length, count: missing, present: pods.length }, key, {
              reasons: whyNotCreated(subject, ctx),
            }),
          ]
        : []),
      ...unready(pods, ctx),
      ...bounded(left, (node) => [notEligible(name, object as DaemonSet, node)]),
    ]
  },
}

/** A taint is to blame only on a node that the template selects, and only if the Pod does not tolerate it. */
function notEligible(name: string, set: DaemonSet, node: Node): Reason {
  const isSelected = eligibilityOf({ ...node, spec: { ...node.spec, taints: [] } }, set).shouldRun
  const tolerations = tolerationsOf(set.spec?.template.spec)
  const taints = (node.spec?.taints ?? [])
    .filter((taint) => untoleratedTaint([taint], tolerations, schedulingEffects))
    .map(({ key, effect }) => `${key}:${effect}`)
  const about = { name, node: node.metadata.name, taints: taints.join(", "), context: isSelected ? "" : "selector" }
  const path = ["nodeSelector", "affinity"].find((field) => valueAt(set, ["spec", "template", "spec", field]))
  const evidence = (): Evidence | undefined => (path ? specEvidence(set, `template.spec.${path}`) : undefined)
  return leftOut(about, `nodes/${node.metadata.name}`, { evidence })
}
