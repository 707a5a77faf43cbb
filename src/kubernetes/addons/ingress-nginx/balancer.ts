// Chooses the endpoint for each try, like the real controller's balancer.lua.
import { objectsOf } from "../../client/informer.ts"
import type { EndpointSlice, Service } from "../kube-proxy/services.ts"
import { endpointsOf } from "../service-endpoints.ts"
import { stickyEndpoint } from "./affinity.ts"
import { backendPortOf } from "./backend-port.ts"
import { hostPortOf, type Target } from "./external-name.ts"
import type { Route } from "./routes.ts"
import type { IngressState, ProxiedRequest } from "./state.ts"

type Backend = Pick<Route, "service" | "port">

function endpointsFor({ services, slices }: IngressState, { service: key, port }: Backend): readonly Target[] {
  const service = services.cache.get(key) as Service | undefined
  return (service && endpointsOf(service, objectsOf<EndpointSlice>(slices), backendPortOf(service, port) ?? port)) ?? []
}

/** An ExternalName Service counts as one endpoint. Undefined if the Service does not exist. */
export function countEndpoints(state: IngressState, backend: Backend): number | undefined {
  const service = state.services.cache.get(backend.service) as Service | undefined
  return service && (service.spec?.type === "ExternalName" ? 1 : endpointsFor(state, backend).length)
}

/**
 * Each backend has a round robin, and a retry takes a turn like any other request. It can therefore return to the
 * endpoint that has just failed. The real round robin begins at a random endpoint, and each worker process has its own.
 */
export function nextEndpoint(state: IngressState, proxied: ProxiedRequest): Target | undefined {
  const { route, tried, external, affinity } = proxied
  const endpoints = external?.endpoints ?? endpointsFor(state, route)
  // A request keeps its balancer, even if the backend has lost its last endpoint since.
  if (endpoints.length === 0) return tried.at(-1)
  const leavesSession = affinity?.changesOnFailure === true && tried.length > 0
  const sticky = leavesSession ? undefined : stickyEndpoint(affinity, endpoints)
  if (sticky) return sticky
  // Only a new session avoids the endpoints that have failed.
  const untried = affinity ? endpoints.filter((each) => !tried.map(hostPortOf).includes(hostPortOf(each))) : []
  const candidates = untried.length > 0 ? untried : endpoints
  const key = `${route.service}:${route.port}`
  const turn = (state.turns.get(key) ?? 0) + 1
  state.turns.set(key, turn)
  return candidates[turn % candidates.length]
}
