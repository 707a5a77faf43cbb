import { isSampled } from "../support/sample.ts"
import { lastEdited } from "./last-edited.ts"

/** Every item in a long run. Otherwise a quarter, which the seed chooses, and those that were edited last. */
export function samplePractice<Item extends { readonly path: string }>(
  items: readonly Item[],
  folder: "tasks" | "incidents",
): readonly Item[] {
  const edited = lastEdited(items, 8, ({ path }) => `practice/${folder}/${path}`)
  return items.filter((item, index) => isSampled(index % 4, 4) || edited.includes(item))
}
