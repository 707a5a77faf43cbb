import { describe, expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { Files } from "../../teaching/lessons/contract.ts"
import { pinFiles, pinScenario } from "../../teaching/lessons/pin-profile.ts"
import { examText, scenarioOf, takeExam } from "../fixtures/exam.ts"
import { experimentLesson } from "../fixtures/experiment-lesson.ts"
import { LessonAttempt, savedOf } from "../fixtures/lesson-attempt.ts"
import type { LessonWork, Verification } from "../protocol/class-sheet.ts"
import type { ExamResult } from "../protocol/grading.ts"
import { latestProfile } from "../protocol/time.ts"
import { grade } from "./grade.ts"
import { hadOtherRules } from "./rules.ts"
import { profileFlag, profileNote } from "./sheets/profile-note.ts"
import { notesOf } from "./sheets/result-sheet.ts"
import { verify } from "./verify.ts"

/** Of the default profiles, only the first runs on bare metal, which has no StorageClass. */
const onFirstProfile = "!exists('StorageClass', 'standard')"

const earlierEngine = "0123456789abcdef"

describe("an exam that names no profile", () => {
  const text = examText.replace("exists('namespace', 'shop')", `$& && ${onFirstProfile}`)
  const scenario = scenarioOf(text)
  const takenOn = (profile: number): ExamResult =>
    takeExam(scenarioOf(pinScenario(text, profile)), "Ada", (cluster) => {
      cluster.enter("kubectl create namespace shop")
      cluster.run(seconds(30))
    })
  const submission = (result: ExamResult): { file: string; text: string } => ({
    file: "a",
    text: JSON.stringify(result),
  })

  test("grades this engine's result of the first profile on that one, with a flag @medium", async () => {
    const graded = await grade(scenario, submission(takenOn(1)))
    expect(graded).toMatchObject({ status: "flagged", points: 5 })
    expect(notesOf(graded)).toEqual([profileFlag(1)])
  })

  test("grades an earlier engine's result of the first profile on that one, with a note @slow", async () => {
    const taken = takenOn(1)
    const result = { ...taken, recording: { ...taken.recording, engine: earlierEngine } }
    const graded = await grade(scenario, submission(result))
    expect(graded).toMatchObject({ status: "ok", points: 5, earlierProfile: 1 })
    expect(notesOf(graded)).toEqual([profileNote(1)])
    expect(hadOtherRules(result.recording, scenario)).toBe(false)
    const candidates = [{ assignment: "quiz", file: "a.yaml", files: { "a.yaml": text } }]
    const cluster = JSON.parse(JSON.stringify({ id: "a", saved: result.recording }))
    expect(verify({ type: "verify", student: "Ada", cluster, candidates })).toMatchObject({
      points: 5,
      flags: [],
      notes: [profileNote(1)],
    })
  })

  test("grades a result of the latest profile without a note @slow", async () => {
    expect(notesOf(await grade(scenario, submission(takenOn(latestProfile))))).toEqual([])
  })

  test("does not let a result choose another profile, or overrule a file that names one @slow", async () => {
    expect(hadOtherRules(takenOn(2).recording, scenario)).toBe(true)
    const graded = await grade(scenarioOf(pinScenario(text, 6)), submission(takenOn(1)))
    expect(graded).toMatchObject({ points: 0 })
    expect(graded).not.toHaveProperty("earlierProfile")
  })
})

function verified(files: Files, attempt: LessonAttempt, changes: object = {}, record = attempt.record): Verification {
  const clusters = [{ id: record.cluster, saved: { ...savedOf(attempt.cluster), ...changes } }]
  const work = JSON.parse(JSON.stringify({ record, clusters })) as LessonWork
  return verify({ ...work, type: "verify", assignment: "a", files, released: [] })
}

test("a lesson that names no profile is graded on the first if it was taken on that @medium", () => {
  const files = {
    "lesson.md": `---
id: a
title: A
minutes: 1
cluster: {zones: 1, nodes: 1}
goals:
- {id: one, expect: "exists('Namespace', 'one') && ${onFirstProfile}"}
---
:::check{goal="one"}
Create a namespace.
:::
`,
  }
  const attempt = new LessonAttempt(pinFiles(files, 1), "a")
  attempt.enter("kubectl create namespace one")
  expect(verified(files, attempt)).toMatchObject({ points: 1, flags: [profileFlag(1)], notes: [] })
  expect(verified(files, attempt, { engine: earlierEngine })).toMatchObject({
    points: 1,
    flags: [],
    notes: [profileNote(1)],
    earlier: undefined,
  })
})

test("values that pass on the first profile count only from an earlier engine, if the experiment names none @medium", () => {
  const experiment = experimentLesson["size.yaml"]
    .replace("profile: 4, ", "")
    .replace(/expect: (.*)\}/, `expect: "$1 && ${onFirstProfile}"}`)
  const files = { ...experimentLesson, "size.yaml": experiment }
  const attempt = new LessonAttempt(files, "a")
  attempt.cluster.sendToRunner({ type: "play/answer", id: "size", answer: "replicas=3" })
  const record = { ...attempt.record, earned: { "experiment:size": "a" } }
  expect(verified(files, attempt, {}, record)).toMatchObject({ points: 0, flags: { length: 1 } })
  expect(verified(files, attempt, { earlierEngines: [earlierEngine] }, record)).toMatchObject({
    points: 1,
    flags: [],
    notes: [profileNote(1)],
  })
})
