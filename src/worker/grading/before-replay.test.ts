// What the grader decides from a recording alone, without running a cluster.
import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import type { Input, Saved, SavedBranch } from "../../core/sim/recording.ts"
import type { Body } from "../../core/sim/types.ts"
import { scenarioRunnerOf } from "../../world/cluster/hosts.ts"
import { outageCostSubject } from "../../world/cluster/outcomes.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { studentSeed } from "../../world/scenarios/exam.ts"
import { examText, scenarioOf } from "../fixtures/exam.ts"
import { inputDigest } from "../history/input-digest.ts"
import type { AttemptInputs } from "../protocol/class-sheet.ts"
import { cutToAttempt } from "./attempt-cut.ts"
import { markIn } from "./lesson-recordings.ts"
import { recordedPointsOf } from "./recorded-points.ts"
import type { Replayed } from "./replay.ts"
import { isStart, scenarioHash } from "./result.ts"
import { hadOtherRules, rulesHash } from "./rules.ts"
import { screenInputs } from "./screen.ts"
import { withoutExamMode } from "./sheets/without-exam-mode.ts"
import { versionToGrade } from "./versions.ts"

const quiz = scenarioOf(examText)
const edited = (from: string, to: string): ScenarioFile => scenarioOf(examText.replace(from, to))
const topology = JSON.parse(JSON.stringify(quiz.topology)) as JsonObject
const start = { type: "play/start", script: quiz.script } as const

/** A second, and the input that was sent then. */
type Timed = readonly [number, object]
const line = (at: number, text = "ls"): Timed => [at, { type: "terminal/line", line: text }]
const branch = (id: number, ...timed: readonly Timed[]): SavedBranch => ({
  id,
  name: "",
  forkedAt: seconds(0),
  shared: 0,
  end: seconds(60),
  inputs: timed.map(([at, body], i) => ({
    at: seconds(at),
    number: i + 1,
    to: scenarioRunnerOf(quiz.topology),
    body: body as Body,
  })),
})
/** Its last branch is the one that is shown. */
const savedWith = (...branches: readonly SavedBranch[]): Saved => ({
  version: 2,
  engine: "",
  seed: 1,
  epochMicros: 0,
  topology,
  branches,
  branch: branches.at(-1)?.id ?? 1,
  now: seconds(60),
  hash: "h",
})

describe("forbidden actions", () => {
  function screened(only: SavedBranch, scenario = quiz) {
    const saved = writeSaved(savedWith(only))
    const first = saved.branches[0]?.inputs.find(isStart) as Input<string>
    const { inputs, violations } = screenInputs(scenario, saved, first, false)
    return { replayedAt: inputs.map(({ at }) => at / 1e6), forbidden: violations.map(({ description }) => description) }
  }

  test.each([
    ["terminal/line", "", []],
    ["play/hint", "", []],
    ["play/reveal", "", ["revealed the hidden faults"]],
    ["play/reveal", "instructor", []],
    ["net/cut", "instructor", ["changed a network link"]],
    ["net/cut", "machines", []],
    ["play/update", "instructor", ["replaced the scenario's script"]],
    ["play/start", "instructor", ["started another scenario"]],
    ["play/end", "instructor", ["ended the scenario and its faults"]],
    ["play/mark", "", ["sent the input play/mark"]],
  ])("%s with allow: [%s] gives %j", (type, allow, forbidden) => {
    expect(screened(branch(1, [10, start], [11, { type }]), edited("{}", `{allow: [${allow}]}`))).toEqual({
      replayedAt: forbidden.length > 0 ? [10] : [10, 11],
      forbidden,
    })
  })

  test.each<[Timed, boolean]>([
    [line(8), true],
    [line(7.999), false],
    [[9, { type: "play/hint" }], false],
  ])("only commands from the last two seconds of the set-up are replayed: %j", (early, isReplayed) => {
    expect(screened(branch(1, early, [10, start])).forbidden).toEqual(
      isReplayed ? [] : ["acted before the scenario started"],
    )
  })

  test("a student may give up an attempt, but not reveal its faults", () => {
    const inputs = branch(1, [10, { ...start, attempt: {} }], [11, { type: "play/reveal" }], [12, { type: "play/end" }])
    expect(screened(inputs).replayedAt).toEqual([10, 12])
  })

  test("a rewind is listed in the order of time, unless it is allowed", () => {
    const rewound = branch(2, [10, start], [11, { type: "play/reveal" }])
    expect(screened(rewound).forbidden).toEqual([expect.stringContaining("rewound"), "revealed the hidden faults"])
    expect(screened(rewound, edited("{}", "{allow: [rewind]}")).forbidden).toHaveLength(1)
  })
})

