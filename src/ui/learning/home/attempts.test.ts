// The rules for attempts, from index.yaml to the course home and the class sheet.
import { describe, expect, test } from "vitest"
import { gradedCourse } from "../../../cli/grade/graded-course.ts"
import { seconds } from "../../../core/base/time.ts"
import { assignmentsOf } from "../../../teaching/lessons/assignments.ts"
import type { Library, ScenarioAssignment } from "../../../teaching/lessons/contract.ts"
import { noProgress } from "../../../teaching/lessons/progress.ts"
import { readLibrary } from "../../../teaching/lessons/read/library.ts"
import { assignedSeed } from "../../../teaching/practice/assigned.ts"
import { courseFiles, inThisThread } from "../../../worker/fixtures/class.ts"
import { scenarioOf } from "../../../worker/fixtures/exam.ts"
import { bootedCluster, savedOf } from "../../../worker/fixtures/lesson-attempt.ts"
import { drawOf } from "../../../worker/grading/sheets/attempts.ts"
import { classCsv, classJson, hasNoWork } from "../../../worker/grading/sheets/class-report.ts"
import { gradeClass } from "../../../worker/grading/sheets/class-sheet.ts"
import { cutToAttempt } from "../../../worker/grading/attempt-cut.ts"
import { mergeRunRecords, readRunRecords } from "../../../worker/grading/sheets/run-records.ts"
import { inputDigest } from "../../../worker/history/input-digest.ts"
import type { HandIn, RunRecord, StudentRow } from "../../../worker/protocol/class-sheet.ts"
import type { SavedCluster } from "../../cluster/saving/cluster-store.ts"
import { attemptsWithoutProof, gradableIn, handInFile } from "./hand-in-file.ts"

const student = "Zoë"
const drill = `{apiVersion: orrery.dev/v1alpha1, kind: Scenario, metadata: {name: drill}, spec: {title: Drill,
  cluster: {profile: 3, zones: 1, nodes: 1, provider: bare-metal},
  goals: [{name: a, within: 8s, points: 1, expect: "exists('Namespace', 'a')"},
    {name: b, within: 8s, points: 2, expect: "exists('Namespace', 'b')"}]}}`

const courseWith = (item: string): Library =>
  readLibrary({
    ...courseFiles,
    "drill.yaml": drill,
    "index.yaml": `{id: c, tracks: [{title: A, items: [{${item}}]}]}`,
  })
const assignment = assignmentsOf(courseWith("path: drill.yaml"))[0] as ScenarioAssignment
const draw = drawOf(assignment, student)

interface Run {
  readonly cluster: SavedCluster
  readonly record: RunRecord
}

/** Run `number`, in which the student creates these namespaces and gives up. */
function take(number: number, namespaces: string, more: Partial<RunRecord> = {}): Run {
  const { topology, script } = scenarioOf(drill)
  const run = bootedCluster(topology)
  const attempt = { startedAt: number * 10, number, ...(more.sawAnswer && { sawAnswer: more.sawAnswer }) }
  run.sendToRunner({ type: "play/start", script, seed: assignedSeed(assignment, student), attempt })
  run.run(seconds(1))
  for (const name of namespaces) run.enter(`kubectl create namespace ${name}`)
  run.run(seconds(2))
  run.sendToRunner({ type: "play/end" })
  run.run(seconds(1))
  const { points, pointsMax, status, endedAt } = run.scenarioRun!
  const { inputs } = run.recording
  return {
    cluster: { id: `c${number}`, keptAt: 1, activity: "scenario/drill", saved: savedOf(run) },
    record: {
      ...attempt,
      assignment: "drill",
      scenario: "drill",
      draw,
      inputs: { count: inputs.length, hash: inputDigest(inputs), endedAt },
      score: { points, pointsMax, passed: status === "passed" },
      endedAt: attempt.startedAt + 1,
      ...more,
    },
  }
}

function fileOf(library: Library, runs: readonly Run[]): HandIn {
  const work = {
    student,
    progress: noProgress,
    clusters: runs.map((run) => run.cluster),
    runs: runs.map((run) => run.record),
  }
  return handInFile(student, gradableIn(work), assignmentsOf(library))
}

async function rowOf(library: Library, ...files: readonly HandIn[]): Promise<StudentRow> {
  const found = files.map((file, i) => ({ file: `${i}.json`, text: JSON.stringify(file) }))
  return (await gradeClass(gradedCourse(library), found, inThisThread)).students[0]!
}

