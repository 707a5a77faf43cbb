// In-place resize, second half: accepted sizes are applied to running containers. Upstream: doPodResizeAction.
import { refusal } from "../../../core/base/result.ts"
import { wholeValue } from "../../../core/base/quantity.ts"
import { cgroupOf } from "../../../machine/containers/resources/cgroups.ts"
import { memoryOf } from "../../../machine/containers/resources/memory.ts"
import { podIn } from "../../../machine/containers/runtime/records.ts"
import type { Context } from "../../../core/sim/types.ts"
import type { KubeletState } from "../kubelet-state.ts"
import { appliedResources } from "../kuberuntime/container-resources.ts"
import { pendingResizes } from "../kuberuntime/resize-actions.ts"
import { callRuntime } from "../kuberuntime/runtime-client.ts"
import { putWorker, type Worker } from "../pod-workers/state.ts"
import { recordResizeEvent } from "./allocation.ts"

/** Asks the runtime to resize the containers that need no restart. The flow resumes with a Result. */
export function actuateResize(
  state: KubeletState,
  context: Context,
  flow: number,
  worker: Worker,
): { readonly now: unknown } | "later" {
  const { uid, pod } = worker
  const nodeMemory = wholeValue(state.config.size.memory)
  const updates = pendingResizes(pod, podIn(context.disk, uid))
    .filter(({ restart }) => !restart)
    .map(({ id, container }) => ({ id, name: container.name, resources: appliedResources(pod, container, nodeMemory) }))
  const tooLow = updates.flatMap(({ id, name, resources }) => {
    const group = cgroupOf(context.disk, id)
    const [limit = Infinity, usage] = [resources.cgroup.memoryLimitBytes, group ? memoryOf(group, context.now) : 0]
    return usage >= limit
      ? [`attempting to set container "${name}" memory limit (${limit}) below current usage (${usage})`]
      : []
  })
  if (tooLow.length === 0)
    return callRuntime(state, context, flow, { type: "cri/UpdateContainerResources", uid, updates })
  const error = `cannot decrease memory limits: ${tooLow.length === 1 ? tooLow.join() : `[${tooLow.join(", ")}]`}`
  if (!worker.resizing?.error) recordResizeEvent(state, context, pod, "ResizeError", "error", error)
  putWorker(state.pods, worker, { resizing: Object.freeze({ error }) })
  return { now: refusal(error) }
}

/** Ends a resize once every running container has its new size. */
export function completeResize(state: KubeletState, context: Context, worker: Worker): Worker {
  if (!worker.resizing || pendingResizes(worker.pod, podIn(context.disk, worker.uid)).length > 0) return worker
  recordResizeEvent(state, context, worker.pod, "ResizeCompleted", "completed")
  return putWorker(state.pods, worker, { resizing: undefined })
}
