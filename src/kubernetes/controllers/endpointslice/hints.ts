import { equalJson } from "../../../core/base/json.ts"
import { derivedInContext } from "../../../core/base/memo.ts"
import type { EndpointSlice } from "../../../core/api/kinds/discovery/endpoint-slice.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import type { Endpoint } from "./endpoint.ts"
import type { Changes, Draft } from "./changes.ts"

const proximityDistributions = ["PreferClose", "PreferSameZone", "PreferSameNode"]

/**
 * Adds topology hints to ready endpoints if the Service's trafficDistribution prefers nearby ones, and removes them
 * otherwise. Slices with stale hints are updated even if nothing else changed. The annotation
 * `service.kubernetes.io/topology-mode: Auto`, which distributes endpoints over zones by CPU, is not simulated and
 * gives no hints. Upstream: endpointslice's trafficdist.
 */
export function withHints(
  service: Pick<Service, "spec">,
  { create, update, remove }: Changes,
  existing: readonly EndpointSlice[],
): Changes {
  const distribution = service.spec?.trafficDistribution
  const names = [...update, ...remove].map(({ metadata }) => metadata.name)
  const stale = existing.filter((slice) => !names.includes(slice.metadata.name) && hasStaleHints(service)(slice))
  const hinted = <D extends Draft>(slice: D): D => ({
    ...slice,
    endpoints: (slice.endpoints ?? []).map((endpoint) => hint(endpoint, distribution)),
  })
  return { create: create.map(hinted), update: [...update, ...stale].map(hinted), remove }
}

const hasStaleHints = derivedInContext(({ spec }: Pick<Service, "spec">, { endpoints = [] }: EndpointSlice): boolean =>
  endpoints.some((endpoint) => isStale(endpoint, spec?.trafficDistribution)),
)

const isPreferred = (distribution: string | undefined): boolean =>
  distribution !== undefined && proximityDistributions.includes(distribution)

/**
 * Whether an endpoint's hints need updating. An endpoint that is not ready keeps its existing hints, as long as hints
 * are enabled.
 */
function isStale(endpoint: Endpoint, distribution: string | undefined): boolean {
  const hinted = hint(endpoint, distribution)
  return hinted !== endpoint && !equalJson(endpoint.hints ?? {}, hinted.hints ?? {})
}

function hint(endpoint: Endpoint, distribution: string | undefined): Endpoint {
  if (distribution === undefined && endpoint.hints === undefined) return endpoint
  const { hints: _hints, ...bare } = endpoint
  if (!isPreferred(distribution)) return bare
  if (endpoint.conditions?.ready !== true) return endpoint
  const forZones = endpoint.zone ? { forZones: [{ name: endpoint.zone }] } : {}
  const forNodes =
    endpoint.nodeName && distribution === "PreferSameNode" ? { forNodes: [{ name: endpoint.nodeName }] } : {}
  const hints = { ...forZones, ...forNodes }
  return Object.keys(hints).length > 0 ? { ...bare, hints } : bare
}
