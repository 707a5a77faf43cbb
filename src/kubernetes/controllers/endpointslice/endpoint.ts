import { equalJson, type Json } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import type { EndpointSlice } from "../../../core/api/kinds/discovery/endpoint-slice.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import { isReady, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { addressesOf, hostnameFor, isHeadless, targetOf, targetRefOf } from "../endpoints/service-pods.ts"

export type Endpoint = NonNullable<EndpointSlice["endpoints"]>[number]
export type Port = NonNullable<EndpointSlice["ports"]>[number]

export const zoneOf = ({ metadata }: Node): string => metadata.labels?.["topology.kubernetes.io/zone"] ?? ""

/**
 * Converts a Pod to an endpoint. A terminating Pod may still be serving, but is not ready unless the Service sets
 * `publishNotReadyAddresses`.
 */
export function endpointOf(pod: Pod, node: Node | undefined, service: Service, addressType: string): Endpoint {
  const serving = isReady(pod)
  const terminating = pod.metadata.deletionTimestamp !== undefined
  const ready = service.spec?.publishNotReadyAddresses === true || (serving && !terminating)
  const zone = node && zoneOf(node)
  const hostname = hostnameFor(pod, service)
  return {
    addresses: [...addressesOf(pod, addressType === "IPv6" ? 6 : 4)],
    conditions: { ready, serving, terminating },
    ...(hostname === undefined ? {} : { hostname }),
    targetRef: targetRefOf(pod),
    ...(pod.spec.nodeName ? { nodeName: pod.spec.nodeName } : {}),
    ...(zone ? { zone } : {}),
  }
}

/**
 * A Pod's ports for a Service, in the Service's order (upstream orders them by a hash). Named ports that no container
 * has are omitted.
 */
export function portsOf(service: Service, pod: Pick<Pod, "spec">): readonly Port[] {
  const ports = service.spec?.ports ?? []
  if (ports.length === 0 && isHeadless(service)) return []
  return ports.flatMap((port) => {
    const target = targetOf(pod, port)
    if (target === undefined) return []
    const { name = "", protocol = "TCP", appProtocol } = port
    return [{ name, port: target, protocol, ...(appProtocol === undefined ? {} : { appProtocol }) }]
  })
}

/** A string that identifies an endpoint by its addresses, hostname and Pod. Upstream: endpointslice's EndpointSet. */
export const hashOf = derived(({ addresses, hostname = "", targetRef }: Endpoint): string =>
  JSON.stringify([addresses.toSorted(), hostname, targetRef?.namespace ?? "", targetRef?.name ?? ""]),
)

/**
 * Whether two endpoints with the same `hashOf` also have the same node, zone, conditions and target. Hints are ignored.
 */
export function equalBeyondHash(a: Endpoint, b: Endpoint): boolean {
  const facts = ({ nodeName, zone, conditions = {}, targetRef }: Endpoint): Json => {
    const { resourceVersion: _revision, ...target } = targetRef ?? {}
    return [
      nodeName ?? null,
      zone ?? null,
      conditions.ready ?? null,
      conditions.serving ?? null,
      conditions.terminating ?? null,
      targetRef ? target : null,
    ]
  }
  return a === b || equalJson(facts(a), facts(b))
}
