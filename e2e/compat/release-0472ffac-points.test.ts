import { assert, expect, test } from "vitest"
import type { Outcomes, Saved } from "../../src/core/sim/recording.ts"
import { readProgress, type LessonRecord } from "../../src/teaching/lessons/progress.ts"
import { lessonScore, withRecordedRequirements } from "../../src/teaching/lessons/standing.ts"
import { browserStorage } from "./release-0472ffac.ts"

function stored(lesson: string): { record: LessonRecord; outcomes: Outcomes | undefined } {
  const read = readProgress(browserStorage.localStorage["orrery.progress.v2"] ?? "")
  const record = "progress" in read ? read.progress.journeys[lesson] : undefined
  assert(record)
  const clusters = new Map(browserStorage.indexedDB.flatMap(({ entries }) => entries))
  return { record, outcomes: (clusters.get(record.cluster)?.saved as Saved | undefined)?.outcomes }
}

test.each([
  ["launch", 1, 3],
  ["start", 1, 4],
])("without a replay, %s has the points that grading gives it", (lesson, points, pointsMax) => {
  const { record, outcomes } = stored(lesson)
  const credited = withRecordedRequirements(record, outcomes)
  expect(lessonScore(credited)).toMatchObject({ points, pointsMax })
  // Today's date could make the work late.
  expect(credited.earnedAt).toBeUndefined()
  expect(withRecordedRequirements(credited, outcomes)).toBe(credited)
})

test("a requirement earns nothing without its cluster, or before it is shown", () => {
  const { record, outcomes } = stored("launch")
  const earlier = { ...record, walk: { ...record.walk, open: 1 } }
  expect(withRecordedRequirements(record, undefined)).toBe(record)
  expect(withRecordedRequirements(earlier, outcomes)).toBe(earlier)
})
