import { conditionOf, numberAt, textAt } from "../../../../core/base/json-path.ts"
import { isDeleting, reason, sinceOf, type Diagnosis } from "../../rule.ts"

/** A HorizontalPodAutoscaler whose conditions show that it cannot scale, or that it is holding back a change. */
export const autoscaler: Diagnosis = {
  kinds: ["HorizontalPodAutoscaler"],
  reasons(subject, ctx) {
    const { object, key, name } = subject
    if (isDeleting(subject)) return []
    const stuck = ["AbleToScale", "ScalingActive"]
      .map((type) => conditionOf(object, type))
      .find((condition) => textAt(condition, "status") === "False")
    if (stuck)
      return [
        reason("not/autoscaler-stuck", { name, message: textAt(stuck, "message") }, key, {
          since: sinceOf(ctx, textAt(stuck, "lastTransitionTime")),
        }),
      ]
    if (textAt(conditionOf(object, "AbleToScale"), "reason") === "ScaleDownStabilized")
      return [reason("not/autoscaler-patient", { name }, key)]
    return textAt(conditionOf(object, "ScalingLimited"), "reason") === "TooManyReplicas"
      ? [reason("not/autoscaler-limit", { name, max: numberAt(object, "spec", "maxReplicas") }, key)]
      : []
  },
}
