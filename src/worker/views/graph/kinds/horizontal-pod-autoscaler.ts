import type { IHorizontalPodAutoscaler } from "kubernetes-models/autoscaling/v2"
import type { Served } from "../../../../core/api/meta.ts"
import type { GraphKind } from "../contract.ts"
import { conditionMessage } from "../replicas.ts"

const lastClause = (message: string): string => message.replace(/^.*: /, "").replace(/ of Pod .*/, "")

export const horizontalPodAutoscaler: GraphKind<Served<IHorizontalPodAutoscaler>> = {
  kind: "HorizontalPodAutoscaler",
  plural: "horizontalpodautoscalers",
  role: "attachment",
  describe({ metadata, spec, status }) {
    if (!spec) return undefined
    const { kind, name } = spec.scaleTargetRef
    const target = spec.metrics?.[0]?.resource
    const current = status?.currentMetrics?.find((metric) => metric.resource?.name === target?.name)?.resource?.current
    const [used, desired] = [current?.averageUtilization, target?.target.averageUtilization]
    const inactive = conditionMessage(status?.conditions, "ScalingActive", "False")
    return {
      detail:
        target && used !== undefined && desired !== undefined
          ? { say: "utilization", about: { resource: target.name, used, desired } }
          : undefined,
      status: { say: "scales", about: { min: spec.minReplicas ?? 1, max: spec.maxReplicas } },
      problem: inactive?.includes("unable to compute")
        ? { say: "noMetrics", about: { cause: lastClause(inactive) } }
        : inactive,
      references: [{ key: `${kind.toLowerCase()}s/${metadata.namespace}/${name}`, type: "scales" }],
    }
  },
}
