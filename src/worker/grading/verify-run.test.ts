import { describe, expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { micros, seconds } from "../../core/base/time.ts"
import { boot, type HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { savedAt } from "../../world/cluster/recording/saved-at.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import { studentSeed } from "../../world/scenarios/exam.ts"
import { scenarioOf, takeExam } from "../fixtures/exam.ts"
import type { Candidate, Verification } from "../protocol/class-sheet.ts"
import { verify } from "./verify.ts"

const drill = `apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: spaces}
spec:
  cluster: {zones: 1, nodes: 1, provider: bare-metal}
  goals:
  - {name: one, within: 5s, points: 2, expect: "exists('Namespace', 'one')"}
  - {name: two, within: 5s, points: 3, expect: "exists('Namespace', 'two')"}
  hints: [{cost: 1, goal: two, text: Create it.}, {cost: 9, text: Create both.}]
`
const exam = (settings = "{}"): string => `${drill}  exam: ${settings}\n`
const candidate = (text: string, fields: Partial<Candidate> = {}): Candidate => ({
  assignment: "spaces",
  file: "a.yaml",
  files: { "a.yaml": text },
  ...fields,
})

type Action = (cluster: HeadlessCluster) => void
const create =
  (name: string): Action =>
  (cluster) =>
    void cluster.enter(`kubectl create namespace ${name}`)
const send =
  (input: Parameters<HeadlessCluster["sendToRunner"]>[0]): Action =>
  (cluster) =>
    cluster.sendToRunner(input)
const solve = [create("one"), create("two")]

function start(text: string, student?: string): Action {
  const { script, seed } = scenarioOf(text)
  return send({
    type: "play/start",
    script,
    ...(student === undefined ? { seed: 7 } : { student, seed: studentSeed(student, seed) }),
  })
}

const booted = boot(scenarioOf(drill).topology)

function recorded(...actions: readonly Action[]) {
  const cluster = booted.fork()
  for (const act of actions) {
    act(cluster)
    cluster.run(seconds(0.2))
  }
  return writeSaved(savedAt(cluster.recording, cluster.now))
}

const asRead = (value: object): JsonObject => JSON.parse(JSON.stringify(value)) as JsonObject
const verified = (saved: object, candidates = [candidate(drill)], result?: object): Verification =>
  verify({
    type: "verify",
    student: "Ann Lee",
    cluster: { id: "c", saved: asRead(saved), ...(result && { result: asRead(result) }) },
    candidates,
  })

const solved = recorded(start(drill), ...solve)

/** A recording that was rewound to its start, after which nothing more was done. */
const rewound = (saved: typeof solved) => ({
  ...saved,
  branch: 2,
  branches: saved.branches.flatMap((main) => [main, { ...main, id: 2, inputs: main.inputs.slice(0, 1) }]),
})

describe("a drill", () => {
  test("earns the points of its passed goals, less the cost of its hints", () => {
    expect(verified(recorded(start(drill), send({ type: "play/hint", hint: 0 }), create("one")))).toMatchObject({
      points: 1,
      pointsMax: 5,
      passed: false,
      flags: [],
      notes: ["it was handed in unfinished", "hints opened: 1, at a cost of 1"],
      steps: [
        { id: "one", passed: true, tookHint: false },
        { id: "two", passed: false, tookHint: true },
      ],
    })
  })

  test("never earns less than nothing", () => {
    expect(verified(recorded(start(drill), send({ type: "play/hint", hint: 1 }), ...solve))).toMatchObject({
      points: 0,
      passed: true,
      steps: [{ tookHint: true }, { tookHint: true }],
    })
  })

  test("counts its best branch, and may be rewound @slow", () => {
    expect(verified(rewound(solved))).toMatchObject({ points: 5, passed: true, flags: [] })
    expect(verified(rewound(recorded(start(drill), create("one"))))).toMatchObject({ points: 2 })
    expect(verified(rewound(recorded(start(drill))))).toMatchObject({ flags: [], notes: [] })
  })

  test("reports what the shown branch has lost when another branch counts @slow", () => {
    const lost = { engine: "another", outcomes: { actions: {}, state: { "Goal one": "passed", "Goal two": "passed" } } }
    const differences = [{ subject: "Goal one" }, { subject: "Goal two" }]
    expect(verified({ ...rewound(recorded(start(drill), create("one"))), ...lost })).toMatchObject({
      points: 2,
      recordedPoints: 5,
      flags: [expect.stringContaining("fewer points")],
      differences,
    })
    expect(verified({ ...rewound(solved), ...lost })).toMatchObject({ points: 5, flags: [], differences })
  })

  test.each([
    [0, { points: 2, flags: [] }],
    [1, { points: 0, notes: ["the student acted before the scenario started (at 0s)"] }],
  ])("with a command 2 s and %d µs before its start gives %j", (extra, expected) => {
    const saved = recorded(create("one"), (cluster) => cluster.run(seconds(3)), start(drill))
    const branches = saved.branches.map((branch) => {
      const at = micros((branch.inputs.at(-1)?.at ?? 0) - seconds(2) - extra)
      return { ...branch, inputs: branch.inputs.map((input, i) => (i === 0 ? { ...input, at } : input)) }
    })
    expect(verified({ ...saved, branches })).toMatchObject(expected)
  })
})

describe("the assignment of a run", () => {
  const edited = drill.replace("points: 3", "points: 4")
  const renamed = drill.replace("name: spaces", "name: other")
  const archive = { current: { hash: "", seed: 1 }, released: [{ release: "0.1.0", scenario: scenarioOf(drill) }] }
  const right = { assignment: "right" }

  test.each([
    [
      "has its script and seed",
      [candidate(edited), candidate(drill, { seed: 8 }), candidate(drill, { ...right, seed: 7 })],
      { ...right, flags: [] },
    ],
    ["had its script in a release", [candidate(edited), candidate(renamed, { ...right, archive })], right],
    [
      "is else the one that it names",
      [candidate(edited), candidate(renamed, { ...right, isUnassigned: true })],
      { ...right, notes: ["other"] },
    ],
    ["is else one with its title", [candidate(edited)], { points: 6, flags: [], earlier: { points: 5, pointsMax: 5 } }],
    [
      "is not one with another seed",
      [candidate(drill, { seed: 8 })],
      { ignored: `a run of "spaces" is not this student's variation of it` },
    ],
    [
      "is not one with another title and other rules",
      [candidate(renamed.replace("points: 3", "points: 4"))],
      { ignored: `"spaces" is not one of this student's assignments` },
    ],
    ["may have been retitled", [candidate(`${drill}  title: New\n`)], { points: 5, flags: [], notes: [] }],
    ["must be valid", [candidate("")], { error: expect.stringContaining("the assignment spaces is invalid") }],
  ])("%s", (_, candidates, expected) => {
    expect(verified(solved, candidates)).toMatchObject(expected)
  })

  test("needs a scenario in the recording", () => {
    expect(verified(recorded(create("one")))).toEqual({
      assignment: "spaces",
      error: "a recording could not be graded: no scenario was started in it",
    })
  })
})

describe("an exam", () => {
  test.each([
    ["{}", "ann  LEE", []],
    ["{}", undefined, ["the run was not in exam mode"]],
    ["{}", "practice", ['it was taken under the name "practice"']],
    ["{allow: [solutions]}", "practice", []],
    ["{allow: [solutions]}", "Bob", ['it was taken under the name "Bob"']],
  ])("with %s, taken as %s, has the flags %j", (settings, student, flags) => {
    expect(
      verified(recorded(start(exam(settings), student), ...solve), [candidate(exam(settings), { seed: 8 })]),
    ).toMatchObject({ points: 5, flags })
  })

  test.each([
    [exam(), undefined],
    [drill, "Ann Lee"],
  ])("counts only its last branch, and is flagged for rewinding (%#)", (text, student) => {
    expect(verified(rewound(recorded(start(text, student), ...solve)), [candidate(text, { seed: 8 })])).toMatchObject({
      points: 0,
      flags: expect.arrayContaining([expect.stringContaining("rewound")]),
    })
  })

  const { recording, ...result } = takeExam(scenarioOf(exam()), "Ann Lee", create("other"))
  const editedHistory = { flags: ["the recording was edited: its history hash does not match"], isEdited: true }

  test.each([
    ["no history hash", { hash: undefined }, result, editedHistory],
    [
      "a wrong history hash and no result file",
      { hash: "0".repeat(recording.hash?.length ?? 0) },
      undefined,
      editedHistory,
    ],
    ["another engine", { engine: "other", hash: undefined }, result, { flags: [] }],
    [
      "a wrong scenario hash",
      {},
      { ...result, scenario: {} },
      { flags: ["the scenario hash in the file does not match its recording"] },
    ],
    ["no points", {}, { ...result, points: null }, { flags: ["the file claims no points, but its recording gives 0"] }],
  ])("with %s", (_, changes, claims, expected) => {
    expect(verified({ ...recording, ...changes }, [candidate(exam())], claims)).toMatchObject(expected)
  })

  test("with another student's seed counts as edited", () => {
    const borrowed = send({ type: "play/start", script: scenarioOf(exam()).script, student: "Ann Lee", seed: 7 })
    expect(verified(recorded(borrowed), [candidate(exam())])).toMatchObject({ isEdited: true })
  })
})

test("a task of a timed exam passes only with all of its checks @medium", () => {
  const check = (name: string): string => `{text: a, points: 1, expect: "exists('Namespace', '${name}')"}`
  const task = (name: string, ...checks: readonly string[]): string =>
    `{name: ${name}, title: A, text: a, checks: [${checks.map(check).join()}]}`
  const timed = drill.replace(
    /goals:[^]*/,
    `minutes: 1\n  tasks: [${task("a", "one")}, ${task("a-b", "one", "two")}]\n`,
  )
  expect(verified(recorded(start(timed, "Ann Lee"), create("one")), [candidate(timed)])).toMatchObject({
    points: 2,
    steps: [
      { id: "a", passed: true },
      { id: "a-b", passed: false },
    ],
  })
})

test("a command on a machine that the instructor's cluster lacks is flagged", () => {
  const saved = recorded(start(drill), (cluster) => void cluster.command("true", { host: "node-1" }))
  expect(verified(saved, [candidate(drill.replace("nodes: 1", "nodes: 0"))])).toMatchObject({
    notes: expect.arrayContaining([expect.stringContaining("which the scenario's cluster does not have")]),
  })
})

test("a recording that goes on for days is replayed only to the end of its scenario", () => {
  const end = seconds(3 * 86_400)
  const branches = solved.branches.map((branch) => ({ ...branch, end }))
  expect(verified({ ...solved, now: end, branches })).toMatchObject({ points: 5, flags: [] })
})

describe("a drill with a diagnosis", () => {
  const asking = `${drill}  timeline: [{name: cause, at: 0s, do: {say: Hello}}]
  diagnosis:
    began: cause
    choices: [{text: DNS, correct: false}, {text: A flag, correct: true}]
    causes: [{evidence: [{run: ls, shows: flags}]}]
    culprits: [{type: commit, subject: ${"long ".repeat(40)}subject}, {type: machine, name: node-1}]
`
  const answer = (id: string, given: string): Action => send({ type: "play/answer", id, answer: given })
  const answered = (...answers: readonly Action[]) =>
    recorded(start(asking), ...solve, (cluster) => cluster.run(seconds(6)), ...answers)

  test.each([
    [[], undefined],
    [[answer("culprit", `commit/${"long ".repeat(40)}subject`)], true],
    [[answer("culprit", "hosts/node-2"), answer("culprit", "hosts/node-1")], false],
    [[answer("culprit", "hosts/node-2"), answer("cause", "1")], false],
    [[answer("cause", "1")], true],
    [[answer("cause", "0"), answer("culprit", "hosts/node-1")], false],
  ])("is judged by its first answer, and keeps its points (%#)", (answers, diagnosed) => {
    const work = verified(answered(...answers), [candidate(asking)])
    expect(work).toMatchObject({ points: 5, flags: [] })
    expect("diagnosed" in work ? work.diagnosed : undefined).toBe(diagnosed)
  })

  test("is finished and diagnosed although it was handed in during its replay", () => {
    const saved = answered(answer("culprit", "hosts/node-1"))
    const work = verified({ ...saved, now: saved.branches[0]?.inputs[0]?.at }, [candidate(asking)])
    expect(work).toMatchObject({ points: 5, diagnosed: true, flags: [], notes: [] })
  })

  test("is not diagnosed by a second answer on another branch @medium", () => {
    const [wrong, right] = [answered(answer("culprit", "hosts/node-2")), answered(answer("culprit", "hosts/node-1"))]
    const branches = [...wrong.branches, ...right.branches.map((main) => ({ ...main, id: 2 }))]
    expect(verified({ ...right, branch: 2, branches }, [candidate(asking)])).toMatchObject({ diagnosed: false })
  })
})
