import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import { conditionOf, listAt, numberAt, textAt } from "../../../../core/base/json-path.ts"
import type { Reason } from "../../../why/contract.ts"
import { componentOutage } from "./components.ts"
import { isDeleting, reason, sinceOf, type Diagnosis, type DiagnosisContext, type Subject } from "../../rule.ts"
import { blockedEvictions, isCordoned } from "../pod/disruption.ts"
import { balancerOutage } from "./api-balancer.ts"
import { brokenTunnels, forwardingOff, linkFaults, missingRoutes, staleRules } from "./node-network.ts"
import { isServing, podKey, podsIn, type Service } from "../../facts/pods.ts"

const pressures = ["DiskPressure", "MemoryPressure", "PIDPressure"]

/** What can be wrong with a Node although it is Ready: pressure, a blocked drain, its network, or its control plane. */
export const nodeHealth: Diagnosis = {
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
  if (rule !== undefined) return [reason("not/kubelet-blocked", { name, port, rule }, key)]
  const { pendingCertificate, refusal } = ctx.runtime?.kubeletServer(name) ?? {}
  if (pendingCertificate?.request)
    return [reason("not/kubelet-no-certificate", { name, request: pendingCertificate.request }, key)]
  return refusal === undefined ? [] : [reason("not/kubelet-refuses", { name, error: refusal }, key)]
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
      reason("not/pressure", { name, context: textAt(each, "type") }, key, {
        since: sinceOf(ctx, textAt(each, "lastTransitionTime")),
      }),
    )
}
