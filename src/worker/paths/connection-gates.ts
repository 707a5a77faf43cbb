// The gates of one connection, from the hops that were recorded. The present state only explains a recorded stop.
import { coversAddress } from "../../core/base/cidr.ts"
import { textAt } from "../../core/base/json-path.ts"
import { serviceCidr } from "../../kubernetes/apiserver/services/ranges.ts"
import type { Reason } from "../../teaching/diagnosis/cause.ts"
import {
  alone,
  cardOf,
  fact,
  fieldOf,
  kubectl,
  listed,
  pair,
  requestCard,
  scopeCard,
  showOpenPorts,
  type Evidence,
} from "../../teaching/diagnosis/evidence.ts"
import {
  podKey,
  selectedBy,
  serviceAt,
  serviceKey,
  targetPortOn,
  type Service,
} from "../../teaching/diagnosis/facts/pods.ts"
import { words, wordsOf } from "../../teaching/diagnosis/phrases.ts"
import type { DiagnosisContext } from "../../teaching/diagnosis/rule.ts"
import { noSuchNodePort, noSuchPodPort } from "../../teaching/diagnosis/rules/network/requested-port.ts"
import { openPorts } from "../../teaching/diagnosis/rules/network/service-evidence.ts"
import { localPolicy } from "../../teaching/diagnosis/rules/network/service-notes.ts"
import { machineEvidence } from "../../teaching/diagnosis/rules/node/machine-evidence.ts"
import { staleRules } from "../../teaching/diagnosis/rules/node/node-network.ts"
import type { Gate } from "../../teaching/path/contract.ts"
import { manualEndpointsEvidence } from "../../teaching/path/service/manual-endpoints.ts"
import { podsGate, portGate, serviceGate } from "../../teaching/path/service/service-gates.ts"
import { unreached } from "../../teaching/path/tracks.ts"
import type { ConnectionTrace } from "../observers/packets/connection-trace.ts"
import type { PathHop } from "../protocol/request-path.ts"
import { destinationAfter, failedHop, hopsOf, hopWords, podAt, policyGateOf, stoppedEarlier } from "./sent.ts"

/** For a request that has reached a Pod of a Service which has none now. */
export const podChosen: Gate = { name: "pods", state: "passed", sentences: [words("pod-chosen")] }

/** The Service that a connection goes through, and the port of it that was asked for. */
export interface Backend {
  readonly service: Service
  readonly port: number | string | undefined
}

const nodePortMin = 30_000

/** kube-proxy's comments begin with "default/web" or "default/web:http". */
const serviceComment = /--comment "?([\w.-]+\/[\w.-]+)(?::([\w-]+))?/

function backendOf(trace: ConnectionTrace, ctx: DiagnosisContext): Backend | undefined {
  const { address, port } = trace.departure.to
  const services = ctx.list("services") as readonly Service[]
  const addressed = services.find(({ spec }) => spec?.clusterIP === address)
  if (addressed) return { service: addressed, port }
  const rules = hopsOf(trace).flatMap((hop) => hop.rules)
  const [, key, portName] = rules.map((rule) => serviceComment.exec(rule)).find(Boolean) ?? []
  const service = serviceAt(ctx, `services/${key}`)
  return service && { service, port: portName ?? service.spec?.ports?.[0]?.port }
}

/** From the client to the socket of its server. */
export function connectionGates(trace: ConnectionTrace, ctx: DiagnosisContext): readonly Gate[] {
  const backend = backendOf(trace, ctx)
  return [
    ...balancerGates(trace, ctx),
    ...(backend
      ? serviceGates(trace, backend, ctx)
      : [...nodePortGates(trace, ctx), ...vacantAddressGates(trace, ctx)]),
    ...deliveryGates(trace, backend, ctx),
  ]
}

export function balancerGates(trace: ConnectionTrace, ctx: DiagnosisContext): readonly Gate[] {
  const hop = hopsOf(trace).find(({ kind }) => kind === "balancer" || kind === "balancerDrop")
  if (!hop) return []
  const { address, port } = trace.departure.to
  if (!hop.failed) return [{ name: "balancer", state: "passed", word: address, sentences: [hopWords(hop)] }]
  const service = (ctx.list("services") as readonly Service[]).find(({ status }) =>
    status?.loadBalancer?.ingress?.some(({ ip }) => ip === address),
  )
  const own = service && serviceGate(service, port, requestCard)
  return [
    own?.state === "stopped"
      ? { ...own, name: "balancer" }
      : {
          name: "balancer",
          state: "stopped",
          word: words("dropped"),
          sentences: [hopWords(hop)],
          evidence: service && sourceRangesEvidence(service, trace),
        },
  ]
}

function sourceRangesEvidence(service: Service, { departure: { source } }: ConnectionTrace): Evidence | undefined {
  const ranges = service.spec?.loadBalancerSourceRanges ?? []
  if (ranges.length === 0 || ranges.some((range) => coversAddress(range, source))) return undefined
  return {
    cards: [requestCard, cardOf(service)],
    rows: [pair(fact(words("address"), source), fact("loadBalancerSourceRanges", listed(ranges)), false)],
    field: fieldOf(service, "spec.loadBalancerSourceRanges"),
    command: kubectl(`get service ${service.metadata.name} -o yaml`, service.metadata.namespace),
  }
}

