import { assert, describe, expect, test, vi } from "vitest"
import { seconds } from "../../../../core/base/time.ts"
import { engineId } from "../../engine-id.ts"
import { CommandReplay } from "./command-replay.ts"
import {
  branch,
  inputsFrom,
  line,
  recording,
  succeeded,
  timesOf,
  timesOfRun,
  type Action,
} from "./fixtures/recordings.ts"
import { retime } from "./retime.ts"

const slow: Action = [1, line("sleep 5; touch done", "a"), {}]
const next: Action = [2, line("cat done", "b"), { commands: [1] }]

describe("a command that now takes longer", () => {
  test("delays the input that followed its end, and all later ones keep their distance", () => {
    expect(timesOf(recording([slow, next, [10, line("true"), { commands: [2] }]], 20))).toEqual([1, 6, 14, 24])
  })

  test("delays any kind of input", () => {
    expect(timesOf(recording([slow, [2, { type: "play/submit" }, { commands: [1] }]], 3))).toEqual([1, 6, 7])
  })

  test("delays only the second of two simultaneous inputs", () => {
    expect(timesOf(recording([slow, [1, next[1], { commands: [1] }]], 2))).toEqual([1, 6, 7])
  })

  test("delays the saved moment, and the inputs after that", () => {
    expect(timesOf(recording([slow], 2, succeeded(1)))).toEqual([1, 6])
    const branches = [branch([slow, [10, line("true"), { commands: [1] }]], 20)]
    expect(timesOf(recording([], 2, { branches, ...succeeded(1) }))).toEqual([1, 14, 6])
  })

  test("delays the text that its editor returned", () => {
    const edit: Action = [2, { type: "terminal/edited", run: "run-1", text: "note" }, {}]
    expect(timesOf(recording([[1, line("sleep 5; vi note"), {}], edit], 3))).toEqual([1, 6, 7])
  })

  test("delays each branch that had waited for it", () => {
    const child = (id: number, after: object) => {
      const inputs = inputsFrom(2, [[3, line("true", "a"), after]])
      return { ...branch([], 20), id, parent: 1, forkedAt: seconds(1), shared: 1, inputs }
    }
    const branches = [branch([slow, next], 20), child(2, {}), child(3, { commands: [1] })]
    expect(timesOf(recording([], 20, { branches }))).toEqual([1, 6, 3, 6, 24])
  })
})

test.each<[string, Action[], object?]>([
  ["this engine made the recording", [slow, next], { engine: engineId }],
  ["the command ends in time", [slow, [7, next[1], { commands: [1] }]]],
  ["the command was still running, even in the same shell", [slow, [2, line("true", "a"), {}]]],
  ["the command now hangs", [[1, line("sleep 1000"), {}], next], succeeded(1, 2)],
  ["a file lists commands that come later, or never", [slow, [2, line("sleep 5"), { commands: [2, 3, 900] }]]],
  ["a file lists a goal and a setup, but no scenario runs", [slow, [2, line("true"), { goals: ["a"], setup: true }]]],
])("nothing moves if %s", (_, actions, fields) => {
  const saved = recording(actions, 10, fields)
  expect(retime(saved)).toBe(saved)
})

test("all waits together last at most 30 minutes @medium", () => {
  const actions = Array.from({ length: 20 }, (_, i): Action => [1, line("sleep 100"), i > 0 ? { commands: [i] } : {}])
  expect(timesOf(recording(actions, 1)).at(-1)).toBeOneOf([1_701, 1_702, 1_703])
})

describe("a goal that now takes longer", () => {
  const takes = (stable: string) => ({ goals: [{ name: "made", stable, expect: "exists('ConfigMap', 'a')" }] })
  const passed = { state: { "Goal made": "passed" } }
  const create: Action = [21, line("kubectl create configmap a"), { setup: true }]
  const remove = (after: object): Action => [30, line("kubectl delete configmap a"), after]

  test("delays the input that followed it, by up to 30 seconds", () => {
    const actions = [create, remove({ goals: ["made"] })]
    expect(timesOfRun(takes("11s"), actions, 40)).toEqual([21, 32, 42])
    expect(timesOfRun(takes("45s"), actions, 40)).toEqual([21, 30, 40])
  })

  test("gets its 30 seconds after a slower command", () => {
    const slowCreate: Action = [21, line("sleep 40; kubectl create configmap a"), {}]
    const actions = [slowCreate, remove({ commands: [2], goals: ["made"] })]
    expect(timesOfRun(takes("20s"), actions, 30)).toEqual([21, 81, 81])
  })

  test("delays no input that came before it", () => {
    expect(timesOfRun(takes("11s"), [create, remove({})], 40, passed)).toEqual([21, 30, 40])
  })

  test("delays nothing if a file only claims it", () => {
    expect(timesOfRun(takes("1s"), [remove({ goals: ["made", "unknown"] })], 40, passed)).toEqual([30, 40])
  })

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
})

test("an input waits for a setup only if that had ended before it", () => {
  // This cluster starts no Pods, so the setup waits a minute for the Deployment.
  const labels = { app: "web" }
  const template = { metadata: { labels }, spec: { containers: [{ name: "web", image: "nginx" }] } }
  const spec = { selector: { matchLabels: labels }, template }
  const web = { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "web" }, spec }
  const script = { manifests: [{ name: "web.yaml", text: JSON.stringify(web) }] }
  const actions: Action[] = [
    [22, line("true"), {}],
    [25, line("true"), { setup: true }],
  ]
  expect(timesOfRun(script, actions, 30)).toEqual([22, 80, 85])
})

const withGit = { topology: { profile: 4, nodes: 1 } }
const slowCommit = line("git init -q; sleep 5; git commit -q --allow-empty -m a")
const neverMade = { key: "a", at: seconds(3), seconds: 1 }

test("a commit that slips past the end of its branch keeps its second @medium", () => {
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
