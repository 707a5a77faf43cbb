import { isReady, type ContainerStatus, type Pod } from "../../core/api/kinds/core/pod/types.ts"

/** An object's status at a glance. */
export type Look = "ready" | "starting" | "notReady" | "failed" | "unknown" | "terminating" | "completed"

export function podLook(pod: Pod, nodeUnknown: boolean): Look {
  const { metadata, status } = pod
  if (metadata.deletionTimestamp) return "terminating"
  if (status.phase === "Succeeded") return "completed"
  if (status.phase === "Failed") return "failed"
  if (status.phase === "Unknown" || nodeUnknown) return "unknown"
  if ([...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])].some(isFailing)) return "failed"
  if (isReady(pod)) return "ready"
  return status.phase === "Running" ? "notReady" : "starting"
}

/** The waiting reasons of a normal startup. */
const normalWaitingReasons: readonly string[] = ["ContainerCreating", "PodInitializing"]

/**
 * Whether a container exited with an error, or is waiting because of one, such as CrashLoopBackOff, ErrImagePull or
 * CreateContainerConfigError.
 */
function isFailing({ state }: ContainerStatus): boolean {
  const { waiting, terminated } = state ?? {}
  if (terminated) return terminated.exitCode !== 0
  return waiting?.reason !== undefined && !normalWaitingReasons.includes(waiting.reason)
}
