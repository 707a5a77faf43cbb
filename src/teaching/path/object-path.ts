import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { gatewayGroup } from "../../kubernetes/addons/gateway/types.ts"
import { contextOf, subjectOf } from "../diagnosis/blockers.ts"
import { cardOf } from "../diagnosis/evidence.ts"
import { topOwnerOf } from "../diagnosis/facts/pod-case.ts"
import type { Service } from "../diagnosis/facts/pods.ts"
import type { ClusterSnapshot } from "../diagnosis/facts/snapshot.ts"
import { wordsOf } from "../diagnosis/phrases.ts"
import { rootCauses } from "../diagnosis/root-causes.ts"
import { isDeleting, keyOf, type DiagnosisContext, type Subject } from "../diagnosis/rule.ts"
import { autoscalerTrack } from "./autoscaler-track.ts"
import { brokenCallTrack } from "./call-track.ts"
import { endOf, type Gate, type Path, type Track } from "./contract.ts"
import { nodeTrack } from "./node-track.ts"
import { withOwnStops } from "./own-stops.ts"
import { podTrack, workloadKinds, workloadTracks } from "./pod/workload-tracks.ts"
import { gatesBehind, matchedRoute, rulesOf, unservedRoute } from "./service/routes.ts"
import { backendGates } from "./service/service-gates.ts"
import { gateAt, leastAdvanced, upToEnd } from "./tracks.ts"

const rulesExamined = 40

/**
 * How far a Pod, a workload's Pods, an autoscaler or a node have got, or how far a request to a Service or a route would
 * get. It reads only the present, so it needs no replay. Any other object has a path only while a cause stops it, and
 * one that is being deleted has none.
 */
export function objectPath(key: string, snapshot: ClusterSnapshot): Path | undefined {
  const ctx = contextOf(snapshot)
  const subject = subjectOf(key, ctx)
  const ofNode = key.startsWith("nodes/") ? nodeTrack(key.slice("nodes/".length), ctx) : undefined
  const isLive = subject !== undefined && !isDeleting(subject)
  const usual = ofNode ? [ofNode] : isLive ? tracksOf(subject, ctx) : []
  const own = isLive ? withOwnStops(usual, subject, ctx) : usual
  const call = isLive && own.length > 0 && !own.some(endOf) ? brokenCallTrack(subject, ctx) : undefined
  const tracks = call ? [...own, call] : own
  const owner = subject?.kind.kind === "Pod" ? keyOf(topOwnerOf(subject.object, ctx)) : key
  return tracks.length > 0 ? { tracks, ...(owner !== key && { owner }) } : undefined
}

function tracksOf(subject: Subject, ctx: DiagnosisContext): readonly Track[] {
  const { kind, object } = subject
  if (kind.defined && kind.group !== gatewayGroup) return []
  if (kind.kind === "Pod") return [podTrack(object as Pod, ctx)]
  if (workloadKinds.includes(kind.kind)) return workloadTracks(subject, ctx)
  if (kind.kind === "HorizontalPodAutoscaler") return [autoscalerTrack(subject, ctx)]
  if (kind.kind === "Service") return serviceTracks(subject, ctx)
  if (kind.kind !== "Ingress" && kind.kind !== "HTTPRoute") return []
  const tracks = rulesOf(object)
    .slice(0, rulesExamined)
    .map((rule, i): Track => ({
      id: `${subject.key} ${i}`,
      subject: "request",
      label: rule.host + rule.path,
      gates: upToEnd([unservedRoute(rule, ctx) ?? matchedRoute(rule), ...gatesBehind(rule, ctx)]),
    }))
  return leastAdvanced(tracks)
}

function serviceTracks({ key, name, object }: Subject, ctx: DiagnosisContext): readonly Track[] {
  const service = object as Service
  const gates = backendGates(service, undefined, cardOf(service), ctx)
  if (!gates.some((gate) => gate.name === "pods")) return []
  const pending = ctx.blockersOf(key).find(({ gate }) => gate === "balancer")
  const inside: Track = { id: key, subject: "request", label: `Service ${name}`, gates: upToEnd(gates) }
  if (!pending) return [inside]
  // Its cluster IP works without the load balancer.
  const balancer: Gate = {
    ...gateAt("balancer", pending),
    word: "<pending>",
    sentences: [pending, ...rootCauses(pending.reasons).slice(0, 1)].map(wordsOf),
  }
  return [
    { ...inside, id: `${key} outside`, label: "EXTERNAL-IP", gates: upToEnd([balancer, ...gates]) },
    { ...inside, label: "CLUSTER-IP" },
  ]
}
