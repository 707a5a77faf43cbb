import { expect, test } from "vitest"
import { assert } from "../../core/base/assert.ts"
import { seconds } from "../../core/base/time.ts"
import { inStartingCluster } from "../../teaching/lessons/check/attempts.ts"
import type { Files } from "../../teaching/lessons/contract.ts"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import type { LessonWork, Verification } from "../protocol/class-sheet.ts"
import { verify } from "./verify.ts"

const files: Files = {
  "index.json": JSON.stringify({ details: { steps: [{ title: "Clean up", background: "b.sh", verify: "v.sh" }] } }),
  "b.sh": "sleep 1; kubectl create configmap old",
  "v.sh": "! kubectl get configmap old",
}

/** Grades a student who claims the task, and has entered `line` in their `own` copy of the lab. */
function graded(line: string | undefined, own = files): Verification {
  const lesson = readLesson(own)
  assert(!("problems" in lesson), "the lab is valid")
  const saved = inStartingCluster(lesson, (cluster) => {
    cluster.sendToRunner({ type: "play/mark", name: "step" })
    if (line) cluster.command(line, { host: "controlplane" })
    cluster.sendToRunner({ type: "play/check", goal: "step" })
    cluster.run(seconds(3))
    return writeSaved(savedAt(cluster.recording, cluster.now))
  })
  assert(typeof saved !== "string", "the lab starts")
  const walk = { open: 3, past: { 2: "done" }, guesses: {}, values: {} } as const
  const record = { cluster: "c", attempts: 1, lasted: {}, hints: {}, walk, doneAt: 1 }
  const clusters = JSON.parse(JSON.stringify([{ id: "c", saved }])) as LessonWork["clusters"]
  return verify({ type: "verify", assignment: "lab", files, released: [], record, clusters })
}

test("a lab's task counts if its verify script passes in the replay @medium", () => {
  expect(graded("sleep 2; k delete configmap old")).toMatchObject({
    points: 1,
    passed: true,
    flags: [],
    steps: [{ title: "Clean up" }],
  })
})

test("a check that is asked for during the set-up waits for it @slow", () => {
  expect(graded(undefined)).toMatchObject({ points: 0, passed: false })
})

test("the replay uses the instructor's scripts @slow", () => {
  expect(graded(undefined, { ...files, "v.sh": "true" })).toMatchObject({ points: 0, passed: false })
})
