import type { ApiObject } from "../../core/api/meta.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { ListedItem, TimedListing } from "../../machine/terminal/listings.ts"

/** What commands have shown of one object. */
export interface Sighting {
  readonly key: string
  readonly at: Micros
  /** The object as it was last printed in full or, unless `isWhole`, only its kind and identifying metadata. */
  readonly object: ApiObject
  readonly isWhole: boolean
  /** The cells of its rows since it was last printed in full. They are newer than `object`. */
  readonly columns: Readonly<Record<string, string>>
}

/** The listings of each terminal in this worker. An array keeps its identity until a command adds to it. */
export const listingsIn = (kernel: Kernel): readonly (readonly TimedListing[])[] =>
  kernel.hosts.flatMap(({ actors }) =>
    actors.flatMap((actor) => {
      const { listings } = (actor?.state ?? {}) as { readonly listings?: readonly TimedListing[] }
      return listings ? [listings] : []
    }),
  )

/** The objects that exist as far as these listings show, by key. */
export function sightingsOf(listings: readonly TimedListing[]): ReadonlyMap<string, Sighting> {
  const sightings = new Map<string, Sighting>()
  for (const listing of listings.toSorted((a, b) => a.at - b.at)) {
    const collection = collectionOf(listing)
    const items = new Map(listing.items.map((item) => [keyIn(collection, item), item]))
    if (listing.completeIn !== undefined) {
      const prefix = `${[collection, listing.completeIn].filter(Boolean).join("/")}/`
      for (const key of sightings.keys()) if (key.startsWith(prefix) && !items.has(key)) sightings.delete(key)
    }
    for (const [key, item] of items)
      if (item.deleted) sightings.delete(key)
      else sightings.set(key, updated(key, sightings.get(key), listing, item))
  }
  return sightings
}

/** The keys of the objects in a listing. */
export const keysIn = (listing: TimedListing): readonly string[] =>
  listing.items.map((item) => keyIn(collectionOf(listing), item))

const collectionOf = ({ apiVersion, kind, plural }: TimedListing): string =>
  builtinRegistry.byKind(apiVersion, kind) ? plural : `${plural}.${apiVersion.split("/")[0]}`

function keyIn(collection: string, { object }: ListedItem): string {
  const { namespace, name } = (object as ApiObject).metadata
  return [collection, namespace, name].filter(Boolean).join("/")
}

function updated(
  key: string,
  earlier: Sighting | undefined,
  { at, format, apiVersion, kind }: TimedListing,
  item: ListedItem,
): Sighting {
  const object = { ...item.object, apiVersion, kind } as unknown as ApiObject
  const { columns = {} } = item
  // An object that was deleted and created again has nothing in common with the earlier one.
  const before = earlier?.object.metadata.uid === object.metadata.uid ? earlier : undefined
  if (format === "object" || !before) return { key, at, object, isWhole: format === "object", columns }
  if (format === "name") return before
  const metadata = { ...before.object.metadata, ...object.metadata }
  // A Pod never moves, so its node is still known when a later table leaves that column out.
  const node = before.columns["NODE"] ?? "<none>"
  const kept = kind === "Pod" && node !== "<none>" ? { NODE: node } : {}
  return { ...before, at, object: { ...before.object, metadata }, columns: { ...kept, ...columns } }
}
