// @slow
import { assert, describe, expect, test, vi } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { Saved } from "../../../core/sim/recording.ts"
import { engineId } from "../engine-id.ts"
import { epochMicros } from "../epoch.ts"
import { CommandReplay } from "./command-replay.ts"
import { readSaved } from "./read.ts"
import { retime } from "./retime.ts"
import { writeSaved } from "./write.ts"

// In these recordings, `sleep` stands for a command that took under a second when it was recorded.
type Action = [atSeconds: number, body: object]

const line = (text: string, shell?: string) => ({ type: "terminal/line", line: text, ...(shell && { shell }) })

const inputsFrom = (first: number, actions: Action[]) =>
  actions.map(([at, body], i) => ({
    at: seconds(at),
    number: first + i,
    to: "laptop/terminal",
    body: { run: `run-${first + i}`, ...body },
  }))

const branch = (actions: Action[], end: number) => ({
  id: 1,
  name: "main",
  forkedAt: 0,
  shared: 0,
  inputs: inputsFrom(1, actions),
  end: seconds(end),
})

/** The commands with these numbers had succeeded when the recording was saved. */
const succeeded = (...numbers: number[]) => ({
  outcomes: { actions: Object.fromEntries(numbers.map((number) => [number, "exit code 0"])), state: {} },
})

function recording(actions: Action[], now: number, fields: object = {}): Saved {
  const topology = { profile: 1, nodes: 1, without: ["scheduler", "controllers", "kubelets", "addons"] }
  const head = { version: 2, engine: "another", seed: 1, epochMicros, topology }
  const read = readSaved({ ...head, branches: [branch(actions, now)], branch: 1, now: seconds(now), ...fields })
  assert(read.ok, JSON.stringify(read))
  return read.value
}

const rounded = (at: number) => Math.round(at / 1e6)

/** The new times of each branch's inputs, and then of the saved moment. */
function timesOf(saved: Saved): number[] {
  const retimed = retime(saved)
  expect(readSaved(writeSaved(retimed))).toMatchObject({ ok: true })
  return [...retimed.branches.flatMap(({ inputs }) => inputs.map(({ at }) => at)), retimed.now].map(rounded)
}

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

test("the saved moment waits for a command that had ended", () => {
  expect(timesOf(recording([slow], 2, succeeded(1)))).toEqual([1, 6])
})

test("it also does when the commands keep their recorded times", () => {
  expect(timesOf(recording([slow, [2, line("test ! -e done", "a")]], 3, succeeded(1, 2)))).toEqual([1, 2, 6])
})

test("a saved moment in the past moves the inputs after it", () => {
  const branches = [branch([slow, [10, line("true", "a")]], 20)]
  expect(timesOf(recording([], 2, { branches, ...succeeded(1) }))).toEqual([1, 14, 6])
})

test("a command in another shell waits if its outcome depends on it", () => {
  expect(timesOf(recording([slow, [2, line("cat done", "b")]], 10, succeeded(1, 2)))).toEqual([1, 6, 14])
})

test("an edit waits for its editor to open", () => {
  const edit: Action = [2, { type: "terminal/edited", run: "run-1", text: "note" }]
  expect(timesOf(recording([[1, line("sleep 5; vi note", "a")], edit], 3, succeeded(1)))).toEqual([1, 6, 7])
})

test.each<[string, Action[], object]>([
  ["this engine made the recording", [slow, next], { engine: engineId, ...succeeded(1, 2) }],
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
  ["waiting would change an outcome", [slow, [2, line("test ! -e done", "a")]], succeeded(1, 2)],
])("nothing moves if %s", (_, actions, fields) => {
  const saved = recording(actions, 10, fields)
  expect(retime(saved)).toBe(saved)
})

test("a branch inherits the delays before its fork, and a lecture's moments move with their branch", () => {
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

const start = (script: object): Action => [20, { type: "play/start", script: { title: "Test", ...script } }]

/** The times of a scenario's run, which begins at 20 s. Its first action is input 2. */
function timesOfRun(script: object, actions: Action[], now: number, outcomes: object): number[] {
  const inputs = inputsFrom(1, [start(script), ...actions]).map(({ body: { run, ...body }, ...input }) =>
    "line" in body ? { ...input, body: { run, ...body } } : { ...input, to: "laptop/director", body },
  )
  const branches = [{ ...branch([], now), inputs }]
  return timesOf(recording([], now, { branches, outcomes: { actions: {}, state: {}, ...outcomes } })).slice(1)
}

describe("a goal that now takes longer", () => {
  const takes = (stable: string) => ({ goals: [{ name: "made", stable, expect: "exists('ConfigMap', 'a')" }] })
  const lesson = { lesson: "test", marks: ["next"], ...takes("11s") }
  const passed = { state: { "Goal made": "passed" } }
  const create: Action = [21, line("kubectl create configmap a")]
  const mark: Action = [30, { type: "play/mark", name: "next" }]
  const remove: Action = [30, line("kubectl delete configmap a")]

  test("delays the saved moment, by up to 30 seconds", () => {
    expect(timesOfRun(takes("11s"), [create], 30, passed)).toEqual([21, 32])
    expect(timesOfRun(takes("35s"), [create], 30, passed)).toEqual([21, 56])
    expect(timesOfRun(takes("45s"), [create], 30, passed)).toEqual([21, 30])
  })

  test("delays the saved moment until the last of several has passed, even if another outcome then differs", () => {
    const goals = ["11s", "12s", "13s"].map((stable) => ({ ...takes(stable).goals[0], name: `for-${stable}` }))
    const state = { "Goal for-11s": "passed", "Goal for-12s": "undecided", "Goal for-13s": "passed" }
    expect(timesOfRun({ goals }, [create], 30, { state })).toEqual([21, 34])
  })

  test("delays the saved moment although it has not opened yet", () => {
    const timeline = [{ name: "cue", at: "12s", do: { kubectl: "version" } }]
    const goals = [{ ...takes("2s").goals[0], since: "cue" }]
    expect(timesOfRun({ timeline, goals }, [create], 30, passed)).toEqual([21, 34])
  })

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

test("the first action waits for a setup that now takes longer, but only if a command depends on it", () => {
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

const withGit = { topology: { profile: 4, nodes: 1 } }
const slowCommit = line("git init -q; sleep 5; git commit -q --allow-empty -m a")
const neverMade = { key: "a", at: seconds(3), seconds: 1 }

test("a commit that slips past the end of its branch keeps its second", () => {
  const commitsAfter = (end: number, commits: object[]) => {
    const saved = recording([], 1, { ...withGit, branches: [{ ...branch([[2, slowCommit]], 10), commits }] })
    return retime({ ...saved, branches: saved.branches.map((each) => ({ ...each, end: seconds(end) })) }).branches[0]
      ?.commits
  }
  const made = commitsAfter(10, [neverMade])?.[0]
  assert(made)
  // Grading ends a rewound branch at the saved moment, before its last input.
  for (const end of [4, 1])
    expect(commitsAfter(end, [{ ...neverMade, key: made.key }])).toEqual([{ ...made, seconds: 1 }])
})

test("a recorded commit is awaited only for minutes after the last input", () => {
  const runTo = vi.spyOn(CommandReplay.prototype, "runTo")
  const commits = [{ ...neverMade, at: seconds(10_800) }]
  retime(recording([], 10_800, { branches: [{ ...branch([[1, line("true")]], 10_800), commits }] }))
  expect(runTo.mock.lastCall?.[0]).toBe(seconds(601))
  runTo.mockRestore()
})
