import { expect, test } from "vitest"
import { micros } from "../../../core/base/time.ts"
import { emptyJournal, noteStatus, type PodFacts } from "../../../world/cluster/journal/journal.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import { imageVersionOf, readyImagesIn, withVersionIndexes } from "./versions.ts"

/** The numbers of the `drawn` images, after Pods have had these. A Pod whose image ends in "!" has failed. */
function indexesOf(past: readonly string[], drawn: readonly string[]) {
  const journal = emptyJournal()
  for (const [i, each] of past.entries()) {
    const pod = { uid: `${i}`, image: each.replace("!", "") } as PodFacts
    noteStatus(
      journal,
      `pods/default/${i}`,
      { state: "", look: each.endsWith("!") ? "failed" : "ready", pod },
      { at: micros(i), event: i },
    )
  }
  const objects = drawn.map((image) => imageVersionOf(image) as GraphObject)
  return withVersionIndexes(objects, readyImagesIn(journal)).map(({ versionIndex = 0 }) => versionIndex)
}

test.each([
  ["each image counts its own", ["shop:1.0", "redis:7.4"], ["shop:1.0", "redis:7.4", "new:3"], [0, 0, 0]],
  ["the next is 1 before it is ready", ["shop:1.0"], ["shop:2.0"], [1]],
  ["a rollback returns to its number", ["shop:2.0", "shop:1.0", "shop:2.0"], ["shop:2.0", "shop:1.0"], [0, 1]],
  ["one that never ran uses none up", ["shop:1.0", "shop:2.O!", "shop:2.0"], ["shop:2.0"], [1]],
  ["the registry does not matter", ["a:5000/shop:1.0", "b/shop:1.0"], ["shop:1.0", "shop:latest"], [0, 1]],
])("versions are numbered as they become ready: %s", (_, past, drawn, indexes) => {
  expect(indexesOf(past, drawn)).toEqual(indexes)
})

test("a version is the tag, unless that is latest", () => {
  expect(["a:5000/web:2", "web:latest", "web"].map(imageVersionOf)).toEqual([
    { image: "web", version: "2" },
    { image: "web" },
    { image: "web" },
  ])
})

test("a rollout that keeps the image numbers its new Pods differently", () => {
  const pods = (["old", "new"] as const).map(
    (stage) => ({ ...imageVersionOf("shop:1.0"), revision: { number: 1, stage } }) as GraphObject,
  )
  expect(withVersionIndexes(pods, [imageVersionOf("shop:1.0")]).map(({ versionIndex = 0 }) => versionIndex)).toEqual([
    0, 1,
  ])
})
