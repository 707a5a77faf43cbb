import { expect, test } from "vitest"
import type { ClassSheet, Verification, VerifiedWork, VerifyRequest } from "../../protocol/class-sheet.ts"
import { classCsv, classJson } from "./class-report.ts"
import { gradeClass, labelOf } from "./class-sheet.ts"
import type { GradedCourse } from "./requests.ts"

const course: GradedCourse = {
  assignments: [
    { kind: "lesson", id: "week-1", name: "pods", title: "", minutes: 1, key: "" },
    { kind: "exam", id: "quiz", name: "quiz", title: "", minutes: 1, key: "", file: "", seed: 1 },
  ],
  hasSyllabus: true,
  lessonFiles: () => Promise.resolve({ files: {}, released: [] }),
  draw: (_, student) => Promise.resolve({ file: student, files: {}, seed: 7 }),
  generate: () => Promise.resolve({ file: "generated", files: {} }),
  archive: () => Promise.resolve(undefined),
}

const work = (fields: Partial<VerifiedWork> = {}): VerifiedWork => ({
  assignment: "quiz",
  points: 1,
  pointsMax: 4,
  passed: false,
  flags: [],
  notes: [],
  steps: [],
  predictions: [],
  fingerprints: [],
  run: undefined,
  ...fields,
})
const file = (student: string, clusters: readonly object[], lessons = {}, path = `${student}.json`) => ({
  file: path,
  text: JSON.stringify({ kind: "OrreryHandIn", version: 1, student, lessons, clusters }),
})
const poolOf = (verify: (request: VerifyRequest) => Verification) => ({
  size: 2,
  onProgress: () => undefined,
  start: () => ({ grade: (request: VerifyRequest) => Promise.resolve(verify(request)), close: () => undefined }),
})

/** The sheet of a class whose runs have these outcomes, by student. */
function sheetOf(runs: Readonly<Record<string, readonly Verification[]>>, hasSyllabus = true): Promise<ClassSheet> {
  const files = Object.entries(runs).map(([student, own]) =>
    file(
      student,
      own.map((_, i) => ({ id: String(i) })),
    ),
  )
  const outcomes = Object.values(runs).flat()
  return gradeClass(
    { ...course, hasSyllabus },
    [...files, { file: "x.zip", error: "damaged" }],
    poolOf(() => outcomes.shift() ?? work()),
  )
}

test.each<[Partial<VerifiedWork>, Partial<VerifiedWork>]>([
  [{ isEdited: true }, { takenAs: "Bob", passed: true }],
  [{}, { isEdited: true, passed: true }],
  [{ passed: true }, { points: 3 }],
  [
    { points: 2, flags: ["a"] },
    { points: 3, pointsMax: 10 },
  ],
  [{}, { points: 0, pointsMax: 0 }],
  [{}, { flags: ["a"] }],
])("a run with %j counts before one with %j", async (better, worse) => {
  const runs = [work({ ...better, notes: ["better"] }), work(worse)]
  const { students } = await sheetOf({ Ann: runs, Bob: runs.toReversed() })
  expect(students.map((row) => row.work[0]?.notes[0])).toEqual(["better", "better"])
})

test("the CSV has a row for each student and unreadable file, with every flag", async () => {
  const sheet = await sheetOf({
    Dee: [{ error: "broken" }, { ignored: "unassigned" }, { ignored: "unassigned" }],
    Ann: [
      work({ passed: true, points: 4, selfReported: { attempt: 2, realSeconds: 60, pauses: 1, pausedSeconds: 5 } }),
    ],
    bob: [work({ points: 0 })],
    Cy: [work({ flags: ["a", "b"] }), work({ passed: true, flags: ["a"] })],
  })
  expect(classCsv(sheet).split("\n")).toEqual([
    "student,account,accountId,status,passed,week-1:points,week-1:pointsMax,week-1:status,quiz:points,quiz:pointsMax,quiz:status,quiz:attempt,quiz:realSeconds,quiz:pauses,quiz:pausedSeconds,flags,notes,total",
    "Ann,,,ok,1,,,,4,4,passed,2,60,1,5,,,50",
    "bob,,,ok,0,,,,0,4,not passed,,,,,,,0",
    'Cy,,,flagged,1,,,,1,4,flagged,,,,,"quiz: a; quiz: in a run that does not count, b","quiz: the best of 2 runs, of which 1 passed",12.5',
    "Dee,,,flagged,0,,,not graded,,,not graded,,,,,broken,unassigned,",
    ",,,error,,,,,,,,,,,,x.zip: damaged,,",
  ])
  expect(classJson(sheet)).not.toContain("fingerprints")
})

