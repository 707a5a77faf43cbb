import { runsEveryCase, seed } from "../../src/tooling/test-tiers.ts"
import { lastEdited } from "./last-edited.ts"

/**
 * One item in `shares`, which the seed chooses, and those that were edited last, unless every case was asked for.
 * `prefixOf` gives the start of the paths of an item's files, relative to lessons/.
 */
export function sampleContent<Item>(
  items: readonly Item[],
  shares: number,
  prefixOf: (item: Item) => string,
): readonly Item[] {
  if (runsEveryCase) return items
  const edited = lastEdited(items, 3, prefixOf)
  return items.filter((item, index) => index % shares === seed % shares || edited.includes(item))
}
