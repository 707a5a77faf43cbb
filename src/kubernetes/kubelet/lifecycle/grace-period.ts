import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Kill } from "../kuberuntime/pod-plan.ts"

/**
 * A container's grace period in seconds. The Pod's `deletionGracePeriodSeconds` takes precedence, then the
 * `terminationGracePeriodSeconds` of the probe that failed, then that of the Pod.
 */
export function killGraceSeconds(
  { metadata, spec }: Pod,
  { container, reason }: Pick<Kill, "container" | "reason">,
): number {
  const deletion = metadata?.deletionGracePeriodSeconds
  if (deletion !== undefined) return deletion
  const probe =
    reason === "StartupProbe"
      ? container.startupProbe
      : reason === "LivenessProbe"
        ? container.livenessProbe
        : undefined
  if (spec.terminationGracePeriodSeconds === undefined) return minimumSeconds
  return probe?.terminationGracePeriodSeconds ?? spec.terminationGracePeriodSeconds
}

/** The grace period if the Pod sets none. */
const minimumSeconds = 2

/** A terminating Pod's grace period. It is at least one second, so that its processes receive the stop signal. */
export function podGraceSeconds({ metadata, spec }: Pod, override?: number): number {
  const seconds = override ?? metadata?.deletionGracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? 0
  return Math.max(1, seconds)
}
