import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { runAttempts } from "./check/attempts.ts"
import type { Lesson } from "./contract.ts"
import { begin, finishStep, isHidden } from "./lesson-state.ts"
import { readLesson } from "./read/lesson.ts"
import { hasHappened, startMarks } from "./runs.ts"

const prediction = `:::predict{#which answer="a"}\nWhich?\n- a: This\n- b: That\n:::`
const explanation = `:::explain{for="which"}\nBecause.\n:::`
const run = `::run{until="true"}`

const lessonOf = (...steps: readonly string[]) =>
  readLesson({
    "lesson.md": `---\nid: a\ntitle: A\nminutes: 1\ncluster: {profile: 4, nodes: 1}\n---\n${steps.join("\n\n")}`,
  }) as Lesson

test.each([
  ["its own mark", ["::mark{#early}", prediction, "::mark{#own}", "Text.", run, explanation], ["own"]],
  ["no mark of the explanation before it", [prediction, "::mark{#early}", explanation, run], []],
  ["no mark that its text measures from", ["::mark{#own}", "{{ since('own') }}", run], []],
])("a run holds back %s", (_, steps, expected) => {
  const lesson = lessonOf(...steps)
  expect(
    startMarks(
      lesson,
      lesson.steps.findIndex(({ type }) => type === "run"),
    ),
  ).toEqual(expected)
})

test("an event is missing if its condition is false or unknown, or its fault could not start", () => {
  const holds = { value: true, text: "true" }
  const fault = { at: seconds(5), line: "", problem: "no Pod matches" }
  expect(hasHappened({ value: false, text: "false" }, [], seconds(0))).toBe(false)
  expect(hasHappened({ error: "there is no Pod web" }, [], seconds(0))).toBe(false)
  expect(hasHappened(holds, [fault], seconds(0))).toBe(false)
  expect(hasHappened(holds, [fault], seconds(6))).toBe(true)
  expect(hasHappened(holds, [{ ...fault, line: "kubectl get secrets" }], seconds(0))).toBe(true)
})

test.each(["done", "skipped"] as const)("a run that is %s is explained only if it was done", (how) => {
  const lesson = lessonOf(prediction, run, explanation)
  const [predicted] = finishStep(lesson, begin(lesson)[0], 0, "done")
  const [walk] = finishStep(lesson, predicted, 1, how)
  expect(lesson.steps.map((step) => isHidden(lesson, walk, step))).toEqual([false, false, how === "skipped"])
})

test("the check finds a run that a slow reader would miss", () => {
  const lesson = lessonOf(prediction, `::run{until="true" expect="elapsed < duration('10s')"}`, explanation)
  const attempts = [0, 20].map((pause) => ({ file: "solve.txt", actions: [], pause: seconds(pause) }))
  expect([...runAttempts(lesson, attempts, [1])]).toEqual([["", "elapsed < duration('10s') is false after its run"]])
})