describe("the part of a recording that is an attempt", () => {
  const attempt = branch(1, line(1, "a"))
  const continued = branch(1, line(1, "a"), line(20, "b"))
  const cut = (saved: Saved, fields: Partial<AttemptInputs> = {}) =>
    cutToAttempt(saved, { count: 1, hash: inputDigest(attempt.inputs), ...fields })

  test("is all of it if nothing else happened before the attempt ended", () => {
    expect(cut(savedWith(attempt))).toEqual(savedWith(attempt))
    expect(cut(savedWith(continued), { endedAt: seconds(20) })).toEqual(savedWith(continued))
  })

  test.each([undefined, seconds(21)])("otherwise stops at the first later command (end %s)", (endedAt) => {
    expect(cut(savedWith(continued), { endedAt })).toEqual({
      ...savedWith({ ...attempt, end: seconds(20) }),
      now: seconds(20),
      hash: undefined,
    })
  })

  test("keeps the commands that its branch shares with another", () => {
    const saved = savedWith(continued, { ...branch(2), parent: 1, shared: 1 }, branch(3))
    expect(cut(saved)?.branches).toEqual([{ ...attempt, id: 2 }])
  })

  test.each([
    ["on the shown one of two equal branches", [attempt, { ...attempt, id: 2 }], undefined, 2],
    ["on the branch that its record names", [continued, { ...attempt, id: 2 }], 1, 1],
    ["on a branch without later commands", [attempt, { ...continued, id: 2 }], 9, 1],
    ["missing if the commands differ", [branch(1, line(1, "b"))], 1, undefined],
  ])("is %s", (_, branches, named, expected) => {
    expect(cut(savedWith(...branches), { branch: named })?.branch).toBe(expected)
  })
})

describe("the version that a run is graded against", () => {
  const [old, unknown] = [edited("'shop'", "'old'"), edited("'shop'", "'unknown'")]
  const reworded = { ...old, script: { ...old.script, title: "Reworded" } }
  const archive = {
    current: { hash: scenarioHash(quiz.topology, quiz.script), seed: quiz.seed },
    released: [old, reworded, { ...quiz, seed: 9 }, quiz].map((scenario, i) => ({ release: `0.${i + 1}`, scenario })),
  }

  test.each([
    ["the current one, even if it was released too", quiz, quiz, undefined],
    ["the release that the student used", quiz, old, "0.1"],
    ["the release with the same wording", quiz, reworded, "0.2"],
    ["a release with the same rules", quiz, { ...old, script: { ...old.script, title: "Other" } }, "0.1"],
    ["the release with the same seed", quiz, { ...quiz, seed: 9 }, "0.3"],
    ["the current one for an unknown version", quiz, unknown, undefined],
    ["the instructor's copy if its checks were edited", unknown, old, undefined],
    ["the instructor's copy if its seed was edited", { ...quiz, seed: 5 }, old, undefined],
  ])("is %s", (_, given, { script, seed }, release) => {
    const taken = { ...start, script, student: "Ann", seed: studentSeed("Ann", seed) }
    expect(versionToGrade(given, archive, topology, taken)).toEqual(
      archive.released.find((each) => each.release === release) ?? { scenario: given },
    )
  })
})

