import type { IHorizontalPodAutoscaler } from "kubernetes-models/autoscaling/v2"
import type { Served } from "../../../../core/api/meta.ts"
import type { GraphKind } from "../contract.ts"
import { conditionMessage } from "../replicas.ts"

export const horizontalPodAutoscaler: GraphKind<Served<IHorizontalPodAutoscaler>> = {
  kind: "HorizontalPodAutoscaler",
  plural: "horizontalpodautoscalers",
  role: "attachment",
  describe({ metadata, spec, status }) {
    if (!spec) return undefined
    const { kind, name } = spec.scaleTargetRef
    return {
      status: { say: "scales", about: { min: spec.minReplicas ?? 1, max: spec.maxReplicas } },
      problem: conditionMessage(status?.conditions, "ScalingActive", "False"),
      references: [{ key: `${kind.toLowerCase()}s/${metadata.namespace}/${name}`, type: "scales" }],
    }
  },
}
