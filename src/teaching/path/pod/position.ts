// How far a Pod has got, from what the scheduler and the kubelet have reported.
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { conditionOf, textAt } from "../../../core/base/json-path.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Reason } from "../../why/contract.ts"
import { rootCauses } from "../../diagnosis/root-causes.ts"
import { sinceOf, type DiagnosisContext } from "../../diagnosis/rule.ts"
import { podNotes } from "../../diagnosis/rules/pod/pod-notes.ts"
import { gatesBySubject } from "../contract.ts"
import { allReasons, statusOf } from "../../diagnosis/facts/pod-case.ts"
import { ownVolumes } from "../../diagnosis/rules/pod/volumes.ts"

export type PodGateName = (typeof gatesBySubject.pod)[number]

export interface Position {
  readonly gate: PodGateName
  readonly state: "stopped" | "waiting"
  readonly cause: Reason
  readonly container: Container | undefined
}

/** Causes that pass by themselves. */
const inProgress: ReadonlySet<string> = new Set([
  "not/attaching",
  "not/binding",
  "not/claim-provisioning",
  "not/claim-unscheduled",
  "not/in-line",
  "not/init",
  "not/node-coming",
  "not/probe-due",
  "not/room",
  "not/starting",
])

/** A server may fail its probes for this long after the first, and still be only starting. */
const startSeconds = 15

/** Undefined if nothing blocks the Pod. Of several containers, the one that has got least far counts. */
export function positionOf(pod: Pod, blockers: readonly Reason[], ctx: DiagnosisContext): Position | undefined {
  const notes = blockers.length > 0 ? podNotes(pod, ctx) : []
  const rank = ({ gate, state }: Position): number => gatesBySubject.pod.indexOf(gate) + (state === "stopped" ? 0 : 0.5)
  if (!pod.spec.nodeName) return blockers[0] && positionAt("scheduled", blockers, [], pod, ctx)
  // That a Pod has failed only follows from the end of its container.
  const ownEnds = blockers.filter(({ say }) => say !== "not/failed")
  const reasons = ownEnds.length > 0 && !pod.status.reason ? ownEnds : blockers
  return reasons
    .map((reason) => {
      const own = notes.filter(({ about }) =>
        [undefined, containerNameIn([reason])].includes(textAt(about, "container") || undefined),
      )
      // A container that a probe keeps killing is running, and not ready, for most of the time.
      const kills = reason.say.startsWith("not/probe") ? own.filter(({ say }) => say === "not/killed") : []
      return positionAt(gateOf(kills[0] ?? reason, pod), kills.length > 0 ? kills : [reason], own, pod, ctx)
    })
    .toSorted((a, b) => rank(a) - rank(b))[0]
}

const containerNameIn = (reasons: readonly Reason[]): string | undefined =>
  allReasons(reasons)
    .map(({ about }) => textAt(about, "container"))
    .findLast(Boolean)

function positionAt(
  gate: PodGateName,
  reasons: readonly Reason[],
  notes: readonly Reason[],
  pod: Pod,
  ctx: DiagnosisContext,
): Position {
  const causes = rootCauses(reasons, notes, ctx)
  const remedy = causes.find(({ say }) => say === "not/room" || say === "not/node-coming")
  const below = allReasons(reasons).findLast(({ say }) => say === "not/ended")
  const specific = causes.find(({ say }) => !inProgress.has(say))
  const cause = remedy ?? specific ?? below ?? causes[0] ?? (reasons[0] as Reason)
  const containers = [...(pod.spec.initContainers ?? []), ...pod.spec.containers]
  const container = containers.find(({ name }) => name === containerNameIn(reasons))
  const isProbed = gate === "ready" || (gate === "init" && cause.say.includes("/probe"))
  const isWaiting = inProgress.has(cause.say) || (isProbed && hasJustStarted(pod, container, ctx))
  return { gate, state: isWaiting ? "waiting" : "stopped", cause, container }
}

function hasJustStarted(pod: Pod, container: Container | undefined, ctx: DiagnosisContext): boolean {
  const startedAt = container && sinceOf(ctx, statusOf({ pod, container })?.state?.running?.startedAt ?? "")
  const { startupProbe, readinessProbe } = container ?? {}
  const delay = (startupProbe ?? readinessProbe)?.initialDelaySeconds ?? 0
  return startedAt !== undefined && ctx.now - startedAt < seconds(delay + startSeconds)
}

/** How far a Pod had got when it failed, as at a deadline or an eviction. */
function firstUnproven({ status }: Pod, setUp: PodGateName): PodGateName {
  const { containerStatuses = [], initContainerStatuses = [], podIP } = status
  // A kubelet that does not admit a Pod reports no container.
  if (containerStatuses.length === 0) return "kubelet"
  if (containerStatuses.some(({ imageID }) => imageID)) return "running"
  if (initContainerStatuses.some(({ state }) => state?.terminated?.exitCode !== 0) && podIP) return "init"
  return podIP ? "image" : setUp
}

function gateOf({ say, about, reasons }: Reason, pod: Pod): PodGateName {
  const hasSandbox = textAt(conditionOf(pod, "PodReadyToStartContainers"), "status") === "True"
  const setUp = ownVolumes(pod).length > 0 ? "volumes" : "network"
  const message = textAt(about, "message")
  switch (say) {
    case "not/no-node":
    case "not/kubelet-silent":
      return pod.status.phase === "Running" ? "ready" : "kubelet"
    case "not/failed":
      return firstUnproven(pod, setUp)
    case "not/multi-attach":
    case "not/attaching":
    case "not/csi-node":
      return "volumes"
    case "not/start-fails":
      return /sandbox/i.test(message) ? "network" : "volumes"
    case "not/starting":
      return hasSandbox || about["context"] === "pulling" ? "image" : setUp
    case "not/init":
      // Once the Pod runs, this is about a sidecar, which counts like any other container.
      if (pod.status.phase === "Running") return reasons[0] ? gateOf(reasons[0], pod) : "running"
      return hasSandbox || pod.status.phase !== "Pending" ? "init" : setUp
    case "not/image":
      return "image"
    case "not/container":
      return /(configmap|secret) "|couldn't find key/.test(message) ? "environment" : "running"
    case "not/probe":
    case "not/probe-due":
    case "not/readiness-gate":
      return "ready"
    default:
      return "running"
  }
}
