import type { JsonObject } from "../../core/base/json.ts"
import { contextOf } from "../../teaching/diagnosis/blockers.ts"
import { causeOnCard } from "../../teaching/diagnosis/card.ts"
import type { RuntimeFacts } from "../../teaching/diagnosis/facts/runtime-facts.ts"
import { snapshotOfObjects } from "../../teaching/diagnosis/facts/snapshot.ts"
import { englishOf } from "../../teaching/diagnosis/phrases.ts"

/** What the card of the first of these objects says is wrong with it. They are given by their keys. */
export function problemOnCard(
  objects: readonly (readonly [key: string, object: JsonObject])[],
  runtime?: Partial<RuntimeFacts>,
): string | undefined {
  const key = objects[0]?.[0] ?? ""
  const ctx = contextOf({
    ...snapshotOfObjects(new Map(objects)),
    ...(runtime && { runtime: runtime as RuntimeFacts }),
  })
  const card = causeOnCard(key, ctx.blockersOf(key))?.card
  return typeof card === "object" ? englishOf(card) : card
}
