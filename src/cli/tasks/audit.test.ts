import { expect, test } from "vitest"
import { latestEdition as edition } from "../../teaching/practice/editions.ts"
import { readBank } from "../../teaching/practice/tasks/bank.ts"
import { generateTaskSet } from "../../teaching/practice/tasks/generate.ts"
import { builtinTemplates } from "../../tooling/archive/editions.ts"
import { auditSolutions, shareForFirstCommands } from "./audit.ts"

const path = "ckad/statefulset.yaml"
const bank = readBank({ [path]: builtinTemplates("tasks", edition)[path] ?? "" })
const set = generateTaskSet(bank, { kind: "practice", ids: ["statefulset"], edition, seed: 1 })

test("a solution is typed on the task's host, and its first failing command is reported @medium", () => {
  const solution = [{ line: "if true; then\n  hostname > a\nfi" }, { line: "cat a; (exit 3)" }]
  const tasks = set.tasks.map((task) => ({ ...task, fields: { ...task.fields, solution } }))
  expect(auditSolutions({ ...set, tasks })[0]).toBe("solution: statefulset: cat a; (exit 3): exit 3: client")
})

test("the share of points grows from nothing to all with the commands of the solution @medium", () => {
  expect([0, Infinity].map((count) => shareForFirstCommands(set, count))).toEqual([0, 1])
})
