import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { tolerates } from "../../../core/api/rules/tolerations.ts"
import { plugin, reject } from "../framework.ts"

const name = "NodeUnschedulable"
const rejection = reject(name, "UnschedulableAndUnresolvable", "node(s) were unschedulable")

/**
 * Filters out cordoned nodes, unless the Pod tolerates the `node.kubernetes.io/unschedulable` taint. A rejected Pod is
 * requeued when a schedulable node is added, a node is uncordoned, or the Pod gains the toleration.
 */
export const nodeUnschedulable = plugin({
  name,
  filter: (pod, { node }) => (node?.spec?.unschedulable && !toleratesCordon(pod) ? rejection : undefined),
  wokenBy: [
    {
      on: "nodes",
      actions: ["add", "taints"],
      helps: (_pod, before, after) => !isCordoned(after) && (before === undefined || isCordoned(before)),
    },
    {
      on: "pods",
      actions: ["tolerations"],
      helps: (pod, _before, after) => after?.metadata.uid === pod.metadata.uid && toleratesCordon(after as Pod),
    },
  ],
})

const isCordoned = (node: Node | undefined): boolean => node?.spec?.unschedulable ?? false

const toleratesCordon = ({ spec }: Pod): boolean =>
  (spec.tolerations ?? []).some((toleration) =>
    tolerates(toleration, { key: "node.kubernetes.io/unschedulable", effect: "NoSchedule" }),
  )
