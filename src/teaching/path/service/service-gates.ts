// The gates between a Service and the server in one of its Pods, as they are now.
import { subjectOf } from "../../diagnosis/blockers.ts"
import { cardOf, fact, fieldOf, kubectl, listed, pair, type Card, type Evidence } from "../../diagnosis/evidence.ts"
import {
  isLive,
  selectedBy,
  serviceKey,
  targetPortOn,
  withoutSuperseded,
  workloadsBehind,
  type Service,
  type ServicePort,
} from "../../diagnosis/facts/pods.ts"
import { words, wordsOf } from "../../diagnosis/phrases.ts"
import { rootCauses } from "../../diagnosis/root-causes.ts"
import { keyOf, type DiagnosisContext } from "../../diagnosis/rule.ts"
import { noSuchServicePort } from "../../diagnosis/rules/network/requested-port.ts"
import {
  endpointsOf,
  openPorts,
  podsCard,
  selectorRows,
  targetPortEvidence,
} from "../../diagnosis/rules/network/service-evidence.ts"
import { endOf, leadingTrack, type Gate } from "../contract.ts"
import { podTrack, workloadTracks } from "../pod/workload-tracks.ts"
import { gateAt, unreached } from "../tracks.ts"

/** `port` is the one that a client asks for, by its number or name. */
export function serviceGate(service: Service, port: number | string | undefined, from: Card, protocol = "TCP"): Gate {
  const { name } = service.metadata
  const ports = service.spec?.ports ?? []
  const numbered = ports.filter((each) => port === undefined || each.port === port || each.name === port)
  const used = numbered.find((each) => port === undefined || (each.protocol ?? "TCP") === protocol)
  if (!used && numbered[0]) return otherProtocol(service, numbered[0], from, protocol)
  const offered = listed(ports.map((each) => (typeof port === "string" ? (each.name ?? each.port) : each.port)))
  const evidence: Evidence | undefined =
    port === undefined
      ? undefined
      : {
          cards: [from, cardOf(service)],
          rows: [pair(fact("port", port), fact("ports", offered), used !== undefined)],
          field: fieldOf(service, `spec.ports[${Math.max(0, ports.indexOf(used as ServicePort))}].port`),
          command: kubectl(`get service ${name}`, service.metadata.namespace),
        }
  if (used || port === undefined)
    return {
      name: "service",
      state: "passed",
      word: used ? `${name}:${used.port}` : name,
      sentences: [words("service-passed", { name })],
      evidence,
    }
  const about = { name, port, ports: ports.map((each) => each.port).join(", ") }
  return {
    name: "service",
    state: "stopped",
    word: words("no-port", { port }),
    sentences: [wordsOf(noSuchServicePort(about, serviceKey(service)))],
    evidence,
  }
}

function otherProtocol(service: Service, offered: ServicePort, from: Card, protocol: string): Gate {
  const { port, protocol: own = "TCP" } = offered
  return {
    name: "service",
    state: "stopped",
    word: words("no-port", { port: `${port}/${protocol}` }),
    sentences: [words("other-protocol", { name: service.metadata.name, port, own, protocol })],
    evidence: {
      cards: [from, cardOf(service)],
      rows: [
        pair(fact("port", port), fact("port", port), true),
        pair(fact("protocol", protocol), fact("protocol", own), false),
      ],
      field: fieldOf(service, `spec.ports[${service.spec?.ports?.indexOf(offered)}].protocol`),
      command: kubectl(`get service ${service.metadata.name}`, service.metadata.namespace),
    },
  }
}

/** Undefined for a Service without a selector, whose endpoints someone else manages. */
export function podsGate(service: Service, ctx: DiagnosisContext): Gate | undefined {
  const { name, namespace = "" } = service.metadata
  if (Object.keys(service.spec?.selector ?? {}).length === 0 || service.spec?.type === "ExternalName") return undefined
  const pods = selectedBy(ctx, service).filter(isLive)
  const ready = endpointsOf(service, ctx)
  const word = words("ready-of", { ready: ready.length, all: pods.length })
  const [field, command] = [fieldOf(service, "spec.selector"), kubectl("get pods --show-labels", namespace)]
  if (ready.length > 0) {
    const evidence = {
      cards: [cardOf(service), podsCard(pods)] as const,
      rows: selectorRows(service, ready[0]),
      field,
      command,
    }
    return {
      name: "pods",
      state: "passed",
      word,
      sentences: [words("pods-passed", { name, count: ready.length })],
      evidence,
    }
  }
  const owners =
    pods.length > 0 ? [] : workloadsBehind(ctx, service).flatMap((each) => subjectOf(keyOf(each), ctx) ?? [])
  const tracks = [
    ...withoutSuperseded(pods, ctx)
      .slice(0, 5)
      .map((pod) => podTrack(pod, ctx)),
    ...owners.flatMap((owner) => workloadTracks(owner, ctx)),
  ]
  const track = leadingTrack({ tracks })
  const end = track && endOf(track)
  if (end) return { ...end, name: "pods", word, sentences: [words("no-ready-pod", { name }), ...end.sentences] }
  const [cause] = rootCauses(ctx.blockersOf(serviceKey(service)).filter(({ gate }) => gate !== "balancer"))
  const stopped = { name: "pods", state: "stopped", word: words("no-match") } as const
  return cause ? { ...gateAt("pods", cause), ...stopped } : { ...stopped, sentences: [words("no-ready-pod", { name })] }
}

/** Undefined if the Service has no ready Pod. `port` is the Service's own; without it, the first that fails is taken. */
export function portGate(service: Service, port: number | string | undefined, ctx: DiagnosisContext): Gate | undefined {
  const ports = (service.spec?.ports ?? []).filter(
    (each) => port === undefined || each.port === port || each.name === port,
  )
  const cause = ctx
    .blockersOf(serviceKey(service))
    .find(
      ({ gate, about }) => gate === "port" && (!("port" in about) || ports.some((each) => each.port === about["port"])),
    )
  const [[used], [pod]] = [ports, endpointsOf(service, ctx)]
  if (!used || !pod) return undefined
  if (cause) return { ...gateAt("port", cause), word: cause.word ?? words("refused") }
  const target = targetPortOn(pod, used) ?? ""
  // Without a view of the machines, nobody knows which ports are open.
  return (
    openPorts(pod, used.protocol ?? "TCP", ctx) && {
      name: "port",
      state: "passed",
      word: String(target),
      sentences: [words("port-passed", { port: target })],
      evidence: targetPortEvidence({ service, port: used, pod, ctx }, true),
    }
  )
}

/** From the Service to the port of its Pods. */
export const backendGates = (
  service: Service,
  port: number | string | undefined,
  from: Card,
  ctx: DiagnosisContext,
): readonly Gate[] =>
  [
    serviceGate(service, port, from),
    podsGate(service, ctx),
    portGate(service, port, ctx) ?? (ctx.runtime && service.spec?.ports?.length ? unreached("port") : undefined),
  ].flatMap((gate) => gate ?? [])
