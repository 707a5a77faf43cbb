import { describe, expect, test } from "vitest"
import { seconds } from "../../../../../core/base/time.ts"
import {
  branch,
  inputsFrom,
  line,
  recording,
  rounded,
  succeeded,
  timesOf,
  timesOfRun,
  type Action,
} from "../fixtures/recordings.ts"
import { retime } from "../retime.ts"

const slow: Action = [1, line("sleep 5; touch done", "a")]
const next: Action = [2, line("cat done", "a")]

test("a command waits for its predecessor, and all that follows keeps its distance", () => {
  expect(timesOf(recording([slow, next, [10, line("true", "b")]], 20, succeeded(1, 2, 3)))).toEqual([1, 6, 14, 24])
})

test("it also waits in a recording without outcomes", () => {
  expect(timesOf(recording([slow, next], 3))).toEqual([1, 6, 7])
})

test("without outcomes, Submit waits for the last command", () => {
  const inputs = [
    ...inputsFrom(1, [slow]),
    { at: seconds(2), number: 2, to: "laptop/director", body: { type: "play/submit" } },
  ]
  expect(timesOf(recording([], 3, { branches: [{ ...branch([], 3), inputs }] }))).toEqual([1, 6, 7])
})

test("of two simultaneous commands, only the second moves", () => {
  expect(timesOf(recording([slow, [1, next[1]]], 2, succeeded(1, 2)))).toEqual([1, 6, 7])
})

test.each<[string, Action[], object]>([
  ["the next command came after a reload", [slow, [2, { ...line("true", "a"), run: "reloaded-1" }]], succeeded(1, 2)],
  ["the predecessor ends in time", [slow, [7, next[1]]], succeeded(1, 2)],
  ["an independent command ran in another shell", [slow, [2, line("true", "b")]], succeeded(1, 2)],
  [
    "a reload left the predecessor running",
    [
      [1, line("sleep 50", "a")],
      [2, line("true", "a")],
    ],
    succeeded(2),
  ],
  ["the predecessor was interrupted later", [slow, next, [3, { type: "terminal/interrupt", run: "run-1" }]], {}],
  [
    "the predecessor now hangs",
    [
      [1, line("sleep 1000", "a")],
      [2, line("true", "a")],
    ],
    succeeded(1, 2),
  ],
])("nothing moves if %s", (_, actions, fields) => {
  const saved = recording(actions, 10, fields)
  expect(retime(saved)).toBe(saved)
})

test("a branch inherits the delays before its fork, and a lecture's moments move with their branch @medium", () => {
  const child = (id: number, forkedAt: number, shared: number, actions: Action[]) => ({
    ...branch([], 20),
    id,
    parent: 1,
    forkedAt: seconds(forkedAt),
    shared,
    inputs: inputsFrom(shared + 1, actions),
  })
  const branches = [
    branch([slow, next], 20),
    child(2, 3, 2, [
      [4, line("sleep 3", "a")],
      [5, line("true", "a")],
    ]),
    // This one rewinds into the first command.
    child(3, 1, 1, [[2, line("true", "a")]]),
    // This one undoes the second command.
    child(4, 1.999_999, 1, [[3, line("true", "a")]]),
  ]
  const moments = [1, 2, 3].map((id) => ({ name: "Later", branch: id, at: seconds(10), view: {} }))
  const saved = recording([], 20, { branches, moments, ...succeeded(1, 2) })
  expect(timesOf(saved)).toEqual([1, 6, 8, 11, 2, 6, 24])
  const retimed = retime(saved)
  expect(retimed.branches.flatMap(({ forkedAt, end }) => [forkedAt, end].map(rounded))).toEqual([
    0, 24, 7, 26, 1, 20, 2, 23,
  ])
  expect(retimed.moments?.map(({ at }) => rounded(at))).toEqual([14, 16, 10])
  expect(retime(retimed)).toBe(retimed)
})

describe("a goal that now takes longer", () => {
  const takes = (stable: string) => ({ goals: [{ name: "made", stable, expect: "exists('ConfigMap', 'a')" }] })
  const lesson = { lesson: "test", marks: ["next"], ...takes("11s") }
  const passed = { state: { "Goal made": "passed" } }
  const create: Action = [21, line("kubectl create configmap a")]
  const mark: Action = [30, { type: "play/mark", name: "next" }]
  const remove: Action = [30, line("kubectl delete configmap a")]

  test("delays the next step of a lesson", () => {
    const look: Action = [23, line("kubectl get configmap a")]
    expect(timesOfRun(lesson, [create, look, mark, remove], 40, passed)).toEqual([25, 27, 38, 38, 48])
  })

  test("delays no other action", () => {
    expect(timesOfRun(takes("11s"), [create, remove], 40, passed)).toEqual([21, 30, 40])
  })

  test("delays nothing unless it had passed", () => {
    expect(timesOfRun(lesson, [create], 30, { state: { "Goal made": "undecided" } })).toEqual([21, 30])
  })

  test("delays nothing in a cluster that was left running", () => {
    expect(timesOfRun(lesson, [create, mark, remove], 700, passed)).toEqual([21, 30, 30, 700])
  })
})

test("the first action waits for a setup that now takes longer, but only if a command depends on it @medium", () => {
  // This cluster starts no Pods, so the setup waits a minute for the Deployment.
  const labels = { app: "web" }
  const template = { metadata: { labels }, spec: { containers: [{ name: "web", image: "nginx" }] } }
  const spec = { selector: { matchLabels: labels }, template }
  const web = { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "web" }, spec }
  const script = {
    manifests: [{ name: "web.yaml", text: JSON.stringify(web) }],
    timeline: [{ name: "prepare", at: "0s", do: { kubectl: "create configmap a" } }],
  }
  const needsSetup = line("sleep 1; kubectl get configmap a")
  expect(timesOfRun(script, [[25, needsSetup]], 30, succeeded(2).outcomes)).toEqual([80, 85])
  expect(timesOfRun(script, [[25, line("true")]], 30, succeeded(2).outcomes)).toEqual([25, 30])

  // Waiting would move this action past the deadline of a check that it fails.
  const goals = [{ name: "kept", mode: "Always", within: "20s", expect: "!exists('ConfigMap', 'b')" }]
  const outcomes = { ...succeeded(2, 3).outcomes, state: { "Goal kept": "passed" } }
  for (const first of ["true", "false"]) {
    const actions: Action[] = [
      [25, line(first)],
      [90, line("kubectl create configmap b")],
    ]
    expect(timesOfRun({ ...script, goals }, actions, 110, outcomes)).toEqual([25, 90, 110])
  }
})

test("an input that a later release added waits only for its own milestones", () => {
  const later = (after: object): Action[] => [
    [10, line("sleep 5", "a"), {}],
    [11, line("true", "a"), after],
  ]
  expect(timesOf(recording([slow, next, ...later({ commands: [3] })], 12))).toEqual([1, 6, 14, 19, 20])
  expect(timesOf(recording([slow, next, ...later({})], 12))).toEqual([1, 6, 14, 15, 16])
})

test("an input waits for a command of another shell only if an outcome needs that", () => {
  const slow: Action = [1, line("sleep 5; touch done", "first")]
  expect(timesOf(recording([slow, [2, line("cat done", "second")]], 9, succeeded(1, 2)))).toEqual([1, 6, 13])
  expect(timesOf(recording([slow, [2, line("true", "second")]], 9, succeeded(1, 2)))).toEqual([1, 2, 9])
})
