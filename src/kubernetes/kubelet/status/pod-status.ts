import type { Micros } from "../../../core/base/time.ts"
import type { ContainerStatus, Pod, PodStatus } from "../../../core/api/kinds/core/pod/types.ts"
import { deadlineExceededStatus } from "../lifecycle/active-deadline.ts"
import { containerStatuses, ephemeralStatuses, type ProbeView, type StartFailure } from "./container-statuses.ts"
import { containersReady, initialized, podReady, readyToStart, type ConditionState } from "./pod-conditions.ts"
import { podPhase, type Phase } from "./pod-phase.ts"
import { podResources } from "../kuberuntime/pod-resources.ts"
import { isHostNetwork } from "../kuberuntime/restart-policy.ts"
import { latest, type RuntimePod } from "../../../machine/containers/runtime/records.ts"
import { isStatic } from "../static-pods/annotations.ts"
import type { Worker } from "../pod-workers/state.ts"

type Condition = NonNullable<PodStatus["conditions"]>[number]

export interface PodStatusInput {
  readonly pod: Pod
  readonly runtime: RuntimePod
  /** The status that the kubelet last generated, or the API server's if there is none. */
  readonly before: PodStatus
  /** Whether none of the Pod's containers will be started again. */
  readonly isTerminal: boolean
  /** Whether the Pod has exceeded activeDeadlineSeconds. */
  readonly isOverdue: boolean
  readonly worker?: Pick<Worker, "eviction" | "deferred" | "resizing">
  readonly hostAddress: string
  readonly now: Micros
  readonly timeOf: (at: Micros) => string
  readonly failureOf: (container: string) => StartFailure | undefined
  readonly probes: ProbeView
}

/** The conditions that the kubelet owns, in the order that it writes them. It leaves all others unchanged. */
const ownConditions: readonly string[] = [
  "PodReadyToStartContainers",
  "Initialized",
  "Ready",
  "ContainersReady",
  "PodScheduled",
  "PodResizePending",
  "PodResizeInProgress",
]

export const isOwnCondition = (type: string): boolean => ownConditions.includes(type)

export const isTerminalPhase = (phase: string | undefined): boolean => phase === "Succeeded" || phase === "Failed"

/** Generates a Pod's status. Pure. Upstream: generateAPIPodStatus. */
export function podStatus(input: PodStatusInput): PodStatus {
  const { pod, runtime, before, isTerminal, isOverdue, hostAddress } = input
  const { spec, metadata, status: apiStatus } = pod
  const inits = containerStatuses(input, spec.initContainers ?? [], before.initContainerStatuses ?? [], true)
  const regular = containerStatuses(input, spec.containers, before.containerStatuses ?? [])
  const ephemeral = ephemeralStatuses(input, before.ephemeralContainerStatuses ?? [])
  const statuses = [...inits, ...regular]
  const hasInitialized = spec.containers.some(({ name }) => latest(runtime, name)?.state !== undefined)
  const next = podPhase({ spec, statuses, isTerminal, hasInitialized, isStatic: isStatic(pod) })
  const eviction = input.worker?.eviction
  const evicted = eviction && { reason: "Evicted", message: eviction.message }
  const failure = evicted ?? (isOverdue && !isTerminalPhase(apiStatus.phase) ? deadlineExceededStatus : undefined)
  const phase = failure ? "Failed" : lastingPhase(next, before, apiStatus)
  const podIp = runtime.sandboxes[0]?.ip || (isHostNetwork(pod) ? hostAddress : "")
  return {
    observedGeneration: metadata?.generation ?? 0,
    phase,
    conditions: conditions(input, statuses, phase),
    ...(failure ?? carriedReason(phase, before, apiStatus)),
    ...(apiStatus.nominatedNodeName === undefined ? {} : { nominatedNodeName: apiStatus.nominatedNodeName }),
    hostIP: hostAddress,
    hostIPs: [{ ip: hostAddress }],
    ...(podIp === "" ? {} : { podIP: podIp, podIPs: [{ ip: podIp }] }),
    startTime: before.startTime ?? input.timeOf(input.now),
    ...(inits.length > 0 ? { initContainerStatuses: inits } : {}),
    containerStatuses: regular,
    ...(ephemeral.length > 0 ? { ephemeralContainerStatuses: ephemeral } : {}),
    ...(apiStatus.qosClass === undefined ? {} : { qosClass: apiStatus.qosClass }),
    ...podResources(pod),
  }
}

/**
 * The phase to report, given the newly computed one (`next`). A Pod that has reached a terminal phase never returns to
 * Pending or Running, and a terminal phase in the API server is final.
 */
function lastingPhase(next: Phase, before: PodStatus, apiStatus: PodStatus): Phase {
  const ended = [apiStatus.phase, before.phase].find(isTerminalPhase) as Phase | undefined
  return isTerminalPhase(apiStatus.phase) || !isTerminalPhase(next) ? (ended ?? next) : next
}

