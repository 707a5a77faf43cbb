import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { fromMap, matches } from "../../core/api/selectors.ts"
import { conditionOf, nameOf, textAt } from "../../core/base/json-path.ts"
import { contextOf, subjectOf } from "./blockers.ts"
import { allReasons, defineCause, isCause, type Reason } from "./cause.ts"
import { checksOf, type Check } from "./checks.ts"
import {
  dnsService,
  isLive,
  podKey,
  podsBehind,
  selectedBy,
  serviceAt,
  serviceKey,
  servicesOf,
  withoutSuperseded,
  workloadNameOf,
  type Service,
} from "./facts/pods.ts"
import type { ClusterSnapshot } from "./facts/snapshot.ts"
import { upstreamsOf } from "./facts/calls.ts"
import { causesOf } from "./root-causes.ts"
import { keyOf, sinceOf, type DiagnosisContext, type Subject } from "./rule.ts"
import { upstreamProblems } from "./rules/network/calls.ts"
import { clusterDnsProblems, dnsDown } from "./rules/network/dns.ts"
import { ingressRules, serviceNotes } from "./rules/network/service-notes.ts"
import { controlPlaneOutages, pressureOn } from "./rules/node/node-health.ts"
import { forwardingOff, linkFaults, staleRules, unenforcedPolicy } from "./rules/node/node-network.ts"
import { nodeNotReady } from "./rules/node/node-not-ready.ts"
import { blockedEvictions, isCordoned } from "./rules/pod/disruption.ts"
import { logLine } from "./rules/pod/logs.ts"
import { mixedImages, podNotes, refusalsOf } from "./rules/pod/pod-notes.ts"
import { cronJobNotes } from "./rules/workload/jobs.ts"
import { withoutReplicas } from "./rules/workload/missing-pods.ts"
import { whilePaused } from "./rules/workload/rollout.ts"

const statusFrozen = defineCause("not/status-frozen", {
  text: "The control plane cannot record changes, so the status of {{name}} may be out of date.",
})
const wasEvicted = defineCause("note/evicted", {
  text: "The kubelet evicted {{pod}}: {{message}}",
})
const wasPreempted = defineCause("note/preempted", {
  text: "The scheduler preempted {{pod}} for a Pod with a priority above {{priority}}.",
})
const cordoned = defineCause("note/cordoned", {
  text: "{{name}} is cordoned, so no new Pods are scheduled there.",
})

/** What the current state shows about an object. */
export interface Findings {
  /** The root causes among `blockers`, in plain words. */
  readonly causes: readonly Reason[]
  /** What keeps it from its desired state, or from working. */
  readonly blockers: readonly Reason[]
  /** Facts that may explain a problem, but need not be faults. */
  readonly notes: readonly Reason[]
  /** What was examined. Without blockers, only this much is known to be well. */
  readonly checked: readonly Check[]
}

export const noFindings: Findings = { causes: [], blockers: [], notes: [], checked: [] }

/** The most Pods of one object whose configuration and connections are examined. */
const podsMax = 12
/** The most Services that are followed from one Pod's configuration to the next. */
const servicesMax = 40

/**
 * Everything that is known to be wrong with an object: what blocks it, and what its Pods depend on. It follows the
 * Services that their configuration names, because a request often fails two or three calls away from the symptom.
 */
export function diagnose(key: string, snapshot: ClusterSnapshot): Findings {
  const subject = subjectOf(key, snapshot)
  if (!subject) return noFindings
  const ctx = contextOf(snapshot)
  const own = ctx.blockersOf(key)
  const ownPods = withoutSuperseded(podsBehind(subject, ctx).filter(isLive), ctx).slice(0, podsMax)
  const { pods, services } = reachedFrom(
    ownPods,
    [...servicesOf(subject, ctx), ...servicesSelecting(ownPods, subject, ctx)],
    ctx,
  )
  const outages = pods.length > 0 ? controlPlaneOutages(ctx) : []
  const blockers = [
    ...own,
    ...distinct(own, [
      ...(subject.kind.kind === "Service" && key !== dnsService ? clusterDnsProblems(ctx) : []),
      ...pods.flatMap((pod) => upstreamsOf(pod, ctx).flatMap((upstream) => upstreamProblems(pod, upstream, ctx))),
      ...(subject.kind.kind === "Service" ? staleRulesFor(subject, ctx) : []),
      ...pods.flatMap((pod) => podLinkFaults(pod, ctx)),
      ...autoscalersOf(subject, ctx).flatMap((autoscaler) => ctx.blockersOf(autoscaler)),
      ...blockedEvictions(ownPods, ctx),
      ...frozenStatus(subject, outages),
    ]),
  ]
  const notes = distinct(blockers, [
    ...pods.flatMap((pod) => podNotes(pod, ctx)),
    ...failingDnsPods(blockers, ctx).flatMap((pod) => podNotes(pod, ctx)),
    ...nodeNotes(pods, ctx),
    ...evictions(subject, ctx),
    ...mixedImages(pods),
    ...preemptions(ownPods, ctx),
    ...services.flatMap((service) => serviceNotes(service, ctx)),
    ...kindNotes(subject, ctx),
    ...outages,
  ])
  return { causes: causesOf(blockers, notes), blockers, notes, checked: checksOf(subject, ctx) }
}

/** Without etcd and an API server, an object keeps its last status whatever happens to it. */
function frozenStatus({ key, name }: Subject, outages: readonly Reason[]): readonly Reason[] {
  const reasons = outages.filter(({ about }) => about["part"] === "etcd" || about["part"] === "kube-apiserver")
  return reasons.length === 0 ? [] : [statusFrozen({ name }, key, { reasons })]
}

