import { expect, test } from "vitest"
import { assert } from "../../core/base/assert.ts"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { filesIn } from "../../tooling/site/course.ts"
import { FakePage } from "../fixtures/page.ts"
import type { PreparedStart } from "../protocol/lesson-opening.ts"
import { prepareLesson } from "./prepare-lesson.ts"

test("with or without the snapshot, the engine reaches the state that the page was shown @slow", async () => {
  const lesson = readLesson(filesIn("lessons/01-start"), "en")
  assert(!("problems" in lesson), "the first lesson is valid")
  const { start, takeSnapshot } = await prepareLesson(lesson)
  const { cluster: prepared, walk } = JSON.parse(JSON.stringify(start)) as PreparedStart
  const { now, pods, browser, eventsHandled } = prepared.frame
  expect(JSON.stringify(walk.values)).toContain("shop-")
  expect(browser?.page).toBeDefined()
  const hashes = new Set<string>()
  for (const snapshot of [await takeSnapshot(), undefined]) {
    const page = new FakePage(1)
    page.send({
      type: "boot",
      id: 0,
      seed: 1,
      topology: lesson.cluster,
      start: { until: now, resume: false },
      prepared,
      snapshot,
    })
    while (page.responses.length === 0) await page.advance()
    expect(page.last("booted")).toMatchObject({ ...prepared.booted, ...(snapshot && { restoredAt: now }) })
    const frame = await page.frame()
    expect(frame).toMatchObject({ now, browser, eventsHandled })
    const sent = [frame, await page.frame(), await page.frame()].flatMap((each) => each.pods)
    expect(pods).toEqual(expect.arrayContaining(sent))
    expect(pods).toHaveLength(sent.length)
    hashes.add((await page.record()).hash)
  }
  expect(hashes.size).toBe(1)
})
