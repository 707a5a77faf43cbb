import { expect, test } from "vitest"
import type { Lesson, Step } from "./contract.ts"
import {
  begin,
  guess,
  isAtEnd,
  followsSkippedTask,
  isHidden,
  finishStep,
  withValues,
  verdictIn,
  verdictOf,
  waiting,
} from "./lesson-state.ts"

const words = (value: string): Step => ({ type: "words", blocks: [{ type: "paragraph", words: [{ value }] }] })
const steps: readonly Step[] = [
  words("a"),
  { type: "predict", id: "long", blocks: [], choices: [], unit: "seconds", truth: { value: "since('x')" } },
  { type: "mark", id: "before", blocks: [] },
  { type: "run", until: "true", speed: 1, blocks: [] },
  { type: "explain", for: "long", blocks: [] },
  { type: "check", goal: "g", blocks: [], hints: [] },
  { type: "debrief", blocks: [] },
]
const lesson: Lesson = {
  id: "l",
  title: "",
  needs: [],
  minutes: 1,
  cluster: {},
  focus: [],
  fidelity: {},
  recap: [],
  script: {},
  steps,
}

test("opens steps up to the first that waits for the learner, and emits effects that set their checkpoints and evaluate their expressions", () => {
  const [first, initialEffects] = begin(lesson)
  expect([first.open, waiting(lesson, first)]).toEqual([2, 1])
  expect(initialEffects).toEqual([{ type: "ask", step: 0, expressions: ["a"] }])
  const [guessed, effects] = guess(lesson, first, 1, "40")
  expect([guessed.open, waiting(lesson, guessed)]).toEqual([4, 3])
  expect(effects).toEqual([
    { type: "answer", id: "long", guess: "40" },
    { type: "mark", id: "before" },
  ])
  const [watched, explained] = finishStep(lesson, guessed, 3, "done")
  expect(explained).toEqual([{ type: "ask", step: 4, expressions: ["since('x')"] }])
  expect(verdictIn(lesson, watched, "long")).toBeUndefined()
  expect(verdictIn(lesson, withValues(watched, 4, { "since('x')": "42" }), "long")).toMatchObject({
    guess: "40",
    truth: "42",
    verdict: "right",
  })
  const [done] = finishStep(lesson, watched, 5, "skipped")
  expect([done.open, waiting(lesson, done)]).toEqual([steps.length, undefined])
  // A lesson that has not begun has no waiting step either, but it must not count as finished.
  expect([{ ...first, open: 0 }, first, watched, done].map((state) => isAtEnd(lesson, state))).toEqual([
    false,
    false,
    false,
    true,
  ])
})

test("hides the explanation of a skipped goal", () => {
  const explain: Step = { type: "explain", for: "g", blocks: [] }
  const check = steps.findIndex(({ type }) => type === "check")
  const state = (how: "done" | "skipped"): Parameters<typeof isHidden>[1] => ({
    ...begin(lesson)[0],
    past: { [check]: how },
  })
  expect([state("done"), state("skipped")].map((each) => isHidden(lesson, each, explain))).toEqual([false, true])
})

test("a prediction's explanation is marked if an earlier task was skipped", () => {
  const prediction = steps.find((step) => step.type === "predict")!
  const check = steps.find((step) => step.type === "check")!
  const isMarked = (explained: string, skipped: number) =>
    followsSkippedTask(
      { ...lesson, steps: [prediction, check, { type: "explain", for: explained, blocks: [] }, check] },
      { ...begin(lesson)[0], past: { [skipped]: "skipped" } },
      2,
    )
  expect([0, 1, 3].map((skipped) => isMarked(prediction.id, skipped))).toEqual([false, true, false])
  expect(isMarked("an-experiment", 1)).toBe(false)
})

test("a skipped task does not affect the explanation of an experiment, which has its own cluster", () => {
  const prediction = steps.find((step) => step.type === "predict")!
  const check = steps.find((step) => step.type === "check")!
  const explain = { type: "explain", for: prediction.id, blocks: [] } as const
  const isMarkedAfter = (type: "experiment" | "run") =>
    followsSkippedTask(
      { ...lesson, steps: [check, prediction, { ...check, type } as never, explain] },
      { ...begin(lesson)[0], past: { 0: "skipped" } },
      3,
    )
  expect([isMarkedAfter("run"), isMarkedAfter("experiment")]).toEqual([true, false])
})

test("completes only the waiting step, and lets the learner change a guess afterwards", () => {
  const [first] = begin(lesson)
  expect(finishStep(lesson, first, 3, "done")).toEqual([first, []])
  const [once] = guess(lesson, first, 1, "4")
  expect(guess(lesson, once, 1, "400")[0]).toEqual({ ...once, guesses: { long: "400" } })
})

test("grades a number by its distance from the answer, and a choice by equality", () => {
  expect(["42", "36", "25", "5", "many"].map((answer) => verdictOf({ choices: [] }, answer, "42"))).toEqual([
    "right",
    "right",
    "near",
    "wrong",
    "wrong",
  ])
  expect(["3", "4", "9"].map((answer) => verdictOf({ choices: [] }, answer, "6"))).toEqual(["wrong", "near", "wrong"])
  const choices = [{ id: "a", words: [] }]
  expect([verdictOf({ choices }, "a", "a"), verdictOf({ choices }, "a", "b")]).toEqual(["right", "wrong"])
})

test.each([
  ["traffic('users').failed", ["ask", "mark"]],
  ["since('after')", ["mark", "ask"]],
])("an explanation's value %s and the mark before it take effect in the order %j", (value, order) => {
  const steps = [
    { type: "mark", id: "after", blocks: [] },
    { type: "explain", for: "a", blocks: [{ type: "paragraph", words: [{ value }] }] },
  ]
  expect(begin({ ...lesson, steps } as Lesson)[1].map(({ type }) => type)).toEqual(order)
})
