import { isSampled } from "../support/sample.ts"
import { lastEdited } from "./last-edited.ts"

/**
 * Every item in a long run. Otherwise one in `shares`, which the seed chooses, and those that were edited last.
 * `prefixOf` gives the start of the paths of an item's files, relative to lessons/.
 */
export function sampleContent<Item>(
  items: readonly Item[],
  shares: number,
  prefixOf: (item: Item) => string,
): readonly Item[] {
  const edited = lastEdited(items, 3, prefixOf)
  return items.filter((item, index) => isSampled(index % shares, shares) || edited.includes(item))
}
