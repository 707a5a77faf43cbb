import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { conditionOf, listAt, numberAt, textAt } from "../../../../core/base/json-path.ts"
import { defineCause, type Reason } from "../../cause.ts"
import { isServing, podKey, podsIn, type Service } from "../../facts/pods.ts"
import { isDeleting, sinceOf, type DiagnosisContext, type Rule, type Subject } from "../../rule.ts"
import { blockedEvictions, isCordoned } from "../pod/disruption.ts"
import { balancerOutage } from "./api-balancer.ts"
import { componentOutage } from "./components.ts"
import { brokenTunnels, forwardingOff, linkFaults, missingRoutes, staleRules } from "./node-network.ts"

const kubeletBlocked = defineCause("not/kubelet-blocked", {
  text: "iptables on {{name}} stops the API server's connections to the kubelet (TCP port {{port}}), so logs and exec fail there. The rule is: {{rule}}",
})
const noServingCertificate = defineCause("not/kubelet-no-certificate", {
  text: "The kubelet on {{name}} has no serving certificate, so logs and exec fail there. Its CertificateSigningRequest {{request}} waits for approval.",
})
const kubeletRefuses = defineCause("not/kubelet-refuses", {
  text: "The kubelet on {{name}} refused the API server's latest request for logs or exec: {{error}}",
})
const underPressure = defineCause("not/pressure", {
  text: {
    DiskPressure: "{{name}} has disk pressure, so its kubelet evicts Pods and admits no new ones.",
    MemoryPressure: "{{name}} has memory pressure, so its kubelet evicts Pods while memory is short.",
    PIDPressure: "{{name}} is short of process IDs, so its kubelet evicts Pods.",
  },
})

const pressures = ["DiskPressure", "MemoryPressure", "PIDPressure"]

/** What can be wrong with a Node although it is Ready: pressure, a blocked drain, its network, or its control plane. */
export const nodeHealth: Rule = {
  kinds: ["Node"],
  reasons(subject, ctx) {
    const { object, name } = subject
    if (isDeleting(subject)) return []
    const pods = podsIn(ctx)
    const own = pods.filter(({ spec }) => spec.nodeName === name)
    const isControlPlane = apiServerMachines(ctx).includes(name)
    const isReady = textAt(conditionOf(object, "Ready"), "status") === "True"
    const services = (isReady ? ctx.list("services") : []) as readonly Service[]
    return [
      ...pressureOn(subject, ctx),
      ...blockedEvictions(own, ctx),
      ...(isCordoned(object) ? own.filter(isHeldByFinalizer).flatMap((pod) => ctx.blockersOf(podKey(pod))) : []),
      ...services.flatMap((service) => staleRules(name, service, ctx)).slice(0, 1),
      ...(isReady ? missingRoutes(name, pods.filter(isServing), ctx) : []),
      ...forwardingOff([name], ctx),
      ...(isReady ? brokenTunnels(name, pods.filter(isServing), ctx) : []),
      ...linkFaults(name, ctx),
      ...kubeletServerFaults(subject, ctx),
      ...(isControlPlane ? controlPlaneOutages(ctx) : []),
    ]
  },
}

const apiServerMachines = ({ machines }: DiagnosisContext): readonly string[] =>
  machines.filter(({ processes }) => processes.some(({ name }) => name === "kube-apiserver")).map(({ name }) => name)

/** What keeps `kubectl logs` and `kubectl exec` from working on a node. */
function kubeletServerFaults({ object, key, name }: Subject, ctx: DiagnosisContext): readonly Reason[] {
  const port = numberAt(object, "status", "daemonEndpoints", "kubeletEndpoint", "Port")
  const [rule] = apiServerMachines(ctx)
    .filter((from) => from !== name)
    .flatMap((from) => ctx.runtime?.blockingRule(from, name, port) ?? [])
  if (rule !== undefined) return [kubeletBlocked({ name, port, rule }, key)]
  const { pendingCertificate, refusal } = ctx.runtime?.kubeletServer(name) ?? {}
  if (pendingCertificate?.request) return [noServingCertificate({ name, request: pendingCertificate.request }, key)]
  return refusal === undefined ? [] : [kubeletRefuses({ name, error: refusal }, key)]
}

/** A drain waits until each evicted Pod is gone. */
const isHeldByFinalizer = ({ metadata }: Pod): boolean =>
  Boolean(metadata.deletionTimestamp && metadata.finalizers?.length)

/** The control plane components that have no working instance, or else the failure of their load balancer. */
export function controlPlaneOutages(ctx: DiagnosisContext): readonly Reason[] {
  const outages = (["kube-controller-manager", "kube-scheduler"] as const).flatMap(
    (name) => componentOutage(ctx, name) ?? [],
  )
  const distinct = [...new Map(outages.map((outage) => [outage.about["part"], outage])).values()]
  return distinct.length > 0 ? distinct : balancerOutage(ctx)
}

export function pressureOn({ object, key, name }: Subject, ctx: DiagnosisContext): readonly Reason[] {
  return listAt(object, "status", "conditions")
    .filter((each) => pressures.includes(textAt(each, "type")) && each["status"] === "True")
    .map((each) =>
      underPressure({ name, context: textAt(each, "type") }, key, {
        since: sinceOf(ctx, textAt(each, "lastTransitionTime")),
      }),
    )
}
