import { incrementalFilter } from "../../../core/base/incremental.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import type { EndpointSlice } from "../../../core/api/kinds/discovery/endpoint-slice.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { keyOf } from "../../../core/api/meta.ts"
import { collectionPath, objectPath } from "../../../core/api/path.ts"
import { involving } from "../../client/event-correlation.ts"
import { conditionIn } from "../conditions.ts"
import {
  readMax,
  readOf,
  serverMessagePlaceholder,
  settled,
  sources,
  type Controller,
  type Plan,
  type ControllerEvent,
  type View,
  type Write,
} from "../runtime/contract.ts"
import { hasEndpoint, hasOwnEndpoints, podsBehind, selectedPods, affectedServices } from "../endpoints/service-pods.ts"
import { triggerTime, triggerTimeAnnotation, type TriggerTimes } from "../endpoints/trigger-time.ts"
import type { Changes, Draft } from "./changes.ts"
import { hashOf, type Endpoint } from "./endpoint.ts"
import { groupsOf } from "./groups.ts"
import { changesOf, manager, serviceLabel } from "./slices.ts"
import { checkEndpointSliceWrites } from "./invariants.ts"

/**
 * The EndpointSlice controller: lists a Service's Pods in slices of up to 100 endpoints. A Service is reconciled when
 * it changes, when a Pod's address, readiness, deletion or labels change, when one of its slices changes (upstream
 * waits a second first), and when a Node appears that already has its Pods. Other Node changes are ignored, so a Pod's
 * zone is only updated by a reconcile for another reason. For a Service without a selector, see mirroring.ts.
 */
export const endpointSlice: Controller = {
  name: "endpointslice",
  account: "endpointslice-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: ["services", "pods", "endpointSlices", "nodes"],
  wakes(seen, view) {
    if (seen.source === "services") return [seen.key]
    if (view.now === view.beganAt) return []
    if (seen.source === "pods") return affectedServices(seen, view)
    if (seen.source === "endpointSlices")
      return [
        ...new Set([seen.object, seen.before].flatMap((slice) => serviceKeyOf(slice as EndpointSlice | undefined))),
      ]
    return seen.before
      ? []
      : view
          .by<Pod>("pods", "node", seen.key)
          .flatMap((pod) => affectedServices({ object: pod, before: undefined }, view))
  },
  checkWrites: checkEndpointSliceWrites,
  reconcile(key, view) {
    const service = view.get<Service>("services", key)
    if (!service) return { ...settled, remember: { [key]: null } }
    if (!hasOwnEndpoints(service)) return settled
    const pods = selectedPods(service, view)
    const { at, times } = triggerTime(service, pods, view.memory<TriggerTimes>(key))
    return { ...bringUpToDate(service, pods, at, view), remember: { [key]: times } }
  },
}

/** The key of a slice's Service, if this controller manages the slice. */
export function serviceKeyOf(slice: Pick<EndpointSlice, "metadata"> | undefined): readonly string[] {
  const name = slice?.metadata.labels?.[serviceLabel]
  return slice && name && slice.metadata.labels?.[manager.label] === manager.name
    ? [`${slice.metadata.namespace}/${name}`]
    : []
}

function bringUpToDate(service: Service, pods: readonly Pod[], at: string | undefined, view: View): Plan {
  const { namespace = "", name } = service.metadata
  const existing = view
    .inNamespace<EndpointSlice>("endpointSlices", namespace)
    .filter((slice) => slice.metadata.deletionTimestamp === undefined && serviceKeyOf(slice).includes(keyOf(service)))
  const types = addressTypes(service)
  const stale = existing.filter(({ addressType }) => !types.includes(addressType))
  const changes = types.map((type) =>
    changesOf(
      service,
      type,
      groupsOf(service, type, pods, view.list<Node>("nodes")),
      existing.filter(({ addressType }) => addressType === type),
    ),
  )
  const writes = [...changes.flatMap((each) => writesOf(each, service, at)), ...stale.map((slice) => removal(slice))]
  if (writes.length === 0) return settled
  const changedPods = podsBehind(
    changes.flatMap((each) => newEndpoints(each, existing)),
    view,
  )
  const { listed, ready } = filtersOf(service)
  return {
    type: "write",
    writes,
    because: {
      say: "endpointslice/changed",
      about: {
        namespace,
        name,
        endpoints: listed(pods).length,
        ready: ready(pods).length,
        ...describeChanges(changedPods),
      },
      read: [service, ...changedPods.slice(0, readMax - 1)].map(readOf),
    },
  }
}

