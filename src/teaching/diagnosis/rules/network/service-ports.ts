import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import type { Reason } from "../../../why/contract.ts"
import { isDeleting, reason, type Diagnosis, type DiagnosisContext } from "../../rule.ts"
import {
  isServing,
  selectedBy,
  serviceKey,
  targetPortOn,
  workloadNameOf,
  type Service,
  type ServicePort,
} from "../../facts/pods.ts"
import type { ClusterSnapshot } from "../../facts/snapshot.ts"

/** A Service whose ready Pods do not accept connections on its target ports. */
export const servicePorts: Diagnosis = {
  kinds: ["Service"],
  reasons(subject, ctx) {
    const service = subject.object as Service
    if (isDeleting(subject)) return []
    const pods = selectedBy(ctx, service).filter(isServing)
    return (service.spec?.ports ?? []).flatMap((port) => {
      const problems = pods.flatMap((pod) => problemOn(pod, service, port, ctx).map((problem) => ({ pod, problem })))
      const [first] = problems
      if (!first) return []
      const failing = new Set(problems.map(({ pod }) => workloadNameOf(pod)))
      const isTooWide = pods.some((pod) => !failing.has(workloadNameOf(pod)))
      const about = { name: subject.name, others: [...failing].join(", ") }
      return isTooWide
        ? [reason("not/selects-too-much", about, subject.key, { reasons: [first.problem] })]
        : [first.problem]
    })
  },
}

/** A headless Service forwards nothing, and some simulated add-ons declare a metrics port that they do not serve. */
const isExamined = ({ metadata, spec }: Service, port: ServicePort): boolean =>
  spec?.clusterIP !== "None" && port.name !== "metrics" && metadata.namespace !== "kube-system"

/** Whether {@link servicePorts} would notice any closed target port. It cannot tell on the host's network. */
export const arePortsExamined = (service: Service, ctx: ClusterSnapshot): boolean =>
  (service.spec?.ports ?? []).every((port) => isExamined(service, port)) &&
  !selectedBy(ctx, service).some(({ spec }) => spec.hostNetwork)

function problemOn(pod: Pod, service: Service, port: ServicePort, { runtime }: DiagnosisContext): readonly Reason[] {
  const about = {
    name: service.metadata.name,
    port: port.port,
    target: port.targetPort ?? port.port,
    pod: pod.metadata.name,
  }
  const key = serviceKey(service)
  const target = targetPortOn(pod, port)
  if (target === undefined) return [reason("not/port-name", about, key)]
  if (!isExamined(service, port)) return []
  if (runtime?.loopbackPorts(pod).includes(target)) return [reason("not/port-loopback", { ...about, target }, key)]
  const listening = runtime?.listeningPorts(pod, port.protocol ?? "TCP")
  if (!listening || listening.includes(target)) return []
  if (port.protocol === "UDP" && runtime?.listeningPorts(pod, "TCP")?.includes(target))
    return [reason("not/port-protocol", { ...about, target }, key)]
  const context = listening.length === 0 ? "none" : ""
  return [reason("not/port-closed", { ...about, target, listening: listening.join(", "), context }, key)]
}
