import type { IDaemonSet } from "kubernetes-models/apps/v1"
import type { Served } from "../../../../core/api/meta.ts"
import type { GraphKind } from "../contract.ts"
import { readyReplicas } from "../replicas.ts"

export const daemonSet: GraphKind<Served<IDaemonSet>> = {
  kind: "DaemonSet",
  plural: "daemonsets",
  role: "workload",
  describe({ spec, status }) {
    const about = { updated: status?.updatedNumberScheduled ?? 0, desired: status?.desiredNumberScheduled ?? 0 }
    const isOutdated = about.updated < (status?.currentNumberScheduled ?? 0)
    const isHeld = spec?.updateStrategy?.type === "OnDelete"
    return {
      ...readyReplicas(status?.numberReady, about.desired),
      detail: isOutdated ? { say: isHeld ? "updateHeld" : "rollingUpdate", about } : undefined,
    }
  },
}
