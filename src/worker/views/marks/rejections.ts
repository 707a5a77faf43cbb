// Why each node cannot take the Pods that are waiting, from the scheduler's last decision about each of them.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { groupBy } from "../../../core/base/group.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { decisionsIn } from "../../../teaching/diagnosis/facts/snapshot.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import type { NodeRejection, RejectionReason } from "../../protocol/marks.ts"

/** The first pattern that matches the scheduler's message names the reason. */
const patterns: readonly (readonly [RegExp, RejectionReason["say"]])[] = [
  [/^Insufficient cpu$/, "cpu"],
  [/^Insufficient memory$/, "memory"],
  [/^Too many pods/, "pods"],
  [/untolerated taint/, "taint"],
  [/were unschedulable/, "cordoned"],
  [/PersistentVolume's node affinity|volume zone/, "volumeElsewhere"],
  [/node affinity/, "labels"],
  [/anti-affinity/, "antiAffinity"],
  [/pod affinity/, "affinity"],
  [/missing required label/, "topologyLabel"],
  [/topology spread/, "spread"],
  [/free ports/, "port"],
  [/available persistent volumes/, "noVolume"],
  [/max volume count/, "volumeCount"],
  [/ReadWriteOncePod/, "claimInUse"],
]

function reasonOf(message: string): RejectionReason {
  const say = patterns.find(([pattern]) => pattern.test(message))?.[1]
  return say ? { say } : { say: "other", text: message.replace(/^node\(s\) /, "") }
}

export interface WaitingPod {
  readonly card: GraphObject
  readonly pod: Pod
}

/** By node name. A reason that rules out the Pod before any node is tried, such as an unbound claim, is not a node's. */
export function rejectionsByNode(
  kernel: Kernel,
  waiting: readonly WaitingPod[],
): ReadonlyMap<string, readonly NodeRejection[]> {
  const decisions = waiting.length > 0 ? decisionsIn(kernel) : undefined
  const rejected = waiting.flatMap(({ card, pod }) => {
    const decision = decisions?.byPod.get(pod.metadata.uid ?? "")
    const rejections = decision?.node === "" ? Object.entries(decision.rejections) : []
    return rejections.map(([node, { reasons }]) => ({ node, card, reasons }))
  })
  const byNode = new Map<string, readonly NodeRejection[]>()
  for (const [node, own] of groupBy(rejected, (each) => each.node)) {
    const alike = [...groupBy(own, ({ reasons }) => reasons.join()).values()]
    byNode.set(
      node,
      alike.map((group) => ({
        workloads: [...new Set(group.map(({ card: { workload } }) => workload.slice(workload.lastIndexOf("/") + 1)))],
        reasons: (group[0]?.reasons ?? []).map(reasonOf),
      })),
    )
  }
  return byNode
}
