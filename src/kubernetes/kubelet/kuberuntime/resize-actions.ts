import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { latest, type RuntimePod } from "../../../machine/containers/runtime/records.ts"
import type { PodActions } from "./pod-plan.ts"
import { everyContainer } from "./restart-policy.ts"

export interface PendingResize {
  readonly id: string
  readonly container: Container
  /** Whether the resizePolicy of a changed resource is RestartContainer. */
  readonly restart: boolean
}

/** The running containers whose sizes are not the allocated ones. Upstream: computePodResizeAction. */
export const pendingResizes = ({ spec }: Pod, runtime: RuntimePod): readonly PendingResize[] =>
  everyContainer(spec).flatMap((container) => {
    const { id = "", state, resources: applied, podLimits } = latest(runtime, container.name) ?? {}
    if (state !== "running" || !applied) return []
    const { requests, limits } = container.resources ?? {}
    const changed = ["cpu", "memory"].filter(
      (name) =>
        requests?.[name] !== applied.requests?.[name] ||
        (limits?.[name] ?? spec.resources?.limits?.[name]) !== (applied.limits?.[name] ?? podLimits?.[name]),
    )
    const restart = (container.resizePolicy ?? []).some(
      ({ resourceName, restartPolicy }) => restartPolicy === "RestartContainer" && changed.includes(resourceName),
    )
    return changed.length > 0 ? [{ id, container, restart }] : []
  })

export function addResizeActions(pod: Pod, runtime: RuntimePod, actions: PodActions): void {
  for (const { id, container, restart } of pendingResizes(pod, runtime)) {
    if (actions.toKill.some((kill) => kill.id === id)) continue
    if (!restart) {
      actions.resize = true
      continue
    }
    actions.toKill.push({ id, container, message: `Container ${container.name} resize requires restart`, reason: "" })
    const index = pod.spec.containers.indexOf(container)
    if (index >= 0) actions.toStart.push(index)
    else actions.initToStart.push(pod.spec.initContainers?.indexOf(container) ?? 0)
  }
}
