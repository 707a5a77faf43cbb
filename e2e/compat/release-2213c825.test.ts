import { assert, expect, test } from "vitest"
import { submittedCaseAnswer } from "../../src/teaching/lessons/lesson-state.ts"
import { readProgress } from "../../src/teaching/lessons/progress.ts"
import { readPreview } from "../../src/world/experiments/preview.ts"
import { browserStorage, fixture } from "./release-2213c825.ts"

test("browser-storage: the lesson keeps the task that was done for the student, and the answer to its case", () => {
  const read = readProgress(browserStorage.localStorage["orrery.course/k8s-summer/progress.v2"] ?? "")
  assert("progress" in read)
  const { gates } = read.progress.journeys
  assert(gates)
  expect(Object.keys(gates.doneFor ?? {})).toEqual(["check:scaled"])
  expect(submittedCaseAnswer(gates.walk)).toBe("a")
})

test("pages/drain.json holds a run of every combination, with its scene", () => {
  const runs = readPreview(fixture("pages/drain.json"))?.runs ?? []
  expect(runs.map(({ values, goals, scene }) => [values, goals[0]?.isMet, scene?.nodes?.length])).toEqual([
    [{ keep: 2, tag: 1.28 }, false, 2],
    [{ keep: 2, tag: "1.30" }, false, 2],
    [{ keep: 1, tag: 1.28 }, true, 2],
    [{ keep: 1, tag: "1.30" }, true, 2],
  ])
})
