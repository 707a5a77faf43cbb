// Why a Pod's containers are not ready.
import { hasOutdatedImageError } from "../../../../core/api/images/outdated-error.ts"
import type { Container, ContainerStatus, Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { conditionOf, textAt } from "../../../../core/base/json-path.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { statusOf, type PodCase } from "../../facts/pod-case.ts"
import { podKey } from "../../facts/pods.ts"
import type { GateName } from "../../gates.ts"
import { sinceOf, type DiagnosisContext } from "../../rule.ts"
import { crashLoop, ending } from "./exits.ts"
import { failedPull, noPull } from "./image.ts"
import { failedRunEvidence } from "./last-run.ts"
import { beingKilled, unreadyContainer } from "./probes.ts"
import { failedStart } from "./start-errors.ts"
import { ownVolumes } from "./volumes.ts"

const awaitsInit = defineCause("not/init", {
  text: "{{name}} is waiting for init container {{container}} before its other containers can start.",
  role: "final",
  isWaiting: true,
  program: "fails",
})

/** Until the init containers are done, only those are examined. */
export function containerReasons(pod: Pod, ctx: DiagnosisContext): readonly Reason[] {
  const { containers, initContainers = [] } = pod.spec
  const of = (list: readonly Container[]): readonly Reason[] =>
    list.flatMap((container) => reasonsOfContainer({ pod, container, ctx }))
  const container = initContainers.find((each) => isUnfinishedInit(statusOf({ pod, container: each })))
  if (!container) return of(containers)
  const it = { pod, container, ctx }
  const reasons = of(initContainers)
  const gate = initGate(pod, reasons)
  return [
    awaitsInit({ name: pod.metadata.name, container: container.name }, podKey(pod), {
      since: sinceOf(ctx, statusOf(it)?.state?.running?.startedAt ?? ""),
      reasons,
      gate,
      evidence: () => (gate === "init" ? failedRunEvidence(it) : undefined),
    }),
    // Beside a sidecar, the other containers run too.
    ...(pod.status.phase === "Running" ? of(containers) : []),
  ]
}

/** An init container is done once it has succeeded or, if it is a sidecar, is started and ready. */
function isUnfinishedInit(status: ContainerStatus | undefined): boolean {
  const ended = status?.state?.terminated
  return status !== undefined && (ended ? ended.exitCode !== 0 : !(status.started && status.ready))
}

function initGate(pod: Pod, reasons: readonly Reason[]): GateName {
  // Once the Pod runs, this is about a sidecar, which counts like any other container.
  if (pod.status.phase === "Running") return reasons[0]?.gate ?? "running"
  return hasSandbox(pod) || pod.status.phase !== "Pending" ? "init" : setUpGate(pod)
}

export const hasSandbox = (pod: Pod): boolean =>
  textAt(conditionOf(pod, "PodReadyToStartContainers"), "status") === "True"

/** The kubelet's first step for a Pod. */
export const setUpGate = (pod: Pod): GateName => (ownVolumes(pod).length > 0 ? "volumes" : "network")

export function reasonsOfContainer(it: PodCase): readonly Reason[] {
  const status = statusOf(it)
  if (!status || hasOutdatedImageError(it.pod, status)) return []
  const { waiting, terminated } = status.state ?? {}
  if (waiting) return whileWaiting(it, waiting.reason ?? "", waiting.message ?? "")
  if (terminated) return terminated.reason === "Completed" && mayComplete(it) ? [] : [ending(it, terminated)]
  const kills = beingKilled(it)
  return kills.length > 0 || status.ready ? kills : unreadyContainer(it)
}

/** Any other container is restarted, also after a success. */
const mayComplete = ({ pod: { spec }, container }: PodCase): boolean =>
  spec.restartPolicy !== "Always" || !spec.containers.includes(container)

function whileWaiting(it: PodCase, waiting: string, message: string): readonly Reason[] {
  switch (waiting) {
    case "ErrImagePull":
    case "ImagePullBackOff":
      return [failedPull(it, message)]
    case "InvalidImageName":
    case "ErrImageNeverPull":
      return [noPull(it, message)]
    case "CrashLoopBackOff":
      return [crashLoop(it, message)]
    case "":
    case "ContainerCreating":
    case "PodInitializing":
      return []
    default:
      return [failedStart(it, waiting, message)]
  }
}
