import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { schedulingEffects, tolerates, untoleratedTaint } from "../../../core/api/rules/tolerations.ts"
import { defaultNormalizeScore, plugin, reject, type Plugin } from "../framework.ts"

const name = "TaintToleration"
const rejection = reject(name, "UnschedulableAndUnresolvable", "node(s) had untolerated taint(s)")

/**
 * Filters out nodes with untolerated NoSchedule or NoExecute taints, and lowers the score for untolerated
 * PreferNoSchedule taints. `comparing` enables the Gt and Lt operators (a feature gate that is off in 1.36). A rejected
 * Pod is requeued when its tolerations change, or when a node is added or changed so that the Pod tolerates its taints.
 */
export function taintToleration({ comparing = false }: { readonly comparing?: boolean } = {}): Plugin {
  const repels = (pod: Pod, node: Node | undefined): boolean =>
    untoleratedTaint(node?.spec?.taints ?? [], pod.spec.tolerations ?? [], schedulingEffects, comparing) !== undefined
  return plugin<undefined, readonly NonNullable<Pod["spec"]["tolerations"]>[number][]>({
    name,
    filter: (pod, { node }) => (repels(pod, node) ? rejection : undefined),
    preScore: ({ spec }) => ({
      state: (spec.tolerations ?? []).filter(({ effect }) => !effect || effect === "PreferNoSchedule"),
    }),
    score: (_pod, { node }, tolerations) =>
      (node?.spec?.taints ?? []).filter(
        (taint) =>
          taint.effect === "PreferNoSchedule" &&
          !tolerations.some((toleration) => tolerates(toleration, taint, comparing)),
      ).length,
    normalise: (scores) => defaultNormalizeScore(scores, true),
    wokenBy: [
      {
        on: "nodes",
        actions: ["add", "taints"],
        helps: (pod, before, after) => !repels(pod, after) && (before === undefined || repels(pod, before)),
      },
      {
        on: "pods",
        actions: ["tolerations"],
        helps: (pod, _before, after) => after?.metadata.uid === pod.metadata.uid,
      },
    ],
  }) as Plugin
}
