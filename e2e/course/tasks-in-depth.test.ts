// @long
import { expect, test } from "vitest"
import { sampleCases } from "../../src/dev/testing/sample-cases.ts"
import { minutes } from "../../src/core/base/time.ts"
import { auditSlowLearner, auditTaskSet } from "../../src/cli/tasks/audit.ts"
import { loadBank } from "../../src/cli/tasks/bank.ts"
import { latestEdition as edition } from "../../src/teaching/practice/editions.ts"
import { drawnSelections } from "../../src/teaching/practice/tasks/code.ts"
import { generateTaskSet } from "../../src/teaching/practice/tasks/generate.ts"
import { variantsOf } from "./task-variants.ts"

const bank = loadBank()

test.each(sampleCases(bank, 3))("every variant of $id scores only right answers", { timeout: 300_000 }, (task) => {
  expect(variantsOf(task).flatMap(auditTaskSet)).toEqual([])
})

const draws = [1, 2, 3].flatMap((seed) => drawnSelections.map((selection) => [seed, selection] as const))

test.each(sampleCases(draws, 1))(
  "seed %i: the tasks of %j do not break each other",
  { timeout: 300_000 },
  (seed, selection) => {
    expect(auditTaskSet(generateTaskSet(bank, { ...selection, edition, seed }))).toEqual([])
  },
)

// The two CKA exams have a stalled rollout, a Deployment past its progress deadline and a crashing API server.
const lateExams = [
  ["cka", 17],
  ["cka", 35],
  ["ckad", 1],
  ["ckad", 2],
] as const

test.each(sampleCases(lateExams, 1))(
  "the %s exam of seed %i can be solved or submitted 70 minutes late",
  { timeout: 600_000 },
  (exam, seed) => {
    expect(auditSlowLearner(generateTaskSet(bank, { kind: "exam", exam, edition, seed }), minutes(70))).toEqual([])
  },
)
