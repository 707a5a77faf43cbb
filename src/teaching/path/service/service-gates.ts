// The gates between a Service and the server in one of its Pods, as they are now.
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { fromMap, matches } from "../../../core/api/selectors.ts"
import { textAt } from "../../../core/base/json-path.ts"
import type { Reason } from "../../why/contract.ts"
import { subjectOf } from "../../diagnosis/blockers.ts"
import { rootCauses } from "../../diagnosis/root-causes.ts"
import { keyOf, type DiagnosisContext } from "../../diagnosis/rule.ts"
import {
  isLive,
  isServing,
  podsIn,
  selectedBy,
  serviceKey,
  targetPortOn,
  workloadNameOf,
  withoutSuperseded,
  workloadsBehind,
  type Service,
  type ServicePort,
} from "../../diagnosis/facts/pods.ts"
import { endOf, leadingTrack, type Card, type Evidence, type Gate, type Row } from "../contract.ts"
import {
  alone,
  cardOf,
  describe,
  fact,
  fieldOf,
  kubectl,
  labelTexts,
  listed,
  ownLabels,
  pair,
  unreached,
  showOpenPorts,
  words,
  wordsOf,
} from "../../diagnosis/evidence.ts"
import { allReasons } from "../../diagnosis/facts/pod-case.ts"
import { podTrack, workloadTracks } from "../pod/workload-tracks.ts"

const podsCard = (pods: readonly Pod[]): Card =>
  pods.length === 1 && pods[0]
    ? cardOf(pods[0])
    : { kind: words("count-pods-of", { count: pods.length }), name: [...new Set(pods.map(workloadNameOf))].join(", ") }

const endpointsOf = (service: Service, ctx: DiagnosisContext): readonly Pod[] =>
  selectedBy(ctx, service).filter((pod) =>
    service.spec?.publishNotReadyAddresses ? isLive(pod) && pod.status.podIP !== undefined : isServing(pod),
  )

/** One row for each term of the selector. */
function selectorRows({ spec }: Service, pod: Pod | undefined): readonly Row[] {
  const own = ownLabels(pod?.metadata.labels)
  return Object.entries(spec?.selector ?? {}).map(([key, value]) => {
    const sameKey = own.filter((label) => label.startsWith(`${key}=`))
    return pair(
      fact("selector", `${key}=${value}`),
      fact("labels", listed(sameKey.length > 0 ? sameKey : own)),
      pod?.metadata.labels?.[key] === value,
    )
  })
}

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
    sentences: [{ say: "not/service-port", about }],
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
  const blockers = ctx.blockersOf(serviceKey(service))
  const [cause] = rootCauses(blockers, [], ctx)
  const evidence = selectorEvidence(
    service,
    blockers.find(({ say }) => say === "not/no-pod-matches"),
    ctx,
  )
  const isElsewhere = evidence.field?.path === "metadata.namespace"
  const sentences = [
    isElsewhere ? words("pods-elsewhere", { name }) : cause ? wordsOf(cause) : words("no-ready-pod", { name }),
  ]
  return { name: "pods", state: "stopped", word: words("no-match"), sentences, evidence }
}

/** The selector beside the Pod that it was most likely meant for. */
function selectorEvidence(service: Service, mismatch: Reason | undefined, ctx: DiagnosisContext): Evidence {
  const { namespace = "" } = service.metadata
  const elsewhere = podsIn(ctx).find(
    (pod) =>
      pod.metadata.namespace !== namespace && matches(fromMap(service.spec?.selector ?? {}), pod.metadata.labels),
  )
  const nearest = ctx.object(textAt(mismatch?.about, "nearest")) as Pod | undefined
  const meant =
    nearest && !(elsewhere && selectorRows(service, nearest).every(({ isWrong }) => isWrong)) ? nearest : elsewhere
  if (meant && meant === elsewhere)
    return {
      cards: [cardOf(service), cardOf(meant)],
      rows: [
        ...selectorRows(service, meant),
        pair(fact("namespace", namespace), fact("namespace", meant.metadata.namespace), false),
      ],
      field: fieldOf(service, "metadata.namespace"),
      command: "kubectl get pods -A --show-labels",
    }
  const all = podsIn(ctx, namespace).flatMap(({ metadata }) => ownLabels(metadata.labels))
  const rows = meant
    ? selectorRows(service, meant)
    : [pair(fact("selector", listed(labelTexts(service.spec?.selector))), fact("labels", listed(all)), false)]
  const wrong = Object.keys(service.spec?.selector ?? {}).find((_, i) => rows[i]?.isWrong)
  return {
    cards: [cardOf(service), meant ? cardOf(meant) : { kind: words("pods-in"), name: namespace }],
    rows,
    field: fieldOf(service, `spec.selector${meant && wrong !== undefined ? `[${wrong}]` : ""}`),
    command: kubectl("get pods --show-labels", namespace),
  }
}

