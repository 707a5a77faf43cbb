import type { EndpointSlice } from "../../../core/api/kinds/discovery/endpoint-slice.ts"
import { keyOf } from "../../../core/api/meta.ts"
import { assert } from "../../../core/base/assert.ts"
import type { View, Write } from "../runtime/contract.ts"

/** The default of --max-endpoints-per-slice. Stated again here so that the check does not depend on what it checks. */
const endpointsMax = 100

/** No slice grows past the limit, and each one is labelled with its Service. A slice that another client overfilled may stay so. */
export function checkEndpointSliceWrites(key: string, view: View, writes: readonly Write[]): void {
  for (const { method, body } of writes) {
    if (method !== "POST" && method !== "PUT") continue
    const slice = body as EndpointSlice
    const before = method === "PUT" ? view.get<EndpointSlice>("endpointSlices", keyOf(slice)) : undefined
    const limit = Math.max(endpointsMax, before?.endpoints?.length ?? 0)
    assert((slice.endpoints?.length ?? 0) <= limit, "an EndpointSlice has too many endpoints", key)
    const service = slice.metadata.labels?.["kubernetes.io/service-name"]
    assert(key.endsWith(`/${service}`), "an EndpointSlice is not labelled with its Service", key)
  }
}
