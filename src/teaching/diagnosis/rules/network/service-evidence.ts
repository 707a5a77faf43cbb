// A Service beside the Pods that it selects.
import type { Pod } from "../../../../core/api/kinds/core/pod/types.ts"
import {
  alone,
  cardOf,
  describe,
  fact,
  fieldOf,
  listed,
  ownLabels,
  pair,
  type Card,
  type Evidence,
  type Field,
  type Row,
} from "../../evidence.ts"
import {
  isLive,
  isServing,
  selectedBy,
  targetPortOn,
  workloadNameOf,
  type Service,
  type ServicePort,
} from "../../facts/pods.ts"
import { words } from "../../phrases.ts"
import type { DiagnosisContext } from "../../rule.ts"

export const podsCard = (pods: readonly Pod[]): Card =>
  pods.length === 1 && pods[0]
    ? cardOf(pods[0])
    : { kind: words("count-pods-of", { count: pods.length }), name: [...new Set(pods.map(workloadNameOf))].join(", ") }

export const endpointsOf = (service: Service, ctx: DiagnosisContext): readonly Pod[] =>
  selectedBy(ctx, service).filter((pod) =>
    service.spec?.publishNotReadyAddresses ? isLive(pod) && pod.status.podIP !== undefined : isServing(pod),
  )

/** One row for each term of the selector. */
export function selectorRows({ spec }: Service, pod: Pod | undefined): readonly Row[] {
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

/** Undefined if that is not known. */
export function openPorts(pod: Pod, protocol: string, { runtime }: DiagnosisContext): Row["right"] {
  const ports = runtime?.listeningPorts(pod, protocol)
  const loopback = (runtime?.loopbackPorts(pod) ?? []).map((port) => `127.0.0.1:${port}`)
  const overTcp = protocol === "TCP" ? [] : (runtime?.listeningPorts(pod, "TCP") ?? []).map((port) => `${port}/TCP`)
  return ports && fact(words("listens-on"), listed([...ports, ...loopback, ...overTcp]))
}

export interface PortCase {
  readonly service: Service
  readonly port: ServicePort
  /** One of the Service's endpoints. */
  readonly pod: Pod
  readonly ctx: DiagnosisContext
}

/** The target port, beside the ports that the Pod has. */
export function targetPortEvidence({ service, port, pod, ctx }: PortCase, isOpen: boolean): Evidence {
  const alike = endpointsOf(service, ctx).filter((each) => workloadNameOf(each) === workloadNameOf(pod))
  const names = pod.spec.containers.flatMap((container) => container.ports?.flatMap(({ name }) => name ?? []) ?? [])
  const asked = fact("targetPort", `${port.targetPort ?? port.port}${port.protocol === "UDP" ? "/UDP" : ""}`)
  const open = openPorts(pod, port.protocol ?? "TCP", ctx)
  const offered = targetPortOn(pod, port) === undefined ? fact(words("port-names"), listed(names)) : open
  return {
    cards: [cardOf(service), podsCard(alike)],
    rows: [...selectorRows(service, pod), offered ? pair(asked, offered, isOpen) : alone(asked)],
    field: portField(service, port, "targetPort"),
    command: describe(service),
  }
}

export const portField = (service: Service, port: ServicePort, name: string): Field =>
  fieldOf(service, `spec.ports[${service.spec?.ports?.indexOf(port)}].${name}`)