/** Keeps the previous reason and message only while the phase is unchanged. */
function carriedReason(phase: Phase, before: PodStatus, apiStatus: PodStatus): Pick<PodStatus, "reason" | "message"> {
  if (phase !== before.phase) return {}
  const reason = before.reason ?? apiStatus.reason
  const message = before.message ?? apiStatus.message
  return { ...(reason === undefined ? {} : { reason }), ...(message === undefined ? {} : { message }) }
}

function conditions(input: PodStatusInput, statuses: readonly ContainerStatus[], phase: Phase): Condition[] {
  const { pod, runtime, before, now, timeOf } = input
  const others = (pod.status.conditions ?? []).filter(({ type }) => !isOwnCondition(type))
  const states: ConditionState[] = [
    ...resourceConditions(input.worker ?? {}),
    readyToStart(pod, runtime),
    initialized(pod, statuses, phase),
    podReady(pod, others as readonly ConditionState[], statuses, phase),
    containersReady(pod, statuses, phase),
    { type: "PodScheduled", status: "True" },
  ]
  const observedGeneration = pod.metadata.generation ?? 0
  const known = (type: string): Condition | undefined =>
    [...(before.conditions ?? []), ...(pod.status.conditions ?? [])].find((each) => each.type === type)
  const timed = states.map((condition): Condition => {
    const previous = known(condition.type)
    const since = previous?.status === condition.status ? previous.lastTransitionTime : undefined
    return { ...condition, observedGeneration, lastTransitionTime: since ?? timeOf(now) }
  })
  return [...others.filter(({ type }) => !timed.some((each) => each.type === type)), ...timed]
}

function resourceConditions({ eviction, deferred, resizing }: NonNullable<PodStatusInput["worker"]>): ConditionState[] {
  const condition = (type: string, details: Pick<ConditionState, "reason" | "message">): ConditionState[] => [
    { type, status: "True", ...details },
  ]
  const error = resizing?.error === undefined ? {} : { reason: "Error", message: resizing.error }
  return [
    ...(deferred ? condition("PodResizePending", { reason: "Deferred", message: deferred.message }) : []),
    ...(resizing ? condition("PodResizeInProgress", error) : []),
    ...(eviction?.isDisruption
      ? condition("DisruptionTarget", { reason: terminationByKubelet, message: eviction.message })
      : []),
  ]
}

/** The reason of the DisruptionTarget condition of a Pod that its kubelet has evicted. */
export const terminationByKubelet = "TerminationByKubelet"

/**
 * The status to write to the API server. A terminal phase is withheld while containers may still be running, but the
 * conditions already reflect it. Upstream: mergePodStatus.
 */
export function writtenStatus(generated: PodStatus, apiStatus: PodStatus, mayRun: boolean): PodStatus {
  const early = mayRun && isTerminalPhase(generated.phase) && !isTerminalPhase(apiStatus.phase)
  if (!early) return generated
  const { phase: _phase, reason: _reason, message: _message, ...rest } = generated
  const details = {
    ...(apiStatus.reason === undefined ? {} : { reason: apiStatus.reason }),
    ...(apiStatus.message === undefined ? {} : { message: apiStatus.message }),
  }
  return { ...rest, phase: apiStatus.phase ?? "Pending", ...details }
}

/**
 * The final status of a Pod with no running containers. Containers whose exit was not observed become
 * ContainerStatusUnknown, and a non-terminal phase becomes Failed. Upstream: TerminatePod of the status manager.
 */
export function terminalStatus(generated: PodStatus, { spec }: Pod): PodStatus {
  const { initContainerStatuses: inits, containerStatuses: regular } = generated
  // Only init containers up to the last one that ran (at least the first) are marked as terminated. Later ones never
  // started.
  const reached = Math.max(0, (inits ?? []).findLastIndex(hasRun))
  const wasInitialized =
    !inits?.length ||
    (regular ?? []).some(hasRun) ||
    inits.at(-1)?.state?.terminated?.exitCode === 0 ||
    inits.at(-1)?.lastState?.terminated?.exitCode === 0
  return {
    ...generated,
    ...(inits && spec.initContainers
      ? { initContainerStatuses: inits.map((status, i) => (i <= reached ? asTerminated(status) : status)) }
      : {}),
    ...(regular && wasInitialized ? { containerStatuses: regular.map(asTerminated) } : {}),
    phase: isTerminalPhase(generated.phase) ? (generated.phase as Phase) : "Failed",
  }
}

const hasRun = ({ state, lastState }: ContainerStatus): boolean =>
  (state?.running ?? state?.terminated ?? lastState?.terminated) !== undefined

function asTerminated(status: ContainerStatus): ContainerStatus {
  const message = "The container could not be located when the pod was terminated"
  return status.state?.terminated
    ? status
    : { ...status, state: { terminated: { reason: "ContainerStatusUnknown", message, exitCode: 137 } } }
}
