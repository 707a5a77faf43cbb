import { expect, test } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { Kernel } from "../../../core/sim/kernel.ts"
import type { ScenarioRunView } from "../../../world/scenarios/view.ts"
import { isComparable, scopeOf, taskOf, textOfTask, wordsOfCheck } from "./task-checks.ts"
import { endOfSteps, taskStart } from "./task-start.ts"

const runWith = (fields: object) => ({ begunAt: 1, goals: [], marks: [], ...fields }) as unknown as ScenarioRunView
const kernelWith = (runState: object) => ({ inspect: () => [{ runState }] }) as unknown as Kernel

const checks = (...goals: string[]) => goals.map((goal) => ({ goal, text: `Check ${goal}.` }))
const tasks = [
  { name: "a", text: "Work in `shop-eu`.", review: { checks: checks("a-1", "a-2", "a-3"), solution: [{}] } },
  { name: "b", text: "Work in blog.", review: { checks: checks("b-1"), solution: [] } },
]
const run = runWith({
  taskList: { tasks },
  goals: [
    { name: "a-1", state: "failed" },
    { name: "a-2", state: "passed" },
    { name: "a-3", state: "failed", evidence: "preserve: pods" },
    { name: "b-1", state: "failed" },
  ],
})

test("a task's text includes that of its checks", () => {
  expect(textOfTask(taskOf(run, "b-1")!)).toBe("Work in blog. Check b-1.")
  expect(taskOf(run, "c-1")).toBeUndefined()
})

test("among several tasks, each has only the namespaces that it names", () => {
  const names = ["shop-eu", "shop", "blog"]
  const task = taskOf(run, "a-1")
  expect(names.filter(scopeOf(run, task))).toEqual(["shop-eu"])
  expect(names.filter(scopeOf(runWith({ taskList: { tasks: [task] } }), task))).toEqual(names)
})

test("a check is compared if it has failed by itself, and its task has a solution", () => {
  expect(["a-1", "a-2", "a-3", "b-1"].filter((goal) => isComparable(run, goal))).toEqual(["a-1"])
})

test("a check's words include those of its named values and its finding", () => {
  const task = {
    name: "my-task",
    let: { inner: "get('web-1')", outer: "inner.replicas", unused: "secret" },
    checks: [{ expect: "other" }, { expect: "outer == 2" }],
  }
  const goals = new Map([["my-task-2", { finding: { text: "See answer.txt now" } }]])
  const words = wordsOfCheck(kernelWith({ script: { tasks: [task] }, goals }), "my-task-2")
  expect(["web-1", "replicas", "answer.txt", "secret", "other"].filter((word) => !words.has(word))).toEqual([
    "secret",
    "other",
  ])
})

const mark = { name: "before", at: 3 }
const opened = { name: "goal", openedAt: 9, openingStep: { mark: "before" } }

test.each([
  ["the run begins", {}, 1],
  ["the run opens", { openedAt: 2 }, 2],
  ["its goal opens", { marks: [mark], goals: [opened] }, 9],
  ["the latest mark is set", { marks: [mark, { at: 12 }], goals: [opened] }, 12],
  [
    "the task before it is decided",
    { goals: [opened, { name: "earlier", decidedAt: 15 }, { name: "x", decidedAt: 20 }] },
    15,
  ],
  ["the learner prepares for its fault", { marks: [mark, { at: 12 }], goals: [{ ...opened, within: 60 }] }, 3],
])("a task starts when %s", (_, fields, at) => {
  expect(taskStart(runWith(fields), { goal: "goal", after: ["earlier"] })).toBe(at)
})

test("the timeline's changes end five seconds after its last step", () => {
  const after = (...times: number[]) => kernelWith({ steps: new Map(times.map((at) => [at, { at: seconds(at) }])) })
  expect([endOfSteps(after()), endOfSteps(after(20, 10))]).toEqual([0, seconds(25)])
})
