// The rules that need a replay. To keep it short, the recordings begin while a cluster without workers is booting.
import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import type { Body } from "../../core/sim/types.ts"
import type { Files, Lesson } from "../../teaching/lessons/contract.ts"
import type { LessonRecord } from "../../teaching/lessons/progress.ts"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { stepIds } from "../../teaching/lessons/step-ids.ts"
import { scriptId, setupId } from "../../teaching/lessons/versions.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import { scenarioRunnerOf } from "../../world/cluster/hosts.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { readTopology, type Topology } from "../../world/cluster/topology.ts"
import { studentSeed } from "../../world/scenarios/exam.ts"
import { scenarioOf } from "../fixtures/exam.ts"
import { lessonRecord } from "../fixtures/written-work.ts"
import { inputDigest } from "../history/input-digest.ts"
import type { LessonWork, RunWork } from "../protocol/class-sheet.ts"
import { verify } from "./verify.ts"

const cluster = { profile: 1, zones: 1, nodes: 0, provider: "bare-metal" }
const asRead = (value: object): JsonObject => JSON.parse(JSON.stringify(value)) as JsonObject
const containing = (...texts: readonly string[]): unknown[] => texts.map((text) => expect.stringContaining(text))

function recorded(topology: Topology, ...bodies: readonly Body[]) {
  const inputs = bodies.map((body, i) => ({
    at: seconds(8 + i / 4),
    number: i + 1,
    to: scenarioRunnerOf(topology),
    body,
  }))
  return writeSaved(
    savedAt({ version: 2, engine: engineId, seed: topology.seed, epochMicros, topology, inputs }, seconds(12)),
  )
}

/** Adds a branch that has only the start, and shows it or the first one. */
const forked = (saved: ReturnType<typeof recorded>, branch: 1 | 2) => ({
  ...saved,
  branch,
  branches: saved.branches.flatMap((main) => [main, { ...main, id: 2, inputs: main.inputs.slice(0, 1) }]),
})

