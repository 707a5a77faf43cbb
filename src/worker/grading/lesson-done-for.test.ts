import { expect, test } from "vitest"
import type { Files } from "../../teaching/lessons/contract.ts"
import { mergeProgress, noProgress, readProgress, type LessonRecord } from "../../teaching/lessons/progress.ts"
import { lessonScore } from "../../teaching/lessons/standing.ts"
import { LessonAttempt, savedOf } from "../fixtures/lesson-attempt.ts"
import type { LessonWork, Verification } from "../protocol/class-sheet.ts"
import { verify } from "./verify.ts"

const filesWith = (directive: string, first = "one"): Files => ({
  "lesson.md": `---
id: stuck
title: Stuck
minutes: 1
cluster: {profile: 3, zones: 1, nodes: 1, provider: bare-metal}
goals:
- {id: ${first}, expect: "exists('Namespace', 'one')"}
- {id: two, expect: "exists('Namespace', 'two')"}
---
${[first, "two"].map((goal) => `:::${directive.replaceAll("GOAL", goal)}\nCreate a namespace.\n:::\n`).join("")}`,
})
const check = 'check{goal="GOAL"}'
const files = filesWith(check)

function take(id: string, isHelped: boolean, before?: LessonRecord, lesson = files): LessonAttempt {
  const attempt = new LessonAttempt(lesson, id, before)
  if (isHelped) attempt.haveDone("check:one", "kubectl create namespace one")
  else attempt.enter("kubectl create namespace one")
  attempt.enter("kubectl create namespace two")
  return attempt
}

function verified(record: LessonRecord, attempts: readonly LessonAttempt[], lesson = files): Verification {
  const clusters = attempts.map((each) => ({ id: each.record.cluster, saved: savedOf(each.cluster) }))
  const work = JSON.parse(JSON.stringify({ record, clusters })) as LessonWork
  return verify({ ...work, type: "verify", assignment: "stuck", files: lesson, released: [] })
}

const helped = take("a", true)
const half = { points: 1, pointsMax: 2, passed: false }
const full = { points: 2, pointsMax: 2, passed: true }

test("a task that was done for the student completes the lesson, and earns no point @medium", () => {
  expect(helped.record.doneAt).toBeDefined()
  expect(lessonScore(helped.record)).toEqual(half)
  expect(verified(helped.record, [helped])).toMatchObject({
    ...half,
    flags: [],
    notes: ["no points for the task one, which the student asked Orrery to do"],
    steps: [
      { id: "one", passed: false, tookHint: true },
      { id: "two", passed: true, tookHint: false },
    ],
  })
})

test("the recording decides, whatever the progress claims", () => {
  const edited = { ...helped.record, doneFor: {}, earned: { "check:one": "a", "check:two": "a" } }
  expect(verified(edited, [helped])).toMatchObject(half)
})

test("renaming the task does not give the point back", () => {
  expect(verified(helped.record, [helped], filesWith(check, "renamed"))).toMatchObject(half)
})

test("the same goes for a requirement", () => {
  const project = filesWith('requirement{goal="GOAL" title="GOAL"}')
  const attempt = take("a", true, undefined, project)
  expect(lessonScore(attempt.record)).toEqual(half)
  expect(verified(attempt.record, [attempt], project)).toMatchObject(half)
})

test("restarting the lesson earns nothing, and solving the task in it does @slow", () => {
  const restarted = new LessonAttempt(files, "b", helped.record)
  expect(lessonScore(restarted.record)).toEqual(half)
  expect(verified(restarted.record, [helped, restarted])).toMatchObject({ ...half, flags: [] })
  const solved = take("b", false, helped.record)
  expect(lessonScore(solved.record)).toEqual(full)
  expect(verified(solved.record, [helped, solved])).toMatchObject({ ...full, notes: [] })
})

test("help in a later attempt keeps the point of an earlier one @slow", () => {
  const own = take("a", false)
  const later = take("b", true, own.record)
  expect(later.record.earned?.["check:one"]).toBe("a")
  expect(verified(later.record, [own, later])).toMatchObject(full)
})

test("stored and merged progress still withholds the point", () => {
  const progressOf = (stuck: LessonRecord): typeof noProgress => ({ ...noProgress, journeys: { stuck } })
  expect(readProgress(JSON.stringify(progressOf(helped.record)))).toMatchObject({ problems: [] })
  const skipped = new LessonAttempt(files, "b")
  skipped.skip()
  skipped.enter("kubectl create namespace two")
  const { journeys } = mergeProgress(progressOf(skipped.record), progressOf(helped.record))
  expect(lessonScore(journeys["stuck"] as LessonRecord)).toEqual(half)
})
