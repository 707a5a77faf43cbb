import type { IHorizontalPodAutoscaler } from "kubernetes-models/autoscaling/v2"
import { forbidden, invalid, notNegative, oneOf, positive, required, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { amountNotNegative } from "../../rules/resources.ts"
import { autoscalerColumns } from "./columns.ts"
import { metricErrors, referenceErrors } from "./metric-validation.ts"

type Autoscaler = Served<IHorizontalPodAutoscaler>
type Spec = NonNullable<Autoscaler["spec"]>
type Scaling = NonNullable<NonNullable<Spec["behavior"]>["scaleUp"]>

export const horizontalPodAutoscaler = defineKind<Autoscaler>({
  kind: "HorizontalPodAutoscaler",
  group: "autoscaling",
  version: "v2",
  plural: "horizontalpodautoscalers",
  shortNames: ["hpa"],
  categories: ["all"],
  subresources: ["status"],
  columns: autoscalerColumns,
  defaults({ spec }) {
    if (!spec) return
    spec.minReplicas ??= 1
    if (!spec.metrics?.length)
      spec.metrics = [
        { type: "Resource", resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 80 } } },
      ]
    if (!spec.behavior) return
    const everything = { type: "Percent", value: 100, periodSeconds: 15 }
    spec.behavior.scaleUp = {
      stabilizationWindowSeconds: 0,
      selectPolicy: "Max",
      policies: [{ type: "Pods", value: 4, periodSeconds: 15 }, everything],
      ...spec.behavior.scaleUp,
    }
    spec.behavior.scaleDown = { selectPolicy: "Max", policies: [everything], ...spec.behavior.scaleDown }
  },
  validate({ spec, status }, old, { subresource }) {
    if (subresource === "status")
      return [
        ...notNegative("status.currentReplicas", status?.currentReplicas),
        ...notNegative("status.desiredReplicas", status?.desiredReplicas),
      ]
    return spec ? specErrors(spec, old?.spec) : []
  },
})

/** Validates a HorizontalPodAutoscaler's spec. Upstream: validateHorizontalPodAutoscalerSpec. */
function specErrors(
  {
    minReplicas = 1,
    maxReplicas = 0,
    scaleTargetRef: target = { kind: "", name: "" },
    metrics = [],
    behavior,
  }: Partial<Spec>,
  old: Partial<Spec> | undefined,
): FieldError[] {
  // Scaling to zero is behind a feature gate that is off in 1.36, but an object that already has minReplicas 0 may keep
  // it.
  const least = old?.minReplicas === 0 ? 0 : 1
  const isUnchanged = old?.scaleTargetRef?.apiVersion === target.apiVersion && old?.scaleTargetRef?.kind === target.kind
  const group = isUnchanged ? "any" : target.kind === "ReplicationController" ? "may be empty" : "needed"
  const scalesToZero = metrics.some(({ type }) => type === "Object" || type === "External")
  return [
    ...(minReplicas < least
      ? [invalid("spec.minReplicas", minReplicas, `must be greater than or equal to ${least}`)]
      : []),
    ...(maxReplicas === 0 ? [required("spec.maxReplicas", "must be set and greater than 0")] : []),
    ...(maxReplicas < 0 ? [invalid("spec.maxReplicas", maxReplicas, "must be greater than or equal to 1")] : []),
    ...(maxReplicas < minReplicas
      ? [invalid("spec.maxReplicas", maxReplicas, "must be greater than or equal to `minReplicas`")]
      : []),
    ...referenceErrors(target, "spec.scaleTargetRef", group),
    ...metrics.flatMap((metric, i) => metricErrors(metric, `spec.metrics[${i}]`)),
    ...(minReplicas === 0 && !scalesToZero
      ? [
          forbidden(
            "spec.metrics",
            "must specify at least one Object or External metric to support scaling to zero replicas",
          ),
        ]
      : []),
    ...(["scaleUp", "scaleDown"] as const).flatMap((direction) =>
      behavior?.[direction] ? scalingErrors(behavior[direction], `spec.behavior.${direction}`) : [],
    ),
  ]
}

const windowSecondsMax = 3_600
const periodSecondsMax = 1_800

/** Validates `behavior.scaleUp` or `behavior.scaleDown`. Upstream: validateScalingRules. */
function scalingErrors(
  { stabilizationWindowSeconds: window, selectPolicy, policies = [], tolerance }: Scaling,
  at: string,
): FieldError[] {
  const field = `${at}.stabilizationWindowSeconds`
  return [
    ...((window ?? 0) < 0 ? [invalid(field, window, "must be greater than or equal to zero")] : []),
    ...((window ?? 0) > windowSecondsMax
      ? [invalid(field, window, `must be less than or equal to ${windowSecondsMax}`)]
      : []),
    ...(selectPolicy === undefined ? [] : oneOf(`${at}.selectPolicy`, selectPolicy, ["Disabled", "Max", "Min"])),
    ...(policies.length ? [] : [required(`${at}.policies`, "must specify at least one Policy")]),
    ...policies.flatMap(({ type, value, periodSeconds }, i) => [
      ...oneOf(`${at}.policies[${i}].type`, type, ["Percent", "Pods"]),
      ...positive(`${at}.policies[${i}].value`, value),
      ...positive(`${at}.policies[${i}].periodSeconds`, periodSeconds),
      ...(periodSeconds > periodSecondsMax
        ? [
            invalid(
              `${at}.policies[${i}].periodSeconds`,
              periodSeconds,
              `must be less than or equal to ${periodSecondsMax}`,
            ),
          ]
        : []),
    ]),
    ...(tolerance === undefined ? [] : amountNotNegative(tolerance, `${at}.tolerance`)),
  ]
}