const [one, two, three] = [take(1, "b"), take(2, "a"), take(3, "ab")]
const debriefed = [take(1, "a", { answerSeenAt: 12 }), take(2, "ab", { sawAnswer: true })]

test.each([
  ["", debriefed, 1, "a run with 3 of 3 does not count, because it was started after the student had seen the answer"],
  [", afterAnswer: counts", debriefed, 3, "the best of 2 runs"],
  [", attempts: 2", [one, two, three], 2, "it was attempt 3, and the limit is 2"],
  [", attempts: 2, counts: last", [one, two, three], 1, "the last attempt counts, which is number 2"],
  [", counts: first", [one, two, three], 2, "the limit is 1"],
  [", debrief: never", [two, take(3, "ab", { hintDebt: 1 })], 2, "before a rewind, at a cost of 1"],
])("the home and the sheet agree on {path: drill.yaml%s} @slow", async (terms, runs, points, note) => {
  const library = courseWith(`path: drill.yaml${terms}`)
  const file = fileOf(library, runs)
  expect(Object.values(file.results ?? {})).toMatchObject([{ points }])
  const row = await rowOf(library, file)
  expect(row).toMatchObject({ flags: [], notes: [], work: [{ points, flags: [] }] })
  expect(row.work[0]?.notes.join()).toContain(note)
})

test("leaving a cluster or the log out of the file gains nothing @medium", async () => {
  const last = courseWith("path: drill.yaml, attempts: 2, counts: last")
  const file = fileOf(last, [one, two])
  const withoutLast = await rowOf(last, { ...file, clusters: file.clusters.slice(0, 1) })
  expect(withoutLast).toMatchObject({ work: [], ungraded: ["drill"], total: null })
  expect(withoutLast.notes.join()).toContain("home shows 1 of 3")
  const plain = courseWith("path: drill.yaml")
  expect(await rowOf(plain, { ...fileOf(plain, debriefed.slice(1)), runs: [] })).toMatchObject({
    work: [{ points: 0 }],
  })
})

describe("an attempt that was counted, but has no run", () => {
  const { assignment: id, scenario, startedAt } = one.record
  /** What releases up to 0.5.0 logged of an interrupted start. */
  const interrupted: RunRecord = { assignment: id, scenario, draw, startedAt, number: 1 }
  const missing = "attempt 1 was counted, but no file has its run"
  const fileWith = (library: Library, record: RunRecord | undefined, ...runs: readonly Run[]): HandIn => ({
    ...fileOf(library, runs),
    runs: record ? [record, ...runs.map((run) => run.record)] : [],
  })

  test("is flagged in a file that has nothing else, which the student can hand in", async () => {
    const library = courseWith("path: drill.yaml, attempts: 1")
    const text = JSON.stringify(fileWith(library, interrupted))
    const sheet = await gradeClass(gradedCourse(library), [{ file: "a.json", text }], inThisThread)
    const flag = `drill: ${missing} (by the student's browser, its start was interrupted before a task was shown)`
    const attemptsWithoutRun = [{ assignment: "drill", attempt: 1 }]
    expect(JSON.parse(classJson(sheet))).toMatchObject({ students: [{ work: [], flags: [flag], attemptsWithoutRun }] })
    expect(classCsv(sheet)).toMatch(/Zoë,,,flagged,.*attempt 1 was counted/)
    expect(hasNoWork(sheet)).toBe(false)
    const work = gradableIn({ student, progress: noProgress, clusters: [], runs: [interrupted] })
    expect(attemptsWithoutProof(student, work, assignmentsOf(library))).toMatchObject([{ number: 1, hasPoints: false }])
  })

  test.each([
    ["the next run was practice", interrupted],
    ["only the number of the next run tells of it", undefined],
  ])("leaves the item without a grade if %s @medium", async (_, record) => {
    const library = courseWith("path: drill.yaml, attempts: 1")
    const row = await rowOf(library, fileWith(library, record, two))
    expect(row).toMatchObject({ work: [], ungraded: ["drill"], total: null, flags: [expect.stringContaining(missing)] })
    expect(row.notes.join()).toContain("a run with 1 of 3 does not count")
  })

  test.each([
    ["the other attempt left points open", 2, interrupted, two, 1, "flags"],
    ["it had earned more", 2, one.record, two, 1, "flags"],
    ["another attempt has all points", 3, interrupted, take(2, "ab"), 3, "notes"],
    ["it had earned less", 2, take(1, "").record, two, 1, "notes"],
  ] as const)("changes no points if %s", async (_, limit, record, run, points, remarks) => {
    const library = courseWith(`path: drill.yaml, attempts: ${limit}`)
    const [work] = (await rowOf(library, fileWith(library, record, run))).work
    expect([work?.points, work?.flags.length]).toEqual([points, Number(remarks === "flags")])
    expect(work?.[remarks].join()).toContain(missing)
  })

  test("is not reported if another file has its run, or if it was practice", async () => {
    const library = courseWith("path: drill.yaml, attempts: 1")
    const row = await rowOf(library, fileOf(library, [one]), { ...fileOf(library, [one, two]), clusters: [] })
    expect(row).toMatchObject({ flags: [], work: [{ points: 2, flags: [], notes: [] }] })
    expect(row).not.toHaveProperty("attemptsWithoutRun")
  })
})

