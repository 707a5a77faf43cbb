import { eventName } from "../../client/event-name.ts"
import { formatMicroTime, instant, parseInstant } from "../../../core/base/instant.ts"
import type { IPAddress } from "../../../core/api/kinds/networking/ip-address.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { keyOf, type ApiObject } from "../../../core/api/meta.ts"
import { seconds } from "../../../core/base/time.ts"
import type { Context } from "../../../core/sim/types.ts"
import { objectsFrom } from "../cache/cache.ts"
import type { ApiDriver } from "../driver.ts"
import type { LoopbackRequest } from "../origin.ts"
import { allocatorLabel, ipAddressFor } from "../services/allocate.ts"
import { addressesOf } from "../services/claims.ts"
import type { ApiServerState } from "../state.ts"
import { serviceCidrRepairs, serviceCidrsPrefix } from "./service-cidrs.ts"
import { submitLoopback } from "../submit.ts"

export const repairTask = "repair"

/**
 * The maximum duration of a request. An IPAddress that is older than this and whose Service does not exist has leaked.
 */
const requestMicros = seconds(60)
const component = "ipallocator-repair-controller"
const collection = "/apis/networking.k8s.io/v1/ipaddresses"

/**
 * Reconciles IPAddress objects with Services: deletes leaked addresses and recreates missing ones. It runs with each
 * renewal of the server's Lease, every ten seconds, and writes only if it finds such an address. Upstream's equivalent,
 * the repair loop of `ipallocator`, runs on every change and checks all Services every three minutes.
 */
export function repairAddresses(driver: ApiDriver, state: ApiServerState, context: Context): void {
  if (state.upkeep.repairs.length > 0) return
  const ranges = objectsFrom(state.caches[serviceCidrsPrefix], serviceCidrsPrefix)
  state.upkeep.repairs = Object.freeze([
    ...leakedAddresses(state, context),
    ...missingAddresses(state, context),
    ...serviceCidrRepairs(ranges, addressesIn(state), instant(context.epochMicros + context.now)),
  ])
  next(driver, state, context)
}

/**
 * Sends the next queued repair request. A failed request is not retried, because the next check finds the problem
 * again.
 */
export function onRepairResponse(driver: ApiDriver, state: ApiServerState, context: Context): void {
  state.upkeep.repairs = Object.freeze(state.upkeep.repairs.slice(1))
  next(driver, state, context)
}

function next(driver: ApiDriver, state: ApiServerState, context: Context): void {
  const [request] = state.upkeep.repairs
  if (request) submitLoopback(driver, state, context, repairTask, request)
}

const addressesIn = ({ caches }: ApiServerState): readonly IPAddress[] =>
  objectsFrom(caches["/registry/ipaddresses/"], "/registry/ipaddresses/") as readonly IPAddress[]
const servicesIn = ({ caches }: ApiServerState): readonly Service[] =>
  objectsFrom(caches["/registry/services/"], "/registry/services/") as readonly Service[]

function leakedAddresses(state: ApiServerState, context: Context): readonly LoopbackRequest[] {
  const now = instant(context.epochMicros + context.now)
  const services = new Set(servicesIn(state).map(keyOf))
  return addressesIn(state).flatMap((address) => {
    const { metadata, spec } = address
    const [[label, maker]] = Object.entries(allocatorLabel) as [[string, string]]
    if (metadata.labels?.[label] !== maker) return []
    const { group = "", resource, namespace = "", name } = spec?.parentRef ?? { resource: "", name: "" }
    const ofService = group === "" && resource === "services"
    const age = now - (parseInstant(metadata.creationTimestamp ?? "") ?? now)
    if (ofService && (services.has(`${namespace}/${name}`) || age <= requestMicros)) return []
    const note = ofService
      ? `IPAddress: ${metadata.name} for Service ${namespace}/${name} appears to have leaked: cleaning up`
      : `IPAddress ${metadata.name} appears to have been modified, not referencing a Service &ParentReference{Group:${group},Resource:${resource},Namespace:${namespace},Name:${name},}: cleaning up`
    const body = { kind: "DeleteOptions", apiVersion: "v1", preconditions: { uid: metadata.uid ?? "" } }
    return [
      eventOn(address, "IPAddressNotAllocated", "IPAddressAllocation", note, context),
      { method: "DELETE", path: `${collection}/${metadata.name}`, body },
    ]
  })
}

function missingAddresses(state: ApiServerState, context: Context): readonly LoopbackRequest[] {
  const allocated = new Set(addressesIn(state).map(({ metadata }) => metadata.name))
  return servicesIn(state).flatMap((service) =>
    addressesOf(service.spec ?? {})
      .filter((ip) => !allocated.has(ip))
      .flatMap((ip): readonly LoopbackRequest[] => [
        eventOn(
          service,
          "ClusterIPNotAllocated",
          "ClusterIPAllocation",
          `Cluster IP [IPv4]: ${ip} is not allocated; repairing`,
          context,
        ),
        { method: "POST", path: collection, body: ipAddressFor(ip, service.metadata) },
      ]),
  )
}

function eventOn(
  { apiVersion, kind, metadata }: ApiObject,
  reason: string,
  action: string,
  note: string,
  context: Context,
): LoopbackRequest {
  const { name, namespace, uid = "", resourceVersion = "" } = metadata
  const home = namespace ?? "default"
  const body = {
    apiVersion: "events.k8s.io/v1",
    kind: "Event",
    metadata: { name: eventName(context, name), namespace: home },
    eventTime: formatMicroTime(instant(context.epochMicros + context.now)),
    reportingController: component,
    reportingInstance: `${component}-${context.hostName}`,
    type: "Warning",
    reason,
    action,
    note,
    regarding: { apiVersion, kind, ...(namespace ? { namespace } : {}), name, uid, resourceVersion },
  }
  return { method: "POST", path: `/apis/events.k8s.io/v1/namespaces/${home}/events`, body }
}
