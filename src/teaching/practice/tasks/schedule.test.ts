import { expect, test } from "vitest"
import { attemptName, attemptsIn, type Attempt } from "./attempts.ts"
import type { BankTask } from "./bank.ts"
import { chooseSession } from "./schedule.ts"

const day = 86_400_000
const taskOf = (id: string, fields: Partial<BankTask> = {}): BankTask => ({
  id,
  path: id,
  text: "",
  title: id,
  competencies: ["D1.1"],
  track: "basics",
  minutes: 5,
  variables: {},
  ...fields,
})
const bank = Array.from({ length: 30 }, (_, i) => taskOf(`task-${i}`))
const sessionOn = (today: number, attempts: readonly Attempt[], tasks = bank): readonly string[] =>
  chooseSession(tasks, { attempts, tracks: [] }, today * day, today).map(({ id }) => id)

test("a failed task comes back the next day, and a solved one does not", () => {
  const session = sessionOn(1, [
    { task: "task-3", passed: false, endedAt: 0 },
    { task: "task-4", passed: true, endedAt: 0 },
  ])
  expect(session).toHaveLength(2)
  expect(session[0]).toBe("task-3")
  expect(session).not.toContain("task-4")
})

test("a learner who solves everything meets every task, and each again at growing intervals", () => {
  const attempts: Attempt[] = []
  for (let today = 0; today < 90; today++)
    attempts.push(...sessionOn(today, attempts).map((task) => ({ task, passed: true, endedAt: today * day })))
  expect(new Set(attempts.map(({ task }) => task)).size).toBe(bank.length)
  const [first = 0, second = 0, third = 0] = attempts
    .filter(({ task }) => task === attempts[0]?.task)
    .map(({ endedAt }) => endedAt)
  expect(third - second).toBeGreaterThan(second - first)
})

test("new tasks come from the learner's tracks first", () => {
  const tasks = [...bank, taskOf("policy", { track: "policy" })]
  expect(chooseSession(tasks, { attempts: [], tracks: ["policy"] }, 0, 1)[0]?.id).toBe("policy")
})

test("a task that needs a cluster to itself is a session of its own", () => {
  const attempts = [{ task: "restore", passed: false, endedAt: 0 }]
  expect(sessionOn(1, attempts, [...bank, taskOf("restore", { alone: true })])).toEqual(["restore"])
})

test("attempts are found among the results of other scenarios", () => {
  const result = { passed: true, endedAt: 5 }
  expect(attemptsIn({ ckad: result, [attemptName("canary", 7)]: result })).toEqual([{ task: "canary", ...result }])
})
