import { assert, expect, test } from "vitest"
import { submittedCaseAnswer } from "../../src/teaching/lessons/lesson-state.ts"
import { readProgress } from "../../src/teaching/lessons/progress.ts"
import { readPreview } from "../../src/world/experiments/preview.ts"
import { browserStorage, fixture } from "./release-dbe7d2bd.ts"

test("browser-storage: the lessons keep the answers to a case, an experiment and a prediction", () => {
  const read = readProgress(browserStorage.localStorage["orrery.course/k8s-spring/progress.v2"] ?? "")
  assert("progress" in read)
  const { rush, pods } = read.progress.journeys
  assert(rush && pods)
  expect(submittedCaseAnswer(rush.walk)).toBe("a")
  expect(rush.walk.guesses["tries"]).toBe("tries=6 replicas=2")
  expect(pods.walk.guesses).toEqual({ ports: "c" })
})

test("pages/rush.json holds a run of every combination", () => {
  const runs = readPreview(fixture("pages/rush.json"))?.runs ?? []
  expect(runs).toHaveLength(12)
  expect(runs[0]).toMatchObject({ values: { tries: 1, replicas: 2 }, results: [{ value: 45 }, {}, {}, {}] })
})