const stateOf = derived((endpoint: Endpoint): string => JSON.stringify([hashOf(endpoint), endpoint.conditions]))

/** The endpoints that the changes add or whose conditions they change. */
function newEndpoints({ create, update, remove }: Changes, existing: readonly EndpointSlice[]): readonly Endpoint[] {
  const replaced = new Set([...update, ...remove].map(({ metadata }) => metadata.name))
  const before = existing.flatMap(({ metadata, endpoints = [] }) => (replaced.has(metadata.name) ? endpoints : []))
  const known = new Set(before.map(stateOf))
  return [...create, ...update].flatMap(({ endpoints = [] }) => endpoints.filter((each) => !known.has(stateOf(each))))
}

const filtersOf = derived<Service, Record<"listed" | "ready", (pods: readonly Pod[]) => Pod[]>>(() => ({
  listed: incrementalFilter((pod: Pod) => hasEndpoint(pod, true)),
  ready: incrementalFilter((pod: Pod) => hasEndpoint(pod, true) && isReady(pod)),
}))

const isReady = ({ status }: Pod): boolean => conditionIn(status.conditions, "Ready")?.status === "True"

/**
 * Describes up to five of the new or changed Pods, for the message that explains the EndpointSlice writes to the user.
 */
function describeChanges(pods: readonly Pod[]): JsonObject {
  const descriptions = pods
    .slice(0, 5)
    .map(
      (pod) =>
        `${pod.metadata.name} ${pod.metadata.deletionTimestamp !== undefined ? "ends" : isReady(pod) ? "is ready" : "is not ready"}`,
    )
  return { news: descriptions.join(", "), ...(descriptions.length === 0 ? { context: "less" } : {}) }
}

/**
 * A Service's address types. A Service from before dual-stack has no ipFamilies, so its type is inferred from its
 * cluster IP, and it gets both types if it is headless.
 */
export function addressTypes({ spec }: Service): readonly string[] {
  if (spec?.ipFamilies?.length) return spec.ipFamilies
  if (!spec?.clusterIP || spec.clusterIP === "None") return ["IPv4", "IPv6"]
  return [spec.clusterIP.includes(":") ? "IPv6" : "IPv4"]
}

function writesOf({ create, update, remove }: Changes, service: Service, at: string | undefined): readonly Write[] {
  const { namespace = "", deletionTimestamp } = service.metadata
  // Create no slices for a Service that is being deleted, since the garbage collector would only have to delete them.
  const created = deletionTimestamp === undefined ? create : []
  const write = (method: "POST" | "PUT", path: string, slice: Draft): Write => ({
    method,
    path,
    body: withTrigger(slice, at),
    sees: { source: "endpointSlices" },
    refused: refusedEvent(service),
  })
  return [
    ...created.map((slice) => write("POST", collectionPath(sources.endpointSlices, namespace), slice)),
    ...update.map((slice) =>
      write("PUT", objectPath(sources.endpointSlices, namespace, slice.metadata.name ?? ""), slice),
    ),
    ...remove.map((slice) => removal(slice)),
  ]
}

export const removal = ({ metadata }: EndpointSlice): Write => ({
  method: "DELETE",
  path: objectPath(sources.endpointSlices, metadata.namespace, metadata.name),
  sees: { source: "endpointSlices", key: `${metadata.namespace}/${metadata.name}` },
})

function withTrigger({ metadata, ...slice }: Draft, at: string | undefined): Json {
  const { [triggerTimeAnnotation]: _old, ...kept } = metadata.annotations ?? {}
  const annotations = { ...kept, ...(at === undefined ? {} : { [triggerTimeAnnotation]: at }) }
  return { ...slice, metadata: { ...metadata, annotations } }
}

function refusedEvent(service: Service): ControllerEvent {
  const { namespace, name } = service.metadata
  const message = `Error updating Endpoint Slices for Service ${namespace}/${name}: ${serverMessagePlaceholder}`
  return {
    component: "endpoint-slice-controller",
    draft: {
      involved: involving({ apiVersion: "v1", kind: "Service" }, service.metadata),
      type: "Warning",
      reason: "FailedToUpdateEndpointSlices",
      message,
    },
  }
}