test("handing in warns about an attempt with points whose cluster was deleted", () => {
  const assignments = assignmentsOf(courseWith("path: drill.yaml, attempts: 3"))
  const runs = [one, two, take(3, "")].map((run) => run.record)
  const warned = (...clusters: SavedCluster[]) =>
    attemptsWithoutProof(student, gradableIn({ student, progress: noProgress, clusters, runs }), assignments)
  expect(warned()).toMatchObject([{ number: 1 }, { number: 2 }])
  expect(warned(two.cluster)).toMatchObject([{ number: 1 }])
  expect(warned(one.cluster)).toEqual([])
  expect(warned({ ...two.cluster, saved: { version: 99 } as never })).toEqual([])
})

test("the attempts in two browsers are numbered together @slow", async () => {
  const library = courseWith("path: drill.yaml, attempts: 1")
  const files = [two, { ...three, record: { ...three.record, number: 1 } }].map((run) => fileOf(library, [run]))
  const first = fileOf(library, [one])
  expect(await rowOf(library, ...files, first)).toMatchObject({ work: [{ points: 2 }] })
})

test("what is done in a cluster after a later run has replaced its attempt earns nothing @slow", async () => {
  const library = courseWith("path: drill.yaml")
  const { cluster, record } = take(1, "ab")
  const inputs = cluster.saved.branches[0]!.inputs.slice(0, 2)
  const left = { ...record, endedAt: undefined, score: undefined, inputs: { count: 2, hash: inputDigest(inputs) } }
  const file = fileOf(library, [{ cluster, record: left }, take(2, "", { answerSeenAt: 22 })])
  expect(await rowOf(library, file)).toMatchObject({ work: [{ points: 1, flags: [] }] })
})

test("a branch that repeats the attempt's commands, sooner or with another manifest, is not the attempt", () => {
  const apply = (at: number, stdin: string) => ({
    at,
    number: 1,
    to: 1,
    body: { type: "terminal/line", line: "apply", stdin },
  })
  const branches = [apply(9, "wrong"), apply(9, "right"), apply(2, "wrong")].map((input, id) => ({
    id,
    ...(id > 0 && { parent: 0 }),
    shared: 0,
    end: 20,
    inputs: [input],
  }))
  const attempt = { count: 1, hash: inputDigest(branches[0]!.inputs as never), endedAt: 10 }
  const cut = (shown: number, branch?: number) =>
    cutToAttempt({ branches, branch: shown } as never, { ...attempt, branch })
  expect([cut(1)?.branch, cut(2, 0)?.branch]).toEqual([0, 0])
})

test("the older record of an open attempt does not replace the newer", () => {
  const open = (count: number, hints = {}) => ({
    ...one.record,
    endedAt: undefined,
    inputs: { count, hash: "" },
    hints,
  })
  expect(mergeRunRecords([open(20, { 0: 2 })], [open(2)])).toMatchObject([{ inputs: { count: 20 }, hints: { 0: 2 } }])
})

test("a record cannot claim that its run began before the answer was seen", () => {
  const [read] = readRunRecords([{ ...two.record, sawAnswer: false, future: 1 }])
  expect(read).toMatchObject({ future: 1 })
  expect(read).not.toHaveProperty("sawAnswer")
})

test.each([
  ["path: spaces, attempts: 2", "attempts applies only to drills, incidents and exams"],
  ["path: drill.yaml, debrief: after-due", "needs a due date"],
  ["path: drill.yaml, counts: first, attempts: 2", "allows one attempt"],
])("{%s} is refused", (item, message) => {
  expect(courseWith(item).problems).toMatchObject([{ line: 1, message: expect.stringContaining(message) }])
})
