import type { EndpointSlice } from "../../../core/api/kinds/discovery/endpoint-slice.ts"
import type { ObjectMeta } from "../../../core/api/meta.ts"
import type { Endpoint, Port } from "./endpoint.ts"

/** Endpoints of one address type that have the same ports. */
export interface Group {
  readonly ports: readonly Port[]
  readonly endpoints: readonly Endpoint[]
}

/** An EndpointSlice to write. A new one has no name yet. */
export type Draft = Omit<EndpointSlice, "metadata"> & { readonly metadata: Partial<ObjectMeta> }

export interface Changes {
  readonly create: readonly Draft[]
  readonly update: readonly Draft[]
  readonly remove: readonly EndpointSlice[]
}
