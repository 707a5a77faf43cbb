import { parseAddress, formatAddress } from "../../../core/base/cidr.ts"
import { equalJson, type Json } from "../../../core/base/json.ts"
import { byText } from "../../../core/api/go-json.ts"
import { isReady, isSidecar, type Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Service, ServiceSpec } from "../../../core/api/kinds/core/service/service.ts"
import { keyOf, type ApiObject } from "../../../core/api/meta.ts"
import { fromMap, matches, type LabelSelector } from "../../../core/api/selectors.ts"
import { incrementalFilter } from "../../../core/base/incremental.ts"
import { derived } from "../../../core/base/memo.ts"
import type { SourceChange, View } from "../runtime/contract.ts"

export type ServicePort = NonNullable<ServiceSpec["ports"]>[number]

export const headlessLabel = "service.kubernetes.io/headless"

/**
 * Whether the endpoints and EndpointSlice controllers manage this Service's endpoints. The endpoints of a Service
 * without a selector are managed by its user or another controller, and an ExternalName Service has none.
 */
export const hasOwnEndpoints = (service: Service): boolean =>
  service.spec?.type !== "ExternalName" && selectorOf(service) !== undefined

const selectorOf = derived(({ spec }: Service): LabelSelector | undefined =>
  spec?.selector && Object.keys(spec.selector).length > 0 ? fromMap(spec.selector) : undefined,
)

/** The Pods that a Service selects, sorted by name. */
export const selectedPods = (service: Service, view: View): readonly Pod[] =>
  selectionOf(service)(view.inNamespace<Pod>("pods", service.metadata.namespace ?? ""))

const selectionOf = derived((service: Service) => {
  const selector = selectorOf(service)
  return incrementalFilter(({ metadata }: Pod): boolean => selector !== undefined && matches(selector, metadata.labels))
})

const servicesOf = (pod: Pod, view: View): readonly string[] =>
  view
    .inNamespace<Service>("services", pod.metadata.namespace ?? "")
    .filter((service) => selectorOf(service) && matches(selectorOf(service), pod.metadata.labels))
    .map(keyOf)

/**
 * The Services whose endpoints a Pod change may affect. A change of address or readiness, or any change to a
 * terminating Pod, affects those that select the Pod. A change of labels affects those that start or stop selecting it.
 * Other updates are ignored. Upstream: endpointslice's GetPodUpdateProjectionKey.
 */
export function affectedServices(
  { object, before }: Pick<SourceChange, "object" | "before">,
  view: View,
): readonly string[] {
  const [now, old] = [object as Pod | undefined, before as Pod | undefined]
  if (!now || !old) return servicesOf((now ?? old) as Pod, view)
  const isChanged = hasChanged(old, now)
  const isRelabelled = !equalJson(labelsAndHostname(old), labelsAndHostname(now))
  if (!isRelabelled) return isChanged ? servicesOf(now, view) : []
  const [current, previous] = [servicesOf(now, view), servicesOf(old, view)]
  return isChanged ? [...new Set([...current, ...previous])] : symmetricDifference(current, previous)
}

export const symmetricDifference = (a: readonly string[], b: readonly string[]): readonly string[] => [
  ...a.filter((each) => !b.includes(each)),
  ...b.filter((each) => !a.includes(each)),
]

const hasChanged = (old: Pod, now: Pod): boolean =>
  now.metadata.deletionTimestamp !== undefined ||
  isReady(old) !== isReady(now) ||
  addressesIn(old).join() !== addressesIn(now).join()
const addressesIn = ({ status }: Pod): readonly string[] => (status?.podIPs ?? []).map(({ ip }) => ip)
const labelsAndHostname = ({ metadata, spec }: Pod): Json => [
  metadata.labels ?? {},
  spec?.hostname ?? "",
  spec?.subdomain ?? "",
]

/**
 * Whether a Pod should be listed as an endpoint. Finished Pods and Pods without an IP are not listed, and terminating
 * Pods only if `includeTerminating` is set.
 */
export function hasEndpoint({ metadata, status }: Pod, includeTerminating: boolean): boolean {
  if (status?.phase === "Failed" || status?.phase === "Succeeded") return false
  if (!status?.podIP && !status?.podIPs?.length) return false
  return includeTerminating || metadata.deletionTimestamp === undefined
}

/** A Pod's addresses of one family, in their canonical form. */
export function addressesOf(pod: Pod, family: 4 | 6): readonly string[] {
  return addressesIn(pod).flatMap((ip) => {
    const address = parseAddress(ip, true)
    return address?.family === family ? [formatAddress(address)] : []
  })
}

/** Resolves a Service port's targetPort for a Pod. A name is looked up in the ports of its containers and sidecars. */
export function targetOf(
  pod: Pick<Pod, "spec">,
  { targetPort, protocol = "TCP" }: Pick<ServicePort, "targetPort" | "protocol">,
): number | undefined {
  if (typeof targetPort === "number" || targetPort === undefined) return targetPort
  const containers = [...(pod.spec.containers ?? []), ...(pod.spec.initContainers ?? []).filter(isSidecar)]
  return containers
    .flatMap(({ ports = [] }) => ports)
    .find((port) => port.name === targetPort && (port.protocol ?? "TCP") === protocol)?.containerPort
}

/** The Pod's DNS hostname in this Service, if it has one. */
export const hostnameFor = ({ spec, metadata }: Pod, service: ApiObject): string | undefined =>
  spec?.hostname && spec.subdomain === service.metadata.name && service.metadata.namespace === metadata.namespace
    ? spec.hostname
    : undefined

export const isHeadless = ({ spec }: Service): boolean => !spec?.clusterIP || spec.clusterIP === "None"

export const targetRefOf = ({ metadata }: Pod): { kind: string; namespace: string; name: string; uid: string } => ({
  kind: "Pod",
  namespace: metadata.namespace ?? "",
  name: metadata.name,
  uid: metadata.uid ?? "",
})

interface Referring {
  readonly targetRef?: { readonly namespace?: string; readonly name?: string; readonly uid?: string }
}

/** The distinct existing Pods that endpoints refer to, sorted by name. */
export function podsBehind(endpoints: readonly Referring[], view: View): readonly Pod[] {
  const pods = endpoints.flatMap(({ targetRef }) => {
    const pod = view.get<Pod>("pods", `${targetRef?.namespace}/${targetRef?.name}`)
    return pod && pod.metadata.uid === targetRef?.uid ? [pod] : []
  })
  return [...new Set(pods)].toSorted((a, b) => byText(a.metadata.name, b.metadata.name))
}