function serviceGates(trace: ConnectionTrace, { service, port }: Backend, ctx: DiagnosisContext): readonly Gate[] {
  const [hops, failed] = [hopsOf(trace), failedHop(trace)]
  if (failed && trace.departure.to.protocol === "icmp")
    return [
      {
        name: "service",
        state: "stopped",
        word: words("no-answer"),
        sentences: [words("no-ping", { name: service.metadata.name })],
      },
    ]
  const own = serviceGate(service, port, requestCard, trace.departure.to.protocol.toUpperCase())
  const pods = podsGate(service, ctx)
  const passed: Gate = {
    name: "service",
    state: "passed",
    word: service.metadata.name,
    sentences: [words("service-passed", { name: service.metadata.name })],
  }
  const entered = own.state === "passed" ? own : passed
  if (!failed || hops.some(({ kind }) => kind === "dnat" || kind === "sendReused"))
    return [entered, ...(pods ? [pods.state === "passed" ? pods : podChosen] : [])]
  const rule = failed.rules.join()
  const then = words("no-endpoints", { name: service.metadata.name })
  if (rule.includes("has no local endpoints")) return [entered, noLocalEndpoint(service, failed, ctx)]
  if (!rule.includes("has no endpoints"))
    return own.state === "stopped" ? [own, unreached("pods")] : withoutRule(service, failed, ctx)
  if (pods && pods.state !== "passed") return [entered, { ...pods, state: "stopped" }]
  // A Pod without the named port is no endpoint, although it is ready.
  const named = portGate(service, port, ctx)
  if (pods && named?.state === "stopped") return [entered, pods, named]
  const [late] = [...ctx.blockersOf(serviceKey(service)), ...staleRules(failed.place.host, service, ctx)]
  const stopped = { name: "pods", state: "stopped", word: words("none") } as const
  if (!pods) return [entered, { ...stopped, sentences: [then], evidence: manualEndpointsEvidence(service, port, ctx) }]
  return [entered, late ? { ...stopped, sentences: [then, wordsOf(late)] } : stoppedEarlier("pods", stopped.word, then)]
}

/** The Service has the port now, but the node had no rule for it. */
function withoutRule(service: Service, failed: PathHop, ctx: DiagnosisContext): readonly Gate[] {
  // Another rule or a fault has stopped the packet before a Service's rule could apply.
  if (!["noRoute", "noNextHop", "unreachable"].includes(failed.kind)) return []
  const then = words("no-rule", { name: service.metadata.name, node: failed.place.host })
  const [stale] = staleRules(failed.place.host, service, ctx)
  const evidence = stale && {
    cards: [{ kind: "Node", name: failed.place.host }] as const,
    rows: [alone(fact(words("rule-for", { name: service.metadata.name }), listed([])), true)],
    command: "kubectl get pods -n kube-system -l k8s-app=kube-proxy -o wide",
  }
  return [
    stale
      ? { name: "service", state: "stopped", word: words("no-rule-word"), sentences: [then, wordsOf(stale)], evidence }
      : stoppedEarlier("service", words("no-rule-word"), then),
  ]
}

function noLocalEndpoint(service: Service, { place: { host } }: PathHop, ctx: DiagnosisContext): Gate {
  const policy = service.spec?.internalTrafficPolicy === "Local" ? "internalTrafficPolicy" : "externalTrafficPolicy"
  const nodes = selectedBy(ctx, service).flatMap(({ spec }) => spec.nodeName ?? [])
  const about = { name: service.metadata.name, field: policy, nodes: [...new Set(nodes)].join(", ") }
  const evidence: Evidence = {
    cards: [requestCard, cardOf(service)],
    rows: [
      pair(fact(words("arrives-on"), host), fact(words("pods-on"), listed(nodes)), false),
      { right: fact(policy, "Local"), isWrong: true },
    ],
    field: fieldOf(service, `spec.${policy}`),
    command: kubectl("get pods -o wide", service.metadata.namespace),
  }
  return {
    name: "pods",
    state: "stopped",
    word: words("dropped"),
    sentences: [wordsOf(localPolicy(about, serviceKey(service)))],
    evidence,
  }
}

/** A node refuses a port of the range for which no Service has a rule. */
function nodePortGates(trace: ConnectionTrace, ctx: DiagnosisContext): readonly Gate[] {
  const { address, port } = trace.departure.to
  if (failedHop(trace)?.kind !== "noSocket" || port < nodePortMin || podAt(address, ctx) || address.startsWith("127."))
    return []
  const inUse = (ctx.list("services") as readonly Service[]).flatMap(
    ({ spec }) => spec?.ports?.flatMap(({ nodePort }) => nodePort ?? []) ?? [],
  )
  const cause = wordsOf(noSuchNodePort({ port }, ""))
  if (inUse.includes(port)) return [stoppedEarlier("service", words("refused"), cause)]
  const cards = [requestCard, scopeCard()] as const
  const evidence = {
    cards,
    rows: [pair(fact("port", port), fact("nodePorts", listed(inUse)), false)],
    command: "kubectl get services -A",
  }
  return [{ name: "service", state: "stopped", word: words("refused"), sentences: [cause], evidence }]
}

