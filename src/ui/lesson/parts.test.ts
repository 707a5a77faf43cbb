import { expect, test } from "vitest"
import type { Step } from "../../teaching/lessons/contract.ts"
import { splitArguments } from "./arguments.ts"
import { currentPart, partsOf, resultsStandAlone, statusOf } from "./parts.ts"

const words: Step = { type: "words", blocks: [] }
const check: Step = { type: "check", goal: "a", blocks: [], hints: [] }
const requirement: Step = { ...check, title: "A requirement" }
const explain = (length: number): Step => ({
  type: "explain",
  for: "a",
  blocks: [{ type: "paragraph", words: ["x".repeat(length)] }],
})
const steps = [words, check, explain(10), words, requirement, requirement, explain(10)]
const parts = partsOf({ steps })

test("a part ends with its task or its whole checklist, and the last is the ending", () => {
  expect(parts).toEqual([
    { results: [], text: [0], tasks: [1] },
    { results: [2], text: [3], tasks: [4, 5] },
    { results: [6], text: [], tasks: [] },
  ])
})

test("the learner's place, and which parts were skipped", () => {
  const walk = { open: 6, past: { 1: "skipped" }, guesses: {}, values: {} } as const
  expect(parts.map((_, index) => statusOf(parts, index, walk))).toEqual(["skipped", "current", "ahead"])
  expect(currentPart(parts, { ...walk, open: 7, past: { 1: "done", 4: "done", 5: "done" } })).toBe(2)
})

test("only a long explanation is read apart from the next task", () => {
  const part = { results: [0], text: [], tasks: [1] }
  expect(resultsStandAlone({ steps: [explain(200), check] }, part)).toBe(false)
  expect(resultsStandAlone({ steps: [explain(1_500), check] }, part)).toBe(true)
})

test("a command may wrap only between its arguments", () => {
  const line = String.raw`kubectl patch x --as=a:b -p '{"a": 1}' --from-literal=k="a \" b" a\ b`
  expect(splitArguments(line).filter((_, i) => i % 2 === 1)).toEqual([
    "kubectl",
    "patch",
    "x",
    "--as=a:b",
    "-p",
    `'{"a": 1}'`,
    String.raw`--from-literal=k="a \" b"`,
    String.raw`a\ b`,
  ])
})
