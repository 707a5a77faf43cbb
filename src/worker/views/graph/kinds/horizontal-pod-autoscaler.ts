import type { IHorizontalPodAutoscaler } from "kubernetes-models/autoscaling/v2"
import { standInsOf } from "../../../../core/api/images/assumptions.ts"
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, Served } from "../../../../core/api/meta.ts"
import type { Fact, Load } from "../../../protocol/diagram.ts"
import type { GraphKind } from "../contract.ts"
import type { ObjectIndex } from "../object-index.ts"
import { conditionMessage } from "../replicas.ts"

/** Of its utilization metrics, the one that asks for the most replicas, because that one decides. */
function loadOf({ spec, status }: Served<IHorizontalPodAutoscaler>): Load | undefined {
  const loads = (spec?.metrics ?? []).flatMap(({ resource: metric }): Load | [] => {
    const [resource, target] = [metric?.name, metric?.target.averageUtilization]
    if (target === undefined || (resource !== "cpu" && resource !== "memory")) return []
    const current = status?.currentMetrics?.find((each) => each.resource?.name === resource)?.resource?.current
    return { resource, percent: current?.averageUtilization, target }
  })
  const ratioOf = ({ percent = 0, target = 1 }: Load): number => percent / target
  return loads.toSorted((a, b) => ratioOf(b) - ratioOf(a))[0]
}

/** Why it has not chosen the number of replicas that the load asks for. */
function restraintOf({ spec, status }: Served<IHorizontalPodAutoscaler>): Fact | undefined {
  const reasons = (status?.conditions ?? []).flatMap((each) => (each.status === "True" ? each.reason : []))
  const canShrink = (status?.desiredReplicas ?? 0) > (spec?.minReplicas ?? 1)
  if (canShrink && reasons.includes("ScaleDownStabilized")) return { say: "holdsScaleDown" }
  return reasons.includes("TooManyReplicas") ? { say: "atMaximum" } : undefined
}

/** A Deployment owns its Pods through ReplicaSets. */
function runsStandIn(workload: ApiObject, index: ObjectIndex): boolean {
  const owned = index.ownedBy(workload).flatMap((each) => [each, ...index.ownedBy(each)])
  return owned.some((each) => each.kind === "Pod" && standInsOf(each as Pod).length > 0)
}

export const horizontalPodAutoscaler: GraphKind<Served<IHorizontalPodAutoscaler>> = {
  kind: "HorizontalPodAutoscaler",
  plural: "horizontalpodautoscalers",
  role: "attachment",
  describe(autoscaler, index) {
    const { metadata, spec, status } = autoscaler
    if (!spec) return undefined
    const { kind, name } = spec.scaleTargetRef
    const key = `${kind.toLowerCase()}s/${metadata.namespace}/${name}`
    const target = index.all.get(key)
    const caveat: Fact | undefined = target && runsStandIn(target, index) ? { say: "inventedUsage" } : undefined
    const inactive = conditionMessage(status?.conditions, "ScalingActive", "False")
    return {
      load: loadOf(autoscaler),
      status: { say: "scales", about: { min: spec.minReplicas ?? 1, max: spec.maxReplicas } },
      detail: inactive ? undefined : (caveat ?? restraintOf(autoscaler)),
      references: [{ key, type: "scales" }],
    }
  },
}
