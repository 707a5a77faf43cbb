// What the user's commands have shown of API objects. No command reads this back, so it cannot affect a history. It is
// part of a terminal's state so that it is checkpointed, and so rewinds and reloads with the cluster.
import { deepFreeze } from "../../core/base/freeze.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"

/** The objects of one kind that a command printed. */
export interface Listing {
  readonly apiVersion: string
  readonly kind: string
  readonly plural: string
  /** How much of each object was printed. */
  readonly format: "name" | "table" | "object"
  /** Set if no other object exists in this namespace. "" stands for all namespaces. */
  readonly completeIn?: string
  readonly items: readonly ListedItem[]
}

export interface ListedItem {
  /** The whole object in the format "object", and otherwise only the metadata that identifies it. */
  readonly object: JsonObject
  /** The printed cells of its row, by column header. */
  readonly columns?: Readonly<Record<string, string>>
  readonly deleted?: true
}

export interface TimedListing extends Listing {
  readonly at: Micros
}

/** The oldest listings are forgotten beyond this many items, each listing counting as one more. */
const itemsMax = 3_000

/** Appends a listing, and drops the oldest if there are too many. */
export function withListing(before: readonly TimedListing[], listing: TimedListing): readonly TimedListing[] {
  const all = [...before.filter((each) => !isRepeatedBy(each, listing)), deepFreeze(listing)]
  let total = all.reduce((sum, { items }) => sum + items.length + 1, 0)
  while (total > itemsMax && all.length > 1) total -= (all.shift()?.items.length ?? 0) + 1
  return Object.freeze(all)
}

/** Whether a later listing shows everything that an earlier one did, as when a command is run again. */
const isRepeatedBy = (earlier: Listing, later: Listing): boolean =>
  later.completeIn !== undefined &&
  earlier.completeIn === later.completeIn &&
  earlier.apiVersion === later.apiVersion &&
  earlier.plural === later.plural &&
  earlier.format === later.format &&
  headersOf(earlier) === headersOf(later)

const headersOf = ({ items }: Listing): string => Object.keys(items[0]?.columns ?? {}).join()