describe("a lesson", () => {
  const question = ':::predict{#q answer="b"}\nWhich?\n\n- a: This\n- b: That\n:::\n'
  /** A task for each check. They can pass only after the mark `go`. */
  function lessonWith(checks: Record<string, string>): Files {
    const goals = Object.entries(checks).map(([id, check]) => ({ id, since: "go", expect: check }))
    const tasks = goals.map(({ id }) => `:::check{goal="${id}"}\nDo it.\n:::\n`).join("")
    const head = JSON.stringify({ id: "l", title: "L", minutes: 1, cluster, goals })
    return { "lesson.md": `---\n${head}\n---\n${question}:::mark{#go}\n:::\n${tasks}:::explain{for="q"}\nThat.\n:::\n` }
  }
  const [a, b, c] = ["1 < 2", "2 < 3", "3 < 4"]
  const taken = lessonWith({ a, b })
  const lesson = readLesson(taken) as Lesson
  const takenWith = (...beforeMark: readonly Body[]) =>
    recorded(
      readTopology(lesson.cluster) as Topology,
      { type: "play/start", script: lesson.script, seed: 1 },
      { type: "play/answer", id: "q", answer: "a" },
      { type: "play/answer", id: "q", answer: "b" },
      ...beforeMark,
      { type: "play/mark", name: "go" },
    )
  const saved = takenWith()
  const rewritten = (files: Files, text: string, by: string): Files => ({
    "lesson.md": String(files["lesson.md"]).replaceAll(text, by),
  })
  const half: LessonRecord = lessonRecord({
    steps: stepIds(lesson),
    script: scriptId(lesson),
    setup: setupId(lesson),
    earned: { "check:a": "a" },
    hints: { b: 1 },
    walk: { open: 4, past: { 0: "done", 1: "done", 2: "done" }, guesses: {}, values: {} },
  })
  const record = { ...half, earned: { "check:a": "a", "check:b": "a" }, doneAt: 1 }
  const from = (recording: object) => ({ clusters: [{ id: "a", saved: asRead(recording) }] })
  const whole = { points: 2, pointsMax: 2, passed: true, flags: [], notes: [] }

  test.each<[string, Partial<LessonWork>, object]>([
    [
      "earns a point for each task that passes",
      {},
      { ...whole, earlier: undefined, fingerprints: ["cluster/a", "done/l/1"] },
    ],
    [
      "counts only claimed tasks, and shows hints and the first answer",
      { record: half },
      {
        ...whole,
        points: 1,
        passed: false,
        steps: [
          { id: "a", passed: true, tookHint: false },
          { id: "b", passed: false, tookHint: true },
        ],
        predictions: [{ answer: "This", isWrong: true }],
      },
    ],
    [
      "lists no task that was not reached",
      { record: { ...half, earned: {}, walk: { ...half.walk, open: 3, past: {} } } },
      { points: 0, flags: [], steps: [{ id: "a", passed: false }] },
    ],
    [
      "is not graded without its recording",
      { clusters: [] },
      { assignment: "l", error: expect.stringContaining("its recording is missing") },
    ],
    [
      "is not graded if its recording is damaged",
      from({}),
      { assignment: "l", error: expect.stringContaining("its recording is damaged") },
    ],
    [
      "keeps the flag on a refuted claim if another recording is missing",
      {
        ...from(
          recorded(readTopology(lesson.cluster) as Topology, { type: "play/start", script: lesson.script, seed: 1 }),
        ),
        record: { ...record, earned: { "check:a": "a", "check:b": "gone" } },
      },
      { error: expect.stringMatching(/its recording is missing; .* the task a, which the replay does not confirm/) },
    ],
    [
      "cannot be graded from a newer release",
      from({ ...saved, version: 99 }),
      { error: expect.stringContaining("could not be graded") },
    ],
    ["counts a task that passes on a branch that is not shown", from(forked(saved, 2)), whole],
    [
      "ignores inputs that replace or end its script",
      from(takenWith({ type: "play/update", script: {} }, { type: "play/end" })),
      whole,
    ],
    [
      "counts a goal that passes soon after the last save",
      { files: rewritten(taken, '"since"', '"stable":"10s","since"') },
      { points: 2 },
    ],
    [
      "keeps its points when a mark is renamed",
      { files: rewritten(rewritten(taken, '"go"', '"then"'), "#go", "#then") },
      whole,
    ],
    [
      "without tasks earns a point for each answered prediction",
      { files: lessonWith({}), record: lessonRecord({ doneAt: 1 }) },
      { ...whole, points: 1, pointsMax: 1, steps: [] },
    ],
    [
      "is graded as the release had it in which it was begun",
      {
        files: rewritten(lessonWith({ a, b: "false" }), '"nodes":0', '"nodes":1'),
        released: [{ release: "0.1.0", files: taken }],
      },
      { ...whole, notes: ["graded against this lesson as Orrery 0.1.0 had it"] },
    ],
    [
      "must be valid",
      { files: {} },
      { error: expect.stringContaining('"l" could not be graded: the lesson is invalid') },
    ],
    ["keeps the point of a renamed task", { files: lessonWith({ a, renamed: b }) }, whole],
    [
      "is graded without a removed task",
      { files: lessonWith({ a }) },
      {
        ...whole,
        points: 1,
        pointsMax: 1,
        notes: containing("task b, which was removed"),
        earlier: { points: 2, pointsMax: 2 },
      },
    ],
    [
      "stays complete when a task is added",
      { files: lessonWith({ a, b, c }) },
      { ...whole, notes: containing("completed before it had the task c") },
    ],
    [
      "gains an added task if it was unfinished",
      { files: lessonWith({ a, b, c }), record: half },
      {
        points: 1,
        pointsMax: 3,
        notes: containing("task c was added"),
        earlier: { points: 1, pointsMax: 2, passed: false },
      },
    ],
    [
      "is not excused from a task by an edited recording",
      { files: lessonWith({ a, b, c }), ...from({ ...saved, hash: "0".repeat(16) }) },
      { points: 2, pointsMax: 3, flags: containing("was edited") },
    ],
    [
      "is graded by corrected checks, without a flag",
      { files: lessonWith({ a: c, b: "false" }) },
      {
        points: 1,
        flags: [],
        notes: containing(
          "task a has changed, and the work passes",
          "task b has changed: the work passed the student's version",
        ),
        earlier: { points: 2, passed: true },
      },
    ],
    [
      "shows both scores and the differences if another engine's claim is not confirmed",
      from({
        ...saved,
        branches: saved.branches.map((main) => ({ ...main, inputs: main.inputs.slice(0, 1) })),
        engine: "other",
        outcomes: { actions: {}, state: { "Goal a": "passed" } },
      }),
      {
        points: 0,
        recordedPoints: 2,
        flags: containing("does not confirm (it was recorded with another version"),
        differences: expect.arrayContaining([expect.objectContaining({ subject: "Goal a" })]),
      },
    ],
  ])("%s", (_, fields, expected) => {
    expect(
      verify({ type: "verify", assignment: "l", files: taken, released: [], record, ...from(saved), ...fields }),
    ).toMatchObject(expected)
  })
})