test("extra time gets a last column, and a note if only another run had it", async () => {
  const sheet = await sheetOf({
    Ann: [work({ timeFactor: 1.5 })],
    Bob: [work({ passed: true }), work({ timeFactor: 3 })],
  })
  const [header, ann, bob, error] = classCsv(sheet).split("\n")
  expect(header).toMatch(/,total,quiz:timeFactor$/)
  expect(ann).toMatch(/,12.5,1.5$/)
  expect(bob).toMatch(/quiz: in a run that does not count: extra time x3",12.5,$/)
  expect(error).toMatch(/damaged,,,$/)
})

test("without a syllabus, only assignments with work get a column", async () => {
  const { assignments } = await sheetOf(
    { Ann: [work({ assignment: "other exams" }), work(), work({ assignment: "other incidents" })] },
    false,
  )
  expect(assignments.map(({ id }) => id)).toEqual(["quiz", "other incidents", "other exams"])
})

test("a shared fingerprint flags both students, but not two runs of one student", async () => {
  const marked = (...fingerprints: readonly string[]): VerifiedWork => work({ fingerprints })
  const { students } = await sheetOf({
    Ann: [marked("a", "x")],
    Bob: [marked("b", "x")],
    Cy: [marked("c"), marked("c")],
  })
  expect(students.map((row) => row.work[0]?.flags)).toEqual([
    ["the same work was handed in by Bob"],
    ["the same work was handed in by Ann"],
    [],
  ])
})

test("two accounts are flagged for using the same name, but not for having none", async () => {
  const files = ["Ann", "ANN", "", ""].map((name, i) => file(name, [], {}, `user${i}_${i}_100_a.json`))
  const { students } = await gradeClass(
    course,
    files,
    poolOf(() => work()),
  )
  expect(students.map(({ flags }) => flags.filter((flag) => flag.includes("same name")).length)).toEqual([1, 1, 0, 0])
})

test.each([true, false])(
  "a cluster is verified either with its lesson or as a run (syllabus: %s)",
  async (hasSyllabus) => {
    const started = (id: string, script: object) => ({
      id,
      saved: { branches: [{ inputs: [{ body: { type: "play/start", script } }] }] },
    })
    const record = (cluster: string) => ({
      cluster,
      attempts: 1,
      lasted: {},
      hints: {},
      walk: { open: 0, past: {}, guesses: {}, values: {} },
    })
    const clusters = [
      started("current", {}),
      started("earlier", { lesson: "pods" }),
      started("other", { lesson: "extra" }),
      started("", {}),
    ]
    const requests: VerifyRequest[] = []
    const pool = poolOf((request) => work({ points: requests.push(request) }))
    const { students } = await gradeClass(
      { ...course, hasSyllabus },
      [file("Ann", clusters, { pods: record("current"), extra: record("") })],
      pool,
    )
    expect(requests).toMatchObject([
      { assignment: "week-1", clusters: [{ id: "current" }, { id: "earlier" }] },
      { student: "Ann", cluster: { id: "" } },
    ])
    expect(requests[1]).toHaveProperty("candidates", [
      { assignment: "quiz", file: "Ann", files: {}, seed: hasSyllabus ? 7 : undefined },
    ])
    expect(students[0]?.notes).toEqual(["lessons that are not in this course: extra"])
  },
)

test("steps are ordered by the students who got stuck, and then by hints", async () => {
  const stepsWith = (failed: string, hinted: string) =>
    ["a", "b", "c", "d"].map((id) => ({ id, title: id, passed: !failed.includes(id), tookHint: hinted.includes(id) }))
  const { stuck } = await sheetOf({
    Ann: [work({ steps: stepsWith("d", "bc") })],
    Bob: [work({ steps: stepsWith("", "c") }), work({ assignment: "week-1", steps: stepsWith("", "") })],
  })
  expect(stuck).toMatchObject([
    { step: "d", reached: 2, stuck: 1, tookHint: 0 },
    { step: "c", stuck: 0, tookHint: 2 },
    { step: "b", tookHint: 1 },
  ])
})

test("wrong predictions are ordered by their count, and then by their share", async () => {
  const answering = (...answers: readonly string[]) => [
    work({
      predictions: answers.map((answer, i) => ({ id: `q${i}`, question: "", answer, isWrong: answer !== "right" })),
    }),
  ]
  const { wrongPredictions } = await sheetOf({
    Ann: answering("a", "c"),
    Bob: answering("b"),
    Cy: answering("b"),
    Dee: answering("right"),
  })
  expect(wrongPredictions.map(({ answer, students, answered }) => `${answer} ${students}/${answered}`)).toEqual([
    "b 2/4",
    "c 1/1",
    "a 1/4",
  ])
})

test.each([
  ["Zoë Lee", "Zoë Lee"],
  ["Bob", "leezoe (Bob)"],
  ["", "leezoe"],
])("the account leezoe with the name %j is shown as %s", (student, label) => {
  expect(labelOf({ student, account: { platform: "Canvas", name: "leezoe", id: "1" } })).toBe(label)
})

test.each([
  [{ diagnosis: { incident: "A1-5" } }, "", "other incidents"],
  [{}, "incident-a1-5", "other incidents"],
  [{ taskSet: "practice-a5_one" }, "", "other exams"],
  [{ taskSet: "unknown" }, "", "quiz"],
])("a run of %j named %j may belong to %s", async (script, scenario, assignment) => {
  const saved = { sitting: { scenario }, branches: [{ inputs: [{ body: { type: "play/start", script } }] }] }
  const requests: VerifyRequest[] = []
  await gradeClass(
    course,
    [file("Ann", [{ saved }])],
    poolOf((request) => work({ points: requests.push(request) })),
  )
  expect(requests).toMatchObject([
    { candidates: [{ assignment: "quiz" }, ...(assignment === "quiz" ? [] : [{ assignment, isUnassigned: true }])] },
  ])
})

test("an incident counts as diagnosed unless one of its runs has a wrong answer", async () => {
  const sheet = await sheetOf({
    Ann: [work({ points: 4 }), work({ diagnosed: true })],
    Bob: [work({ diagnosed: false }), work({ points: 4, diagnosed: true })],
    Cy: [work()],
  })
  // The last row is that of an unreadable file.
  const lines = classCsv(sheet).trim().split(/\r?\n/)
  expect(lines.map((line) => line.split(",").at(-1))).toEqual(["quiz:diagnosed", "yes", "no", "", ""])
})

const failed = { error: "the replay stopped", assignment: "quiz" }
const lesson = work({ assignment: "week-1", points: 4 })

test.each<[string, readonly Verification[], object]>([
  ["a run fails", [lesson, failed], { ungraded: ["quiz"], total: null, work: [lesson] }],
  [
    "a run fails beside one without points",
    [work({ points: 0 }), failed],
    { total: 0, work: [{ points: 0 }], flags: [failed.error] },
  ],
  ["a run fails beside one with points", [work(), failed], { total: 12.5, flags: [failed.error] }],
  ["a run of no known assignment fails", [lesson, { error: "damaged" }], { ungraded: ["quiz"], total: null }],
  ["no run belongs to the course", [{ ignored: "unassigned" }], { total: null }],
  ["a run earns nothing", [work({ points: 0 })], { total: 0 }],
])("if %s, only graded work gives a 0", async (_, runs, expected) => {
  expect((await sheetOf({ Ann: runs })).students).toMatchObject([expected])
})

test("without a syllabus, an assignment whose only run has failed gets a column", async () => {
  const sheet = await sheetOf({ Ann: [failed] }, false)
  expect(JSON.parse(classJson(sheet))).toMatchObject({ assignments: [{ id: "quiz" }], students: [{ total: null }] })
})

test.each([
  [{ text: '{"kind": "OrreryHandIn", "vers' }, 1],
  [{ text: '"epochMicros"' }, 1],
  [{ text: '{"kind": "ExamResult", "version": 2}' }, 1],
  [{ error: "the file is larger than 50 MB" }, 1],
  [{ text: '{"name": "my-project"}' }, 0],
])("a student's second file %j leaves a verified 0 and the total, with %i flags", async (second, flags) => {
  const files = [file("Ann", [{ id: "1" }], {}, "ann_12_345_a.json"), { file: "ann_12_346_b.json", ...second }]
  const { students } = await gradeClass(
    course,
    files,
    poolOf(() => work({ points: 0 })),
  )
  expect(students).toMatchObject([{ total: 0, work: [{ points: 0 }], flags: { length: flags } }])
  expect(students[0]).not.toHaveProperty("ungraded")
})

test("a student whose only hand-in file is damaged is not graded", async () => {
  const files = [{ file: "ann_12_345_a.json", text: '{"kind": "OrreryHandIn", "vers' }]
  const { students } = await gradeClass(
    course,
    files,
    poolOf(() => work()),
  )
  expect(students).toMatchObject([{ total: null, ungraded: ["week-1", "quiz"] }])
})

test("a thread that dies leaves its run's assignment without a grade", async () => {
  const pool = poolOf(() => {
    throw new Error("out of memory")
  })
  const { students } = await gradeClass(course, [file("Ann", [{ id: "1", activity: "exam/quiz" }])], pool)
  expect(students).toMatchObject([{ ungraded: ["quiz"], total: null }])
})
