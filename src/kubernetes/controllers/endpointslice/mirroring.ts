import type { Endpoints } from "../../../core/api/kinds/core/endpoints.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import type { EndpointSlice } from "../../../core/api/kinds/discovery/endpoint-slice.ts"
import { collectionPath, objectPath } from "../../../core/api/path.ts"
import { groupBy } from "../../../core/base/group.ts"
import { equalJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import { triggerTimeAnnotation } from "../endpoints/trigger-time.ts"
import { readOf, settled, sources, type Controller, type Write } from "../runtime/contract.ts"
import { removal } from "./endpointslice.ts"
import { manager, serviceLabel } from "./slices.ts"

const managerName = "endpointslicemirroring-controller.k8s.io"
const endpointsMax = 1_000
const unmirroredAnnotations: readonly string[] = [
  triggerTimeAnnotation,
  "kubectl.kubernetes.io/last-applied-configuration",
]

/**
 * Copies the Endpoints that a user writes for a Service without a selector into EndpointSlices, which is what kube-proxy
 * reads. Upstream: pkg/controller/endpointslicemirroring.
 */
export const endpointSliceMirroring: Controller = {
  name: "endpointslice-mirroring",
  account: "endpointslicemirroring-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["services", "endpoints", "endpointSlices"],
  wakes({ source, key, object, before }, view) {
    if (source === "endpointSlices")
      return [...new Set([object, before].flatMap((slice) => (slice ? (mirroredKeyOf(slice) ?? []) : [])))]
    // The Endpoints of a Service with a selector change often, and are never mirrored.
    return source === "endpoints" && view.get<Service>("services", key)?.spec?.selector ? [] : [key]
  },
  reconcile(key, view) {
    const [namespace = "", name = ""] = key.split("/")
    const service = view.get<Service>("services", key)
    const endpoints = view.get<Endpoints>("endpoints", key)
    const isMirrored = service && !service.spec?.selector && endpoints && shouldMirror(endpoints)
    const unmatched = view
      .inNamespace<EndpointSlice>("endpointSlices", namespace)
      .filter((slice) => mirroredKeyOf(slice) === key && slice.metadata.deletionTimestamp === undefined)
    const writes: Write[] = []
    for (const desired of isMirrored ? slicesOf(endpoints) : []) {
      const index = unmatched.findIndex(({ addressType }) => addressType === desired.addressType)
      const [existing] = index < 0 ? [] : unmatched.splice(index, 1)
      if (!existing || !isCurrent(existing, desired)) writes.push(writeOf(desired, existing))
    }
    writes.push(...unmatched.map(removal))
    if (writes.length === 0) return settled
    const read = [service, endpoints].flatMap((object) => (object ? [readOf(object)] : []))
    return { type: "write", writes, because: { say: "endpointslice/mirrored", about: { namespace, name }, read } }
  },
}

function mirroredKeyOf({ metadata: { namespace, labels = {} } }: Pick<EndpointSlice, "metadata">): string | undefined {
  return labels[manager.label] === managerName ? `${namespace}/${labels[serviceLabel]}` : undefined
}

const shouldMirror = ({ metadata: { labels, annotations, deletionTimestamp } }: Endpoints): boolean =>
  deletionTimestamp === undefined &&
  labels?.["endpointslice.kubernetes.io/skip-mirror"] !== "true" &&
  annotations?.["control-plane.alpha.kubernetes.io/leader"] === undefined

type Desired = ReturnType<typeof slicesOf>[number]

/** One slice for each address type and list of ports. */
function slicesOf({ metadata: { name, namespace = "", uid = "", labels, annotations = {} }, subsets = [] }: Endpoints) {
  const metadata = {
    generateName: `${name}-`,
    namespace,
    labels: { ...labels, [serviceLabel]: name, [manager.label]: managerName },
    annotations: Object.fromEntries(
      Object.entries(annotations).filter(([key]) => !unmirroredAnnotations.includes(key)),
    ),
    ownerReferences: [{ apiVersion: "v1", kind: "Endpoints", name, uid, controller: true, blockOwnerDeletion: true }],
  }
  const entries = subsets.flatMap(({ addresses = [], notReadyAddresses = [], ports = [] }) =>
    [...addresses, ...notReadyAddresses].map(({ ip, ...rest }, i) => ({
      addressType: ip.includes(":") ? "IPv6" : "IPv4",
      ports: ports.map((port) => ({ name: "", ...port })),
      endpoint: { addresses: [ip], conditions: { ready: i < addresses.length }, ...rest },
    })),
  )
  const groups = groupBy(entries, ({ addressType, ports }) => JSON.stringify([addressType, ports]))
  return [...groups.values()].map((group) => ({
    apiVersion: "discovery.k8s.io/v1",
    kind: "EndpointSlice",
    metadata,
    addressType: group[0]?.addressType,
    ports: group[0]?.ports ?? [],
    endpoints: group.slice(0, endpointsMax).map(({ endpoint }) => endpoint),
  }))
}

function isCurrent(existing: EndpointSlice, desired: Desired): boolean {
  const contentOf = ({ metadata, ports, endpoints }: EndpointSlice | Desired): Json =>
    [metadata.labels, metadata.annotations ?? {}, metadata.ownerReferences, ports ?? [], endpoints] as unknown as Json
  return equalJson(contentOf(existing), contentOf(desired))
}

function writeOf(desired: Desired, existing: EndpointSlice | undefined): Write {
  const { namespace } = desired.metadata
  const body = { ...desired, metadata: { ...existing?.metadata, ...desired.metadata } } as unknown as JsonObject
  const sees = { source: "endpointSlices" } as const
  return existing
    ? { method: "PUT", path: objectPath(sources.endpointSlices, namespace, existing.metadata.name), body, sees }
    : { method: "POST", path: collectionPath(sources.endpointSlices, namespace), body, sees }
}