describe("a run", () => {
  const met = { name: "met", within: "2s", points: 5, expect: "true" }
  const missed = { name: "missed", within: "2s", points: 3, expect: "false" }
  const hints = [{ cost: 1, text: "Look." }]
  const textOf = (spec: object, name = "a"): string =>
    JSON.stringify({
      apiVersion: "orrery.dev/v1alpha1",
      kind: "Scenario",
      metadata: { name },
      spec: { cluster, goals: [met, missed], hints, ...spec },
    })
  const candidate = (spec: object, name = "a") => ({ assignment: name, file: "a", files: { a: textOf(spec, name) } })

  function run(spec: object, start: { student?: string } & JsonObject, ...bodies: readonly Body[]) {
    const { topology, script, seed } = scenarioOf(textOf(spec))
    return recorded(
      topology,
      { type: "play/start", script, seed: studentSeed(start.student ?? "", seed), ...start },
      ...bodies,
    )
  }
  const verified = (saved: object, spec = {}, fields: Partial<RunWork> = {}) =>
    verify({
      type: "verify",
      student: "Ann Lee",
      cluster: { id: "c", saved: asRead(saved) },
      candidates: [candidate(spec)],
      ...fields,
    })
  const hint = { type: "play/hint", hint: 0 } as const

  test("of a drill counts its best branch, and is not flagged for a rewind", () => {
    expect(verified(forked(run({}, {}, hint), 1))).toMatchObject({ points: 5, flags: [], notes: [] })
  })

  test("of an attempt counts only the inputs that it had when it ended", () => {
    const attempt = { number: 1, startedAt: 1 }
    const saved = run({}, { attempt }, hint)
    const attemptInputs = { count: 2, hash: inputDigest(saved.branches[0]?.inputs ?? []) }
    expect(verified(forked(saved, 2), {}, { attemptInputs })).toMatchObject({ points: 4, hintCost: 1, attempt })
    expect(verified(run({}, { attempt }), {}, { attemptInputs })).toMatchObject({ isAfterAttempt: true })
  })

  test.each([
    ["flags", [met, missed]],
    ["notes", [missed]],
  ])("is flagged for revealing the cause only if it earns points: %s", (field, goals) => {
    expect(verified(run({ goals }, {}, { type: "play/reveal" }), { goals })).toMatchObject({
      flags: [],
      notes: [],
      [field]: containing("revealed"),
    })
  })

  test("is graded by a correction, and its hint keeps its cost when another is added before it", () => {
    const corrected = { goals: [{ ...met, points: 9 }, missed], hints: [{ cost: 4, text: "New." }, ...hints] }
    expect(verified(run({}, {}, hint), corrected)).toMatchObject({
      points: 8,
      flags: [],
      steps: [],
      earlier: { points: 4, pointsMax: 8, passed: false },
    })
  })

  test("continues after it was handed in, with its extra time", () => {
    const goals = [{ ...met, within: "4s", stable: "6s" }]
    expect(verified(run({ goals }, { timeFactor: 2 }), { goals })).toMatchObject({
      points: 5,
      passed: true,
      timeFactor: 2,
      notes: ["it was handed in unfinished"],
    })
  })

  test.each([
    ["passed", 8, containing("fewer points")],
    ["failed", 0, []],
  ])(
    "whose goals all %s in another engine shows %i points too, and is flagged only for a loss",
    (state, recordedPoints, flags) => {
      const outcomes = { actions: {}, state: { "Goal met": state, "Goal missed": state } }
      expect(verified({ ...run({}, {}), engine: "other", outcomes })).toMatchObject({
        points: 5,
        recordedPoints,
        flags,
      })
    },
  )

  test.each([
    [{ pause: false }, { student: "ann  LEE" }, 0, []],
    [{ pause: false }, { student: "practice" }, 1, ['under the name "practice"', "forbids pausing"]],
    [{ allow: ["solutions"] }, { student: "practice" }, 1, []],
    [{}, {}, 0, ["not in exam mode"]],
  ])("of the exam %j, started with %j and paused %i times, has the flags %j", (exam, start, pauses, flags) => {
    const sitting = {
      scenario: "a",
      attempt: 2,
      startedAt: 1,
      elapsedMillis: 9_600,
      pauses,
      pausedMillis: 2_400,
      state: "ended",
    }
    const work = verified({ ...run({ exam }, start), sitting }, { exam })
    expect(JSON.stringify(work)).not.toMatch(/"(student|sitting)":/)
    expect(work).toMatchObject({
      points: 5,
      flags: containing(...flags),
      selfReported: { attempt: 2, realSeconds: 10, pauses, pausedSeconds: 2 },
      fingerprints: expect.arrayContaining(["cluster/c", "sitting/1/9600"]),
    })
  })

  test("without a name belongs to the assignment with its rules, or to none", () => {
    const candidates = [candidate({ goals: [met] }, "other"), candidate({}, "renamed")]
    expect(verified(run({}, {}), {}, { candidates })).toMatchObject({ assignment: "renamed", flags: [] })
    expect(verified(run({}, {}), {}, { candidates: candidates.slice(0, 1) })).toEqual({
      ignored: `"a" is not one of this student's assignments`,
    })
  })

  test("is not graded if the instructor's drill has a malformed command", () => {
    const timeline = [{ name: "look", at: "1s", do: { kubectl: "get pods --bogus" } }]
    expect(verified(run({ timeline }, {}), { timeline })).toEqual({
      assignment: "a",
      error: expect.stringContaining("until you correct it"),
    })
  })
})
