// How far a Pod has got with starting or stopping. Its status says only ContainerCreating or Terminating.
import { isSidecar, type Container, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import { workerActivityOf, type WorkerActivity } from "../../../kubernetes/kubelet/pod-workers/observe.ts"
import { statusOf } from "../../../teaching/diagnosis/facts/pod-case.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import type { PodProgress, Starting, StartStage, Stopping } from "../../protocol/marks.ts"
import { modelTime } from "../pod-view.ts"
import { kubeletUidOf, runtimePodOf, type Machine } from "./machines.ts"

const stepOf: Readonly<Record<StartStage, number>> = {
  kubelet: 0,
  preparing: 0,
  pulling: 1,
  init: 2,
  starting: 2,
  startupProbe: 3,
  readinessProbe: 3,
}

/** Without a `machine`, it says only what follows from the Pod object. A Pod with a problem is not making progress. */
export function podProgress(
  { look, problem }: GraphObject,
  pod: Pod,
  machine: Machine | undefined,
  kernel: Kernel,
): PodProgress | undefined {
  if (!pod.spec.nodeName) return undefined
  if (look === "terminating") return machine ? stoppingOn(machine, pod) : gracePeriodOf(pod, kernel)
  if (problem || (look !== "starting" && look !== "notReady")) return undefined
  const reached = reportedStage(pod) ?? creationStage(pod, machine)
  if (!reached) return undefined
  const hasProbes = lastingContainers(pod).some(({ startupProbe, readinessProbe }) => startupProbe ?? readinessProbe)
  return { type: "starting", ...reached, step: stepOf[reached.stage], steps: hasProbes ? 3 : 2 }
}

/** The containers that can have probes. */
export const lastingContainers = ({ spec }: Pod): readonly Container[] => [
  ...(spec.initContainers ?? []).filter(isSidecar),
  ...spec.containers,
]

const activityOf = ({ host, kubelet }: Machine, pod: Pod): WorkerActivity | undefined =>
  kubelet && workerActivityOf(host, kubelet, kubeletUidOf(pod))

/** A Pod that became unready after this container started has been ready, so it is failing and not starting. */
export function hasBeenReady(pod: Pod, container: Container): boolean {
  const unreadySince = pod.status.conditions?.find(({ type }) => type === "ContainersReady")?.lastTransitionTime ?? ""
  return unreadySince > (statusOf({ pod, container })?.state?.running?.startedAt ?? "")
}

type Reached = Pick<Starting, "stage" | "container">

/** The stages in which a container runs, which the Pod's status shows. */
function reportedStage(pod: Pod): Reached | undefined {
  const init = pod.spec.initContainers?.find(
    (each) => !isSidecar(each) && statusOf({ pod, container: each })?.state?.running,
  )
  if (init) return { stage: "init", container: init.name }
  for (const container of lastingContainers(pod)) {
    const { state, started, ready } = statusOf({ pod, container }) ?? {}
    if (!state?.running || ready || hasBeenReady(pod, container)) continue
    if (container.startupProbe && !started) return { stage: "startupProbe" }
    if (container.readinessProbe) return { stage: "readinessProbe" }
  }
  return undefined
}

function creationStage(pod: Pod, machine: Machine | undefined): Reached | undefined {
  const isCreating =
    pod.status.phase === "Pending" ||
    pod.spec.containers.some((each) => statusOf({ pod, container: each })?.state?.waiting)
  if (!isCreating || !machine) return undefined
  const activity = activityOf(machine, pod)
  if (!activity) return { stage: "kubelet" }
  if (activity.type === "pull") return { stage: "pulling" }
  return { stage: runtimePodOf(machine, pod).containers.length > 0 ? "starting" : "preparing" }
}

/** Undefined while the kubelet is down or has not heard of the deletion, because nothing is being stopped then. */
function stoppingOn(machine: Machine, pod: Pod): Stopping | undefined {
  if (!machine.kubelet) return undefined
  const graceSeconds = pod.metadata.deletionGracePeriodSeconds ?? 0
  const activity = activityOf(machine, pod)
  if (activity?.type === "preStop") return { type: "stopping", stage: "preStop", until: activity.until, graceSeconds }
  if (activity?.type === "exit") return { type: "stopping", stage: "sigterm", until: activity.until, graceSeconds }
  const { containers } = runtimePodOf(machine, pod)
  const hasStopped = containers.length > 0 && containers.every(({ state }) => state !== "running")
  return hasStopped ? { type: "stopping", stage: "stopped", graceSeconds } : undefined
}

/** A Pod's `deletionTimestamp` is the end of its grace period. */
function gracePeriodOf({ metadata }: Pod, { now, setup }: Kernel): Stopping | undefined {
  const until = modelTime(metadata.deletionTimestamp, setup.epochMicros)
  const graceSeconds = metadata.deletionGracePeriodSeconds ?? 0
  return now < until ? { type: "stopping", stage: "grace", until, graceSeconds } : undefined
}
