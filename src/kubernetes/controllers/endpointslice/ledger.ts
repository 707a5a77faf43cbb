import type { EndpointSlice } from "../../../core/api/kinds/discovery/endpoint-slice.ts"
import { differences, type Difference } from "../../../core/base/incremental.ts"
import { hashOf, equalBeyondHash, type Endpoint } from "./endpoint.ts"

/** Endpoints by their hash. */
type Index = Map<string, readonly Endpoint[]>

/**
 * Compares the desired endpoints with those in the slices, examining only what changed since the last comparison. It is
 * only a cache: a new instance gives the same results.
 */
export class Ledger {
  readonly #desired: Index = new Map()
  readonly #listed: Index = new Map()
  readonly #unsettled = new Set<string>()
  readonly #followDesired = differences((endpoint: Endpoint): readonly Endpoint[] => [endpoint])
  readonly #followListed = differences(({ endpoints = [] }: EndpointSlice): readonly Endpoint[] => endpoints)

  /** The hashes of the endpoints that are missing, outdated, listed twice or no longer desired. */
  compare(desired: readonly Endpoint[], slices: readonly EndpointSlice[]): ReadonlySet<string> {
    const touched = new Set([
      ...update(this.#desired, this.#followDesired(desired)),
      ...update(this.#listed, this.#followListed(slices)),
    ])
    for (const hash of touched) {
      if (this.#isSettled(hash)) this.#unsettled.delete(hash)
      else this.#unsettled.add(hash)
    }
    return this.#unsettled
  }

  desired(hash: string): Endpoint | undefined {
    return this.#desired.get(hash)?.[0]
  }

  /** The desired endpoints that the last comparison found missing or outdated, in order. */
  unsettledEndpoints(desired: readonly Endpoint[]): readonly Endpoint[] {
    return [...this.#unsettled]
      .flatMap((hash) => this.#desired.get(hash) ?? [])
      .map((endpoint) => ({ endpoint, place: desired.indexOf(endpoint) }))
      .toSorted((a, b) => a.place - b.place)
      .map(({ endpoint }) => endpoint)
  }

  #isSettled(hash: string): boolean {
    const [desired = [], listed = []] = [this.#desired.get(hash), this.#listed.get(hash)]
    if (desired.length !== listed.length || desired.length > 1) return false
    return desired.every((endpoint, i) => equalBeyondHash(endpoint, listed[i] as Endpoint))
  }
}

/** Applies a difference to an index, and returns the hashes that it touched. */
function update(index: Index, { removed, added }: Difference<readonly Endpoint[]>): readonly string[] {
  // A new version of a slice has most endpoints of the old one.
  const follow = differences((endpoint: Endpoint) => endpoint)
  follow(removed.flat())
  const changed = follow(added.flat())
  for (const endpoint of changed.removed) {
    const hash = hashOf(endpoint)
    const before = index.get(hash) ?? []
    if (before.length > 1) index.set(hash, before.toSpliced(before.indexOf(endpoint), 1))
    else index.delete(hash)
  }
  for (const endpoint of changed.added) index.set(hashOf(endpoint), [...(index.get(hashOf(endpoint)) ?? []), endpoint])
  return [...changed.removed, ...changed.added].map(hashOf)
}
