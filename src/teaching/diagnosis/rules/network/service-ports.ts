import { groupBy } from "../../../../core/base/group.ts"
import { defineCause, type Cause, type Reason } from "../../cause.ts"
import { fieldOf, showOpenPorts, type Evidence } from "../../evidence.ts"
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
import { cardText, type Values } from "../../phrases.ts"
import { isDeleting, type Rule } from "../../rule.ts"
import { portField, targetPortEvidence, type PortCase } from "./service-evidence.ts"

const undeclaredCard = cardText("undeclaredPort", "Its Pods have no port named {{name}}")
const closedCard = cardText("closedPort", "Sends to port {{target}}, but its Pods listen on {{listening}}")

const undeclaredPort = defineCause("not/port-name", {
  text: "Service {{name}} has the targetPort {{target}}, but no container of {{pod}} has a port of that name.",
  card: ({ target = "" }) => undeclaredCard({ name: target }),
  gate: "port",
  names: { field: "targetPort", value: "target" },
  certainty: "certain",
})

const closedPort = defineCause("not/port-closed", {
  text: {
    default: "Service {{name}} forwards port {{port}} to targetPort {{target}}, but {{pod}} listens on {{listening}}.",
    none: "Service {{name}} forwards port {{port}} to targetPort {{target}}, but nothing in {{pod}} listens on a port.",
  },
  // A Pod that listens on no port at all may still be starting.
  card: (about) => (about["listening"] === "" ? undefined : closedCard(about)),
  gate: "port",
  names: { field: "targetPort", value: "target" },
  program: "unresponsive",
})

const loopbackPort = defineCause("not/port-loopback", {
  text: "The server in {{pod}} listens on 127.0.0.1:{{target}}, so only its own Pod can connect. It must listen on 0.0.0.0.",
  gate: "port",
})
const otherProtocol = defineCause("not/port-protocol", {
  text: "Service {{name}} forwards port {{port}} as UDP, but {{pod}} listens on {{target}} with TCP.",
  gate: "port",
})

const selectsTooMuch = defineCause("not/selects-too-much", {
  text: "The selector of Service {{name}} also matches the Pods of {{others}}, which cannot serve its requests.",
  gate: "port",
  role: "final",
  names: { field: "selector" },
  certainty: "doubtful",
})

/** A Service whose ready Pods do not accept connections on its target ports. */
export const servicePorts: Rule = {
  kinds: ["Service"],
  reasons(subject, ctx) {
    const service = subject.object as Service
    if (isDeleting(subject)) return []
    const byWorkload = groupBy(selectedBy(ctx, service).filter(isServing), workloadNameOf)
    const pods = [...byWorkload.values()].flatMap((alike) => alike.slice(0, podsMax))
    const byPort = (service.spec?.ports ?? []).map((port) =>
      pods.map((pod): Attempt => ({ service, port, pod, ctx, problem: problemOn({ service, port, pod, ctx }) })),
    )
    // A Service works in part while one port leads to a server, so its card stays as it is.
    const examined = byPort.flat().filter(({ port }) => isExamined(service, port))
    const isOnCard = examined.length > 0 && examined.every(({ problem }) => problem?.card)
    return byPort.flatMap((attempts) => {
      const found = problemAmong(attempts)
      return found ? [isOnCard ? found : { ...found, card: undefined }] : []
    })
  },
}

/** The Pods of one workload are alike, so only this many of each are examined. */
const podsMax = 12

type Attempt = PortCase & { readonly problem: Reason | undefined }

/** `attempts` has one port on each of the Service's Pods. */
function problemAmong(attempts: readonly Attempt[]): Reason | undefined {
  const failing = attempts.filter(({ problem }) => problem)
  const [first] = failing
  const workloads = new Set(failing.map(({ pod }) => workloadNameOf(pod)))
  if (!first?.problem || attempts.every(({ pod }) => workloads.has(workloadNameOf(pod)))) return first?.problem
  const { service, port, problem } = first
  const about = { name: service.metadata.name, port: port.port, others: [...workloads].join(", ") }
  return selectsTooMuch(about, serviceKey(service), {
    reasons: [{ ...problem, card: undefined }],
    evidence: () => ({ ...targetPortEvidence(first, false), field: fieldOf(service, "spec.selector") }),
  })
}

/** A headless Service forwards nothing, and some simulated add-ons declare a metrics port that they do not serve. */
const isExamined = ({ metadata, spec }: Service, port: ServicePort): boolean =>
  spec?.clusterIP !== "None" && port.name !== "metrics" && metadata.namespace !== "kube-system"

/** Whether {@link servicePorts} would notice any closed target port. It cannot tell on the host's network. */
export const arePortsExamined = (service: Service, ctx: ClusterSnapshot): boolean =>
  (service.spec?.ports ?? []).every((port) => isExamined(service, port)) &&
  !selectedBy(ctx, service).some(({ spec }) => spec.hostNetwork)

function problemOn(it: PortCase): Reason | undefined {
  const { service, port, pod } = it
  const { runtime } = it.ctx
  const target = targetPortOn(pod, port)
  const about = {
    name: service.metadata.name,
    port: port.port,
    target: target ?? port.targetPort ?? "",
    pod: pod.metadata.name,
  }
  const found = (cause: Cause, values: Values = {}, evidence: Partial<Evidence> = {}): Reason =>
    cause({ ...about, ...values }, serviceKey(service), {
      evidence: () => ({ ...targetPortEvidence(it, false), ...evidence }),
    })
  if (target === undefined) return found(undeclaredPort)
  if (!isExamined(service, port)) return undefined
  if (runtime?.loopbackPorts(pod).includes(target))
    return found(loopbackPort, {}, { field: undefined, command: showOpenPorts(pod) })
  const listening = runtime?.listeningPorts(pod, port.protocol ?? "TCP")
  if (!listening || listening.includes(target)) return undefined
  if (port.protocol === "UDP" && runtime?.listeningPorts(pod, "TCP")?.includes(target))
    return found(otherProtocol, {}, { field: portField(service, port, "protocol") })
  return found(closedPort, { listening: listening.join(", "), context: listening.length === 0 ? "none" : "" })
}
