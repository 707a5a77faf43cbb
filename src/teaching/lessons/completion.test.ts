import { expect, test } from "vitest"
import { isCompleted, lessonStatus } from "./completion.ts"
import type { Block, Step } from "./contract.ts"
import type { LessonRecord } from "./progress.ts"
import { stepIds } from "./step-ids.ts"
import { isUnaided } from "./unaided.ts"

const command: Block = { type: "code", language: "console", text: ["kubectl get pods"] }
const check = (goal: string, ...blocks: readonly Block[]): Step => ({ type: "check", goal, blocks, hints: [] })
const run: Step = { type: "run", until: "true", speed: 1, blocks: [] }
const button: Step = { type: "spotlight", on: [], wish: { words: "Delete", line: undefined }, blocks: [] }
const walk = (past: LessonRecord["walk"]["past"], open = 3): LessonRecord["walk"] => ({
  open,
  past,
  guesses: {},
  values: {},
})

test("a lesson is completed only if no task was skipped", () => {
  const steps = [run, check("a"), check("b")]
  expect(isCompleted({ steps }, walk({ 0: "skipped", 1: "done", 2: "done" }))).toBe(true)
  expect(isCompleted({ steps }, walk({ 0: "done", 1: "skipped", 2: "done" }))).toBe(false)
  expect(isCompleted({ steps: [run] }, walk({ 0: "skipped" }))).toBe(false)
})

test("the status tells a lesson in progress from one that was skipped to its end", () => {
  const record = { cluster: "", attempts: 1, lasted: {}, hints: {}, steps: stepIds({ steps: [run, check("a")] }) }
  expect(lessonStatus(undefined)).toBe("new")
  expect(lessonStatus({ ...record, walk: walk({ 0: "done" }, 2) })).toBe("begun")
  expect(lessonStatus({ ...record, walk: walk({ 0: "done", 1: "skipped" }, 2) })).toBe("skimmed")
  expect(lessonStatus({ ...record, walk: walk({}, 1), doneAt: 1 })).toBe("completed")
})

test("a task is unaided if it was passed without a hint, a given command or a button", () => {
  const steps = [
    button,
    check("click"),
    check("given", command),
    check("hinted"),
    check("reset"),
    check("own"),
    check("left"),
  ]
  const past = { 1: "done", 2: "done", 3: "done", 4: "done", 5: "done", 6: "skipped" } as const
  const record = { walk: walk(past, 7), hints: { hinted: 1, reset: 0 } }
  expect(steps.filter((_, index) => isUnaided({ steps }, record, index))).toEqual([check("own")])
})

test("an attack is not unaided if the work that it tests had a hint", () => {
  const attack: Step = { type: "attack", id: "storm", speed: 1, goals: [], blocks: [], hints: [] }
  const isUnaidedWith = (hints: LessonRecord["hints"]) =>
    isUnaided({ steps: [check("built"), attack] }, { walk: walk({ 0: "done", 1: "done" }), hints }, 1)
  expect([isUnaidedWith({}), isUnaidedWith({ built: 1 })]).toEqual([true, false])
})