/** An address of the Services' range means nothing without its Service, whatever drops the packet later. */
function vacantAddressGates(trace: ConnectionTrace, ctx: DiagnosisContext): readonly Gate[] {
  const { address } = trace.departure.to
  if (!failedHop(trace) || !coversAddress(serviceCidr, address)) return []
  const cause = words("no-service-at", { address })
  const hadRule = hopsOf(trace).some(({ rules }) => rules.some((rule) => serviceComment.test(rule)))
  if (hadRule) return [stoppedEarlier("service", words("not-found"), cause)]
  const inUse = (ctx.list("services") as readonly Service[]).flatMap(({ spec }) => spec?.clusterIP ?? [])
  const evidence = {
    cards: [requestCard, scopeCard()] as const,
    rows: [pair(fact(words("address"), address), fact("clusterIPs", listed(inUse, address)), false)],
    command: "kubectl get services -A",
  }
  return [{ name: "service", state: "stopped", word: words("not-found"), sentences: [cause], evidence }]
}

/** The policy, the network if it has failed, and the port. */
export function deliveryGates(
  trace: ConnectionTrace,
  backend: Backend | undefined,
  ctx: DiagnosisContext,
): readonly Gate[] {
  const failed = failedHop(trace)
  const policy = policyGateOf(trace, ctx)
  const isLost = failed && !failed.isReply && !["denied", "noSocket", "processHung", "reset"].includes(failed.kind)
  return [
    ...(policy ? [policy] : []),
    ...(isLost
      ? [networkGate(failed, backend ? staleRules(trace.clientPlace.host, backend.service, ctx) : [], ctx)]
      : []),
    ...(trace.departure.to.protocol === "icmp" ? [] : [socketGate(trace, backend, ctx)]),
  ]
}

/** `causes` explain why the packet was sent that way. */
function networkGate(hop: PathHop, causes: readonly Reason[], ctx: DiagnosisContext): Gate {
  const { kind, place, rules, about } = hop
  const host = textAt(about, "host") || place.host
  const evidence: Evidence | undefined = kind.startsWith("host")
    ? machineEvidence(host, "machine", ctx)
    : rules[0] === undefined
      ? undefined
      : {
          cards: [{ kind: "Node", name: host }],
          rows: [alone(fact(place.kind === "route" ? "route" : "iptables", rules[0]), true)],
          command: `ssh ${host} ${place.kind === "route" ? "ip route" : "iptables-save"}`,
        }
  return {
    name: "network",
    state: "stopped",
    word: words(kind === "rejected" ? "refused" : "dropped"),
    sentences: [...causes.map(wordsOf), hopWords(hop)],
    evidence,
  }
}

function socketGate(trace: ConnectionTrace, backend: Backend | undefined, ctx: DiagnosisContext): Gate {
  const hop = hopsOf(trace).findLast(({ kind }) => ["socket", "noSocket", "processHung", "reset"].includes(kind))
  if (!hop) return { name: "port", state: "waiting", sentences: [words("no-answer-yet")] }
  const { address, port, protocol } = destinationAfter(hop, trace)
  const now = backend && portGate(backend.service, backend.port, ctx)
  if (hop.kind !== "noSocket")
    return {
      name: "port",
      state: "passed",
      word: String(port),
      sentences: [words("port-passed", { port })],
      evidence: now?.state === "passed" ? now.evidence : undefined,
    }
  if (now?.state === "stopped") return now
  const pod = podAt(address, ctx)
  const open = pod && openPorts(pod, protocol.toUpperCase(), ctx)
  const isStillClosed = pod && ctx.runtime?.listeningPorts(pod, protocol)?.includes(port) === false
  const refused = { name: "port", state: "stopped", word: words("refused") } as const
  if (!pod)
    return hop.place.kind === "pod"
      ? stoppedEarlier("port", refused.word, hopWords(hop))
      : { ...refused, sentences: [hopWords(hop)] }
  if (ctx.runtime && (!isStillClosed || now?.state === "passed"))
    return stoppedEarlier("port", refused.word, hopWords(hop))
  const evidence = open && {
    cards: [requestCard, cardOf(pod)] as const,
    rows: [pair(fact("port", port), open, false)],
    command: showOpenPorts(pod),
  }
  const headless = (ctx.list("services", pod.metadata.namespace) as readonly Service[]).find(
    (each) =>
      each.spec?.clusterIP === "None" &&
      each.spec.ports?.some((own) => own.port === port && targetPortOn(pod, own) !== port) &&
      selectedBy(ctx, each).includes(pod),
  )
  const hint = headless ? [words("headless", { name: headless.metadata.name })] : []
  return {
    ...refused,
    sentences: [wordsOf(noSuchPodPort({ name: pod.metadata.name, port }, podKey(pod))), ...hint],
    evidence,
  }
}
