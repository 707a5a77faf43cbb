import type { IDeployment } from "kubernetes-models/apps/v1"
import type { Served } from "../../../../core/api/meta.ts"
import type { Fact } from "../../../protocol/diagram.ts"
import type { GraphKind } from "../contract.ts"
import { readyReplicas } from "../replicas.ts"
import { revisionOf } from "./replica-set.ts"

export const deployment: GraphKind<Served<IDeployment>> = {
  kind: "Deployment",
  plural: "deployments",
  role: "workload",
  describe(object, index) {
    const { spec, status } = object
    const hasOldPods = index.ownedBy(object).some((each) => revisionOf(each, index)?.stage === "old")
    const about = { updated: status?.updatedReplicas ?? 0, desired: spec?.replicas ?? 0 }
    const pods = status?.replicas ?? 0
    // The old Pods that remain are terminating, which never ends on a node that is off.
    const isComplete = [pods, about.updated, status?.availableReplicas].every((count) => count === about.desired)
    const isRolling = hasOldPods && !isComplete
    const gradual: Fact =
      pods > about.desired ? { say: "surging", about: { ...about, pods } } : { say: "rollingUpdate", about }
    const recreates = spec?.strategy?.type === "Recreate"
    const rollout: Fact = recreates ? { say: "recreating" } : gradual
    const strategy: Fact | undefined = recreates ? { say: "recreates" } : undefined
    return {
      ...readyReplicas(status?.readyReplicas, spec?.replicas),
      detail: spec?.paused ? { say: "paused" } : isRolling ? rollout : strategy,
    }
  },
}
