// Where a call would stop now, by the gates of its path, and whose card that is to be shown on.
import { isLoopback } from "../../../core/api/calls/service-names.ts"
import { baseName } from "../../../core/base/base-name.ts"
import { exampleAddress } from "../../../machine/net/public-sites.ts"
import { dnsService, isServing, serviceAt, targetPortOn, type Service } from "../../../teaching/diagnosis/facts/pods.ts"
import type { Values } from "../../../teaching/diagnosis/phrases.ts"
import { callGates, connectionGates } from "../../../teaching/path/call-track.ts"
import type { Gate } from "../../../teaching/path/contract.ts"
import type { CardFault } from "../../protocol/map.ts"
import { serviceKeyOf } from "../calls/workloads.ts"
import type { FoundCall } from "./manifest-calls.ts"
import type { System } from "./system.ts"

export interface CallStop {
  /** Undefined if the callee has no ready Pod, which its own card explains. */
  readonly fault: Omit<CardFault, "role"> | undefined
  /** Set if it ends by itself, as while the callee starts. */
  readonly isWaiting: boolean
  readonly policies?: string
}

/** A call that was seen may have gone straight to a Pod. */
function namedService({ stated, to = "" }: FoundCall, { ctx }: System): Service | undefined {
  const key = stated ? stated.service && serviceKeyOf(stated.service) : to
  return key?.startsWith("services/") ? serviceAt(ctx, key) : undefined
}

function gatesOf(call: FoundCall, system: System): readonly Gate[] {
  const { client, stated } = call
  const service = namedService(call, system)
  if (!client || service?.spec?.type === "ExternalName") return []
  if (!stated) return service ? connectionGates(client, service, undefined, system.ctx) : []
  const gates = callGates(client, stated, service, system.ctx)
  // With port 0, the name is only looked up.
  return stated.targets[0].port === 0 ? gates.slice(0, 1) : gates
}

const valuesOf = ({ sentences }: Gate): Values => sentences.findLast((each) => typeof each === "object")?.about ?? {}

/** A call that went straight to a Pod has no gates. Its port is not kept, so it is blocked only if every port is. */
function stopBeforePod({ from, to = "", client }: FoundCall, { workloads, ctx }: System): CallStop | undefined {
  const pod = workloads.find(({ key }) => key === to)?.pods.find(isServing)
  if (!client || !pod) return undefined
  const drops = (ctx.runtime?.listeningPorts(pod, "TCP") ?? []).map((port) =>
    ctx.runtime?.policyDrop(client, pod, "TCP", port),
  )
  const [drop] = drops.every(Boolean) ? drops : []
  if (!drop) return undefined
  const policies = drop.policies.join(", ")
  const about = { caller: baseName(from), callee: baseName(to), policies }
  return { fault: { key: drop.direction === "ingress" ? to : from, say: "policy", about }, isWaiting: false, policies }
}

/** Undefined if nothing that is known would stop it. */
export function stopOf(call: FoundCall, system: System): CallStop | undefined {
  if (!call.stated && !namedService(call, system)) return stopBeforePod(call, system)
  const gate = gatesOf(call, system).find(({ state }) => state === "stopped" || state === "waiting")
  if (!gate) return undefined
  const isWaiting = gate.state === "waiting"
  if (gate.name === "pods") return { fault: undefined, isWaiting }
  const { from, to = "", source, stated } = call
  const callee = system.cardOf(to)
  const about = { caller: baseName(from), callee: baseName(callee), host: stated?.targets[0].host ?? baseName(to) }
  const { sentences, cause, evidence } = gate
  const onCaller = { key: from, about, field: source?.field }
  const onCallee = { key: callee, about, field: evidence?.field }
  const stop = (fault: CallStop["fault"]): CallStop => ({ fault, isWaiting })

  if (cause?.subject.startsWith("networkpolicies/")) {
    const [, namespace = "", name = ""] = cause.subject.split("/")
    const { context, policies = name } = valuesOf(gate)
    const fault = {
      key: context === "ingress" && gate.name !== "name" ? callee : from,
      say: gate.name === "name" ? "dnsPolicy" : "policy",
      about: { ...about, policies },
      field: { kind: "NetworkPolicy", name, namespace, path: "spec" },
    } as const
    return { fault, isWaiting, policies: String(policies) }
  }
  if (cause?.subject === dnsService) return stop({ key: dnsService, say: "dnsDown", about })
  if (gate.name === "name" && !cause) {
    if (!to.startsWith("services/")) return stop({ ...onCallee, say: "noService", field: undefined })
    const meant = system.index.all.get(to)?.metadata
    // The Service may be what is missing, so no line is named as wrong.
    if (!meant)
      return stop({
        ...onCaller,
        say: "unknownName",
        about: { ...about, namespace: to.split("/")[1] ?? "" },
        field: undefined,
      })
    const isNeighbour = meant.namespace === call.client?.metadata.namespace
    const name = isNeighbour ? meant.name : `${meant.name}.${meant.namespace}`
    const say = isLoopback(about.host) ? "ownPod" : stated?.replaces ? "changedName" : "wrongName"
    return stop({ ...onCaller, say, about: { ...about, meant: name } })
  }
  const { port, ports } = valuesOf(gate)
  if (gate.name === "service" && port !== undefined && ports !== undefined)
    return stop({ ...onCaller, say: "wrongPort", about: { ...about, port, ports } })
  if (gate.name === "port" || gate.name === "service") return stop({ ...onCallee, say: "portClosed", sentences })
  return stop({ ...onCaller, say: "unreachable", sentences, field: evidence?.field })
}

/** Where the call stops for the caller's Pods on other nodes, whose rules or network may differ. */
export function stopOnOtherNode(call: FoundCall, system: System): CallStop | undefined {
  const pods = system.workloads.find(({ key }) => key === call.from)?.pods.filter(isServing) ?? []
  const byNode = new Map(pods.map((pod) => [pod.spec.nodeName, pod]))
  byNode.delete(call.client?.spec.nodeName)
  for (const client of byNode.values()) {
    const stop = stopOf({ ...call, client }, system)
    if (stop) return stop
  }
  return undefined
}

/** The NetworkPolicies that would drop every request from outside the cluster to a workload, if any. */
export function faultOfEntrance(key: string, { workloads, ctx }: System): CardFault | undefined {
  const { pods = [], services = [] } = workloads.find((workload) => workload.key === key) ?? {}
  const [pod, port] = [pods.find(isServing), services[0]?.spec?.ports?.[0]]
  const target = pod && port && targetPortOn(pod, port)
  if (!pod || target === undefined) return undefined
  const outsider = { ...pod, spec: { ...pod.spec, nodeName: "" }, status: { ...pod.status, podIP: exampleAddress } }
  const [name, ...others] = ctx.runtime?.policyDrop(outsider, pod, "TCP", target)?.policies ?? []
  if (name === undefined) return undefined
  const field = { kind: "NetworkPolicy", name, namespace: pod.metadata.namespace ?? "", path: "spec" }
  return {
    key,
    role: "cause",
    say: "entrancePolicy",
    about: { name: baseName(key), policies: [name, ...others].join(", ") },
    field,
  }
}