const servicesSelecting = (
  pods: readonly Pod[],
  { kind, namespace }: Subject,
  ctx: DiagnosisContext,
): readonly Service[] =>
  (pods.length === 0 || kind.kind === "Service" ? [] : (ctx.list("services", namespace) as readonly Service[])).filter(
    ({ spec }) => spec?.selector && pods.some(({ metadata }) => matches(fromMap(spec.selector ?? {}), metadata.labels)),
  )

/** Adds the Services that these Pods call, those Services' Pods, and so on. */
function reachedFrom(
  start: readonly Pod[],
  known: readonly Service[],
  ctx: DiagnosisContext,
): { readonly pods: readonly Pod[]; readonly services: readonly Service[] } {
  const pods = [...start]
  const services = new Map(known.map((service) => [serviceKey(service), service]))
  for (const pod of pods)
    for (const { namespace, name } of upstreamsOf(pod, ctx)) {
      const service = serviceAt(ctx, `services/${namespace}/${name}`)
      if (!service || services.has(serviceKey(service)) || services.size >= servicesMax) continue
      services.set(serviceKey(service), service)
      pods.push(...withoutSuperseded(selectedBy(ctx, service).filter(isLive), ctx).slice(0, podsMax))
    }
  return { pods, services: [...services.values()] }
}

/** The first ready node whose rules for a Service are out of date. */
const staleRulesFor = ({ object }: Subject, ctx: DiagnosisContext): readonly Reason[] =>
  ctx
    .list("nodes")
    .filter((node) => textAt(conditionOf(node, "Ready"), "status") === "True")
    .flatMap((node) => staleRules(nameOf(node), object as Service, ctx))
    .slice(0, 1)

const podLinkFaults = ({ metadata, spec, status }: Pod, ctx: DiagnosisContext): readonly Reason[] => [
  ...(spec.nodeName && !spec.hostNetwork ? forwardingOff([spec.nodeName], ctx) : []),
  ...(spec.nodeName ? linkFaults(spec.nodeName, ctx) : []),
  ...(status.podIP ? linkFaults(status.podIP, ctx, metadata.name) : []),
]

const autoscalersOf = ({ kind, name, namespace }: Subject, ctx: DiagnosisContext): readonly string[] =>
  ctx
    .list("horizontalpodautoscalers", namespace)
    .filter((each) => textAt(each, "spec", "scaleTargetRef", "kind") === kind.kind)
    .filter((each) => textAt(each, "spec", "scaleTargetRef", "name") === name)
    .map(keyOf)

function failingDnsPods(blockers: readonly Reason[], ctx: DiagnosisContext): readonly Pod[] {
  const dns = blockers.some((each) => isCause(each, dnsDown)) ? serviceAt(ctx, dnsService) : undefined
  return dns ? selectedBy(ctx, dns).slice(0, podsMax) : []
}

/** A Pod can stay ready on a node that is not. */
const nodeNotes = (pods: readonly Pod[], ctx: DiagnosisContext): readonly Reason[] =>
  [...new Set(pods.map(({ spec }) => spec.nodeName))]
    .flatMap((name) => subjectOf(`nodes/${name}`, ctx) ?? [])
    .flatMap((node) => [...nodeNotReady.reasons(node, ctx), ...pressureOn(node, ctx)])

/** An evicted Pod is replaced at once, so its workload soon looks healthy again. */
function evictions(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const evicted =
    subject.kind.kind === "Pod" ? undefined : podsBehind(subject, ctx).find(({ status }) => status.reason === "Evicted")
  return evicted
    ? [wasEvicted({ pod: evicted.metadata.name, message: evicted.status.message ?? "" }, podKey(evicted))]
    : []
}

/** A preempted Pod is gone, so only its Event says why its replacement is pending. */
function preemptions(pods: readonly Pod[], ctx: DiagnosisContext): readonly Reason[] {
  const pending = pods.find(({ spec }) => !spec.nodeName)
  if (!pending) return []
  return ctx
    .list("events", pending.metadata.namespace)
    .filter((event) => event["reason"] === "Preempted")
    .filter((event) => textAt(event, "involvedObject", "name").startsWith(`${workloadNameOf(pending)}-`))
    .map((event) =>
      wasPreempted({ pod: textAt(event, "involvedObject", "name"), priority: pending.spec.priority ?? 0 }, "", {
        since: sinceOf(ctx, textAt(event, "lastTimestamp"), textAt(event, "eventTime")),
      }),
    )
}

function kindNotes(subject: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const { kind, key, name, namespace, object } = subject
  switch (kind.kind) {
    case "Ingress":
      return ingressRules(subject)
    case "ServiceAccount":
      return refusalsOf(`system:serviceaccount:${namespace}:${name}`, ctx)
    case "NetworkPolicy":
      return unenforcedPolicy(key, name, ctx)
    case "CronJob":
      return cronJobNotes(subject)
    case "Node":
      return isCordoned(object) ? [cordoned({ name: nameOf(object) }, key)] : []
    case "Deployment":
    case "StatefulSet":
      return [...withoutReplicas(object), ...whilePaused(subject)]
    default:
      return []
  }
}

/** Leaves out what `known` already says at any depth, and says once what holds for several replicas. */
function distinct(known: readonly Reason[], more: readonly Reason[]): readonly Reason[] {
  function identity(each: Reason): string {
    const { pod: _pod, time: _time, from: _from, restarts: _restarts, ...about } = each.about
    return JSON.stringify([each.say, isCause(each, logLine) ? about["container"] : about])
  }
  const seen = new Set(allReasons(known).map(identity))
  return more.filter((each) => !seen.has(identity(each)) && seen.add(identity(each)))
}