test.each([
  ["a: 1\nb: 2", "# A comment\n{b: 2, a: 1}", true],
  ["a: 1", "a: 2", false],
  ["a: {{ x }}-b", "a:   {{ x }}-b # A comment", true],
  ["a: {{ x }}", "a: {{ y }}", false],
  ["a: [1", "a: [2", false],
])("the manifests %j and %j are the same rules: %s", (a, b, isSame) => {
  const hashes = (text: string) => [
    rulesHash({}, { manifests: [{ text }] }),
    rulesHash({}, { timeline: [{ do: { apply: { text } } }] }),
  ]
  expect(hashes(a).map((hash, i) => hash === hashes(b)[i])).toEqual([isSame, isSame])
})

test.each([
  ["renamed", ["x", "b"], "x"],
  ["moved", ["x", "a"], "a"],
  ["removed before another", ["b"], "a"],
  ["removed with all others", [], "a"],
])("the mark a, %s to give %j, is replayed as %s", (_, marks, name) => {
  expect(markIn({ marks }, { marks: ["a", "b"] }, "a")).toBe(name)
})

// In the replay, the goal a earns 10, the goal b misses its 20, hints cost 1 and outages cost 2.
test.each<[string, Record<string, string>, number | undefined, number]>([
  ["the claim of a finished run", { "Goal a": "passed", "Goal b": "failed" }, 25, 25],
  ["its recorded goals, less the costs", { "Goal a": "failed", "Goal b": "passed" }, undefined, 17],
  ["the replay's result for an undecided goal", { "Goal b": "passed", [outageCostSubject]: "9" }, 5, 27],
  ["the recorded cost of outages", { "Goal a": "passed", "Goal b": "passed", [outageCostSubject]: "0" }, undefined, 29],
  ["no negative points", { "Goal a": "failed", "Goal b": "failed" }, undefined, 0],
])("the score in a student's file uses %s", (_, state, points, expected) => {
  const submitted = {
    saved: { ...savedWith(), outcomes: { actions: {}, state } },
    claims: { student: "", hash: "", points },
  }
  const goals = [
    { name: "a", passed: true, points: 10, pointsMax: 10, atSeconds: 1 },
    { name: "b", passed: false, points: 0, pointsMax: 20, atSeconds: 1 },
  ]
  const replayed = { final: { ownOutages: { cost: 2 } } } as Replayed
  expect(recordedPointsOf(submitted, replayed, { goals, hintCost: 1 })).toBe(expected)
})

test("the instructor opens every branch of a run without the student's restrictions", () => {
  const saved = (body: object) => writeSaved(savedWith(branch(1, [1, body], line(2)), branch(2, [1, body])))
  const restricted = { ...saved({ ...start, seed: 7, student: "Ann", hides: [], attempt: {} }), sitting: {} as never }
  expect(withoutExamMode(restricted)).toEqual({ ...saved({ ...start, seed: 7 }), hash: undefined })
})

describe("the rules of a saved run", () => {
  const recording = writeSaved({ ...savedWith(branch(1, [1, start])), hash: "0".repeat(16) })

  test.each([
    ["debrief", false, "was stopped", "was down"],
    ["hint's text", false, "Create it.", "Add it."],
    ["hint's cost", true, "cost: 2", "cost: 1"],
    ["goal", true, "within: 20s", "within: 30s"],
    ["fault", true, "node-2", "node-1"],
    ["cluster", true, "exam: {}", "exam: {}\n  cluster: {nodes: 5}"],
  ])("differ after an edit of the %s: %s", (_, differs, from, to) => {
    expect(hadOtherRules(recording, edited(from, to))).toBe(differs)
  })

  test("are not reported as different if the recording is invalid", () => {
    expect(hadOtherRules({ ...recording, branches: [] }, edited("cost: 2", "cost: 1"))).toBe(false)
  })
})
