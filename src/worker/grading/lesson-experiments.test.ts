// @slow
import { assert, expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { inStartingCluster } from "../../teaching/lessons/check/attempts.ts"
import type { Files } from "../../teaching/lessons/contract.ts"
import { begin, guess } from "../../teaching/lessons/lesson-state.ts"
import type { LessonRecord } from "../../teaching/lessons/progress.ts"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { stepIds } from "../../teaching/lessons/step-ids.ts"
import { scriptId } from "../../teaching/lessons/versions.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { experimentLesson } from "../fixtures/experiment-lesson.ts"
import type { VerifiedWork } from "../protocol/class-sheet.ts"
import { verifyLesson } from "./verify-lesson.ts"

const withSecond: Files = {
  ...experimentLesson,
  "lesson.md": `${experimentLesson["lesson.md"]}::experiment{#second file="size.yaml"}\n`,
}

/** Grades progress that claims the first task and the lesson's completion, whatever `answers` the recording has. */
function grade(answers: readonly string[], files: Files = experimentLesson, taken: Files = files): VerifiedWork {
  const lesson = readLesson(taken)
  assert("steps" in lesson, JSON.stringify(lesson))
  const saved = inStartingCluster(lesson, (cluster) => {
    for (const answer of answers) cluster.sendToRunner({ type: "play/answer", id: "size", answer })
    return JSON.parse(JSON.stringify(writeSaved(savedAt(cluster.recording, cluster.now)))) as JsonObject
  })
  assert(typeof saved !== "string", "the cluster starts")
  const [walk] = guess(lesson, begin(lesson)[0], 0, "replicas=3")
  const steps = stepIds(lesson).slice(0, 2)
  const record: LessonRecord = {
    cluster: "a",
    attempts: 1,
    lasted: {},
    hints: {},
    walk,
    steps,
    script: scriptId(lesson),
    doneAt: 1,
  }
  return verifyLesson({
    assignment: "sizing",
    files,
    released: [],
    record,
    clusters: [{ id: "a", saved }],
  })
}

test("any values that meet the goals earn the point", () => {
  expect(grade(["replicas=4"])).toMatchObject({ points: 1, pointsMax: 1, passed: true, flags: [], notes: [] })
})

test.each([[[]], [["replicas=2"]], [["replicas=9"]], [["replicas=3 replicas=4"]], [["replicas=3", "replicas=1"]]])(
  "a claim with the answers %j earns nothing",
  (answers) => {
    expect(grade(answers)).toMatchObject({
      points: 0,
      pointsMax: 1,
      flags: [expect.stringContaining("does not confirm")],
    })
  },
)

test("an experiment is excused only if the recording shows that it was added later", () => {
  expect(grade(["replicas=3"], withSecond, experimentLesson)).toMatchObject({ points: 1, pointsMax: 1 })
  expect(grade(["replicas=3"], withSecond)).toMatchObject({ points: 1, pointsMax: 2 })
})
