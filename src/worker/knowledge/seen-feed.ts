import type { Micros } from "../../core/base/time.ts"
import type { DiagramData, DiagramRequest } from "../protocol/diagram.ts"
import type { Frame } from "../protocol/protocol.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { TimedListing } from "../../machine/terminal/listings.ts"
import { SeenCluster, staleAfter } from "./seen-cluster.ts"
import { listingsIn, sightingsOf } from "./sightings.ts"

type SeenUpdates = Pick<Frame, "nodes" | "pods" | "resources" | "gone" | "diagram">

/** Sends the page the objects that commands have shown. It sends nothing until a command runs or a listing ages. */
export class SeenFeed {
  #sent:
    | { readonly listings: readonly TimedListing[]; readonly staleCount: number; readonly request: string }
    | undefined
  #keys: readonly string[] = []

  /** Listings from before `since` are left out. */
  take(
    kernel: Kernel,
    since: Micros,
    request: DiagramRequest | undefined,
    unrecorded: readonly TimedListing[],
  ): SeenUpdates {
    const listings = [...listingsIn(kernel).flat(), ...unrecorded].filter(({ at }) => at >= since && at <= kernel.now)
    const staleCount = listings.filter(({ at }) => kernel.now - at >= staleAfter).length
    const before = this.#sent
    this.#sent = { listings, staleCount, request: JSON.stringify(request ?? null) }
    const isSame =
      before?.request === this.#sent.request &&
      before.staleCount === staleCount &&
      before.listings.length === listings.length &&
      listings.every((listing, i) => listing === before.listings[i])
    if (isSame) return { nodes: [], pods: [], resources: [], gone: [] }
    const seen = new SeenCluster(sightingsOf(listings), kernel.now, kernel.setup.epochMicros)
    const keys = new Set([...seen.nodes.keys(), ...seen.pods.keys(), ...seen.resources.keys()])
    const gone = this.#keys.filter((key) => !keys.has(key))
    this.#keys = [...keys]
    const diagram: DiagramData = { desiredPods: 0, graph: seen.graph(request?.hiddenNamespaces ?? []), pod: null }
    return {
      nodes: [...seen.nodes.values()],
      pods: [...seen.pods.values()],
      resources: [...seen.resources.values()],
      gone,
      diagram,
    }
  }
}