/** Undefined if the Service has no ready Pod. `port` is the Service's own; without it, the first that fails is taken. */
export function portGate(service: Service, port: number | string | undefined, ctx: DiagnosisContext): Gate | undefined {
  const ports = (service.spec?.ports ?? []).filter(
    (each) => port === undefined || each.port === port || each.name === port,
  )
  const isAbout = ({ say, about }: Reason): boolean =>
    say.startsWith("not/port-") && ports.some((each) => each.port === about["port"])
  const cause = ctx.blockersOf(serviceKey(service)).find((each) => allReasons([each]).some(isAbout))
  const problem = cause && allReasons([cause]).find(isAbout)
  const used = ports.find((each) => each.port === problem?.about["port"]) ?? ports[0]
  const ready = endpointsOf(service, ctx)
  const pod = ready.find(({ metadata }) => metadata.name === problem?.about["pod"]) ?? ready[0]
  if (!used || !pod) return undefined
  const target = targetPortOn(pod, used)
  const alike = ready.filter((each) => workloadNameOf(each) === workloadNameOf(pod))
  const isTooWide = cause?.say === "not/selects-too-much"
  const names = pod.spec.containers.flatMap((container) => container.ports?.flatMap(({ name }) => name ?? []) ?? [])
  const isUdp = used.protocol === "UDP"
  const asked = fact("targetPort", `${used.targetPort ?? used.port}${isUdp ? "/UDP" : ""}`)
  const open = openPorts(pod, used.protocol ?? "TCP", ctx)
  const row =
    target === undefined
      ? pair(asked, fact(words("port-names"), listed(names)), false)
      : open
        ? pair(asked, open, !cause)
        : alone(asked)
  const evidence: Evidence = {
    cards: [cardOf(service), podsCard(alike)],
    rows: [...selectorRows(service, pod), row],
    field: fieldOf(
      service,
      isTooWide
        ? "spec.selector"
        : `spec.ports[${service.spec?.ports?.indexOf(used)}].${problem?.say === "not/port-protocol" ? "protocol" : "targetPort"}`,
    ),
    command: describe(service),
  }
  if (cause)
    return {
      name: "port",
      state: "stopped",
      word: words("refused"),
      sentences: [wordsOf(cause)],
      evidence:
        problem?.say === "not/port-loopback"
          ? { ...evidence, field: undefined, command: showOpenPorts(pod) }
          : evidence,
    }
  // Without a view of the machines, nobody knows which ports are open.
  return (
    open && {
      name: "port",
      state: "passed",
      word: String(target),
      sentences: [words("port-passed", { port: target ?? "" })],
      evidence,
    }
  )
}

/** Undefined if that is not known. */
export function openPorts(pod: Pod, protocol: string, { runtime }: DiagnosisContext): Row["right"] {
  const ports = runtime?.listeningPorts(pod, protocol)
  const loopback = (runtime?.loopbackPorts(pod) ?? []).map((port) => `127.0.0.1:${port}`)
  const overTcp = protocol === "TCP" ? [] : (runtime?.listeningPorts(pod, "TCP") ?? []).map((port) => `${port}/TCP`)
  return ports && fact(words("listens-on"), listed([...ports, ...loopback, ...overTcp]))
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
