// In-place resize, first half: the kubelet accepts new sizes if they fit on the node. Upstream: pkg/kubelet/allocation.
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { amountsOf } from "../../../core/api/rules/pod-requests.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { equalJson, type Json } from "../../../core/base/json.ts"
import { involving } from "../../client/event-correlation.ts"
import type { Context } from "../../../core/sim/types.ts"
import { recordEvent, type KubeletState } from "../kubelet-state.ts"
import { everyContainer } from "../kuberuntime/restart-policy.ts"
import { shortageFor } from "../lifecycle/pod-admission.ts"
import { putWorker, type Worker } from "../pod-workers/state.ts"
import { isTerminalPhase } from "../status/pod-status.ts"

const sizesOf = ({ spec }: Pod): Json => [
  spec.resources ?? {},
  ...everyContainer(spec).map(({ resources }) => resources ?? {}),
]

function withSizes(pod: Pod, sizeOf: (name: string) => Container["resources"]): Pod {
  const sized = (container: Container): Container => {
    const resources = sizeOf(container.name)
    return resources ? { ...container, resources } : container
  }
  const { containers, initContainers } = pod.spec
  const inits = initContainers ? { initContainers: initContainers.map(sized) } : {}
  return { ...pod, spec: { ...pod.spec, containers: containers.map(sized), ...inits } }
}

/** The sizes that an earlier run of the kubelet had accepted, which differ from the spec while a resize is deferred. */
export function lastAllocation(pod: Pod): Pod {
  const { conditions = [], initContainerStatuses = [], containerStatuses = [] } = pod.status
  if (!conditions.some(({ type }) => type === "PodResizePending")) return pod
  const statuses = [...initContainerStatuses, ...containerStatuses]
  return withSizes(pod, (name) => statuses.find((each) => each.name === name)?.resources)
}

/**
 * The Pods that hold resources on the node. A Pod releases them as soon as it is reported as finished or its object is
 * deleted.
 */
export const admittedPods = ({ pods }: KubeletState): readonly Pod[] =>
  pods.workers
    .values()
    .filter(
      ({ deleted, stage, uid, pod }) =>
        !deleted &&
        (stage === "sync" || stage === "ending") &&
        !isTerminalPhase((pods.statuses.get(uid)?.status ?? pod.status).phase),
    )
    .map(({ pod }) => pod)

/** Gives a worker the latest version of its Pod. If its new sizes do not fit, it keeps the old ones for now. */
export function allocate(state: KubeletState, context: Context, worker: Worker, desired: Pod): Worker {
  const { pods, nodes } = state
  const isResize = !equalJson(sizesOf(desired), sizesOf(worker.pod))
  if (!isResize || worker.stage !== "sync") return putWorker(pods, worker, { pod: desired, deferred: undefined })
  const node = nodes.cache.get(context.hostName) as Node | undefined
  const others = admittedPods(state).filter(({ metadata }) => metadata.uid !== worker.uid)
  const shortage = node && shortageFor(desired, others, amountsOf(node.status?.allocatable))
  if (!shortage) {
    recordResizeEvent(state, context, desired, "ResizeStarted", "started")
    return putWorker(pods, worker, { pod: desired, deferred: undefined, resizing: Object.freeze({}) })
  }
  const { reason, message } = shortage
  if (worker.deferred?.pod.metadata.generation !== desired.metadata.generation)
    recordResizeEvent(state, context, desired, "ResizeDeferred", reason, message)
  const allocated = everyContainer(worker.pod.spec)
  const pod = withSizes(desired, (name) => allocated.find((each) => each.name === name)?.resources ?? {})
  return putWorker(pods, worker, deepFreeze({ pod, deferred: { pod: desired, message } }))
}

export function recordResizeEvent(
  state: KubeletState,
  context: Context,
  { metadata, spec }: Pod,
  reason: `Resize${string}`,
  words: string,
  error?: string,
): void {
  const sizes = (containers: readonly Container[] | undefined): unknown =>
    containers?.map(({ name, resources = {} }) => ({ name, resources }))
  const summary = {
    initContainers: sizes(spec.initContainers),
    containers: sizes(spec.containers),
    generation: metadata.generation ?? 0,
    error,
  }
  recordEvent(state, context, {
    involved: involving({ apiVersion: "v1", kind: "Pod" }, metadata),
    type: error === undefined ? "Normal" : "Warning",
    reason,
    message: `Pod resize ${words}: ${JSON.stringify(summary)}`,
  })
}
