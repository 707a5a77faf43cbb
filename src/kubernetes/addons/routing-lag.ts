import type { Context } from "../../core/sim/types.ts"
import { routingDelayOf } from "../../machine/net/places.ts"
import type { Watched } from "../client/informer.ts"

/** For a proxy: it learns of changed endpoints as late as the topology's `delays.routing` says. */
export function withRoutingLag(context: Context, watched: Watched): Watched {
  const lagMicros = routingDelayOf(context.machines)
  return watched.plural === "endpointslices" && lagMicros > 0 ? { ...watched, lagMicros } : watched
}
