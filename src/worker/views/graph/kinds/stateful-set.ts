import type { IStatefulSet } from "kubernetes-models/apps/v1"
import type { Served } from "../../../../core/api/meta.ts"
import type { GraphKind } from "../contract.ts"
import { readyReplicas } from "../replicas.ts"

export const statefulSet: GraphKind<Served<IStatefulSet>> = {
  kind: "StatefulSet",
  plural: "statefulsets",
  role: "workload",
  describe({ spec, status }) {
    const about = { updated: status?.updatedReplicas ?? 0, desired: spec?.replicas ?? 0 }
    const isOutdated = status?.currentRevision !== status?.updateRevision && about.updated < about.desired
    const { type, rollingUpdate } = spec?.updateStrategy ?? {}
    const isHeld = type === "OnDelete" || about.updated >= about.desired - (rollingUpdate?.partition ?? 0)
    return {
      ...readyReplicas(status?.readyReplicas, about.desired),
      detail: isOutdated ? { say: isHeld ? "updateHeld" : "rollingUpdate", about } : undefined,
    }
  },
}
