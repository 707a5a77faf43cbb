import { expect, test } from "vitest"
import { accountOf } from "./accounts.ts"
import { readStudentFile } from "./hand-in.ts"
import { groupByStudent } from "./students.ts"
import { isJunk, mayHoldWork, sizeError } from "./unpack.ts"

const handIn = (fields: object = {}): string =>
  JSON.stringify({ kind: "OrreryHandIn", version: 1, student: "Ann", lessons: {}, clusters: [], ...fields })
const moodle = (name: string, id: number, zip = "a.zip"): string =>
  `${zip}/${name}_${id}_assignsubmission_file/work.json`
const merged = (...texts: readonly string[]) =>
  groupByStudent(texts.map((text) => ({ file: moodle("Ann", 1), text }))).students[0]

test.each([
  [
    "a.zip\\Zoe\u0308 Lee_12_assignsubmission_file\\a.json",
    { platform: "Moodle", name: "Zoë Lee", id: "12", export: "a.zip" },
  ],
  [
    "Ann_1_assignsubmission_file/Bob_2_assignsubmission_file/a.json",
    { platform: "Moodle", name: "Ann", id: "1", export: "" },
  ],
  ["leeann_LATE_12_345_a.json", { platform: "Canvas", name: "leeann", id: "12", export: "" }],
  [
    "a.zip/leeann_late_12_345_a.ZIP/bob_1_234_a.json",
    { platform: "Canvas", name: "leeann", id: "12", export: "a.zip" },
  ],
  ["course_12_345_export.zip/a.json", undefined],
  ["a/week_12_345_b/a.json", undefined],
  ["work_2026_12_27.json", undefined],
  ["Work_12_345_a.json", undefined],
])("%s was submitted by %j", (path, account) => {
  expect(accountOf(path)).toEqual(account)
})

test("files are chosen by their name and size", () => {
  const junk = [".git/a.json", "a\\._b.json", "__MACOSX/a", "a/node_modules/b", "a/thumbs.db", "desktop.ini"]
  expect([...junk, "./a.json", "../a.json", "node_modules.json"].filter(isJunk)).toEqual(junk)
  expect(["a.JSON", "a.txt", "a.zip", "a.json.pdf"].map(mayHoldWork)).toEqual([true, true, true, false])
  expect([50e6, 50e6 + 1].map((size) => sizeError("a.json", size))).toEqual([
    undefined,
    "the file is larger than 50 MB",
  ])
  expect([500e6, 500e6 + 1].map((size) => sizeError("a.zip", size))).toEqual([
    undefined,
    "the file is larger than 500 MB",
  ])
})

const clusters = (length: number) => Array.from({ length }, () => ({}))

test.each([
  [/^not a hand-in file/, "[]"],
  [/^not a hand-in file/, handIn({ kind: "OrreryBackup" })],
  [/^an export of progress/, '{"journeys": {}}'],
  [/damaged or incomplete/, handIn().slice(0, -1)],
  [/not a number/, handIn({ version: "1" })],
  [/only version 1/, handIn({ version: 2 })],
  [/only version 1/, handIn({ version: 0 })],
  [/no student's name/, handIn({ student: " " })],
  [/no recording/, handIn({ kind: "ExamResult" })],
  [/lacks its lessons/, handIn({ lessons: null })],
  [/or its clusters/, handIn({ clusters: {} })],
  [/more than 1000/, handIn({ clusters: clusters(1_001) })],
])("a file is refused with %s", (error, text) => {
  expect(readStudentFile(text)).toEqual({ ok: false, error: expect.stringMatching(error) })
})

test("a file may have 1,000 clusters and a byte order mark", () => {
  expect(readStudentFile(`\ufeff${handIn({ clusters: clusters(1_000) })}`).ok).toBe(true)
})

test.each([
  [["a.json", "b.json"], 1],
  [[moodle("Ann", 1), "mailed.json"], 1],
  [[moodle("Ann", 1), moodle("Ann", 2, "b.zip")], 1],
  [[moodle("Ann", 1), moodle("Ann", 2)], 2],
  [[moodle("Ann", 1), moodle("Bob", 2), "mailed.json"], 3],
  [["a.zip/ann_1_100_a.json", "b.zip/ann_2_100_a.json"], 2],
])("%j, all under one name, belong to %d students", (paths, count) => {
  const found = paths.map((file, i) => ({ file, text: handIn({ student: i === 0 ? "Ann" : "ANN" }) }))
  expect(groupByStudent(found).students.map(({ flags }) => flags)).toEqual(Array.from({ length: count }, () => []))
})

test("the latest save of a run counts, and the furthest progress", () => {
  const lesson = (cluster: string, past: object) => ({
    cluster,
    attempts: 1,
    lasted: {},
    hints: {},
    walk: { open: 1, past, guesses: {}, values: {} },
  })
  const sitting = { startedAt: 1, elapsedMillis: 9 }
  const branches = [{ id: 1, inputs: [] }]
  const student = merged(
    handIn({ kind: "ExamResult", recording: { branches, sitting, now: 3 }, points: 5 }),
    handIn({
      createdAt: 5,
      lessons: { a: lesson("new", {}), b: lesson("new", {}) },
      clusters: [
        { id: "drill", saved: { branches, now: 2 } },
        { id: "exam", saved: { branches, sitting } },
      ],
    }),
    handIn({
      createdAt: 4,
      lessons: { a: lesson("old", { 0: "done" }), b: lesson("old", {}) },
      clusters: [{ id: "drill", saved: { branches, now: 1 } }],
    }),
  )
  expect(student?.clusters.map(({ cluster }) => cluster)).toMatchObject([
    { saved: { now: 2 } },
    { saved: { now: 3 }, result: { points: 5 } },
  ])
  expect(["a", "b"].map((id) => student?.lessons.get(id)?.cluster)).toEqual(["old", "new"])
})

test("a second name and invalid progress are flagged, and an unreadable file only if there is no other", () => {
  const unreadable = [expect.stringMatching(/^work.json: not a hand-in/)]
  expect(merged("")).toMatchObject({ flags: unreadable, notes: [] })
  expect(merged("", handIn())).toMatchObject({ flags: [], notes: unreadable })
  expect(merged(handIn(), handIn({ student: "Bob", createdAt: 1, lessons: { a: 1 } }))).toMatchObject({
    name: "Bob",
    flags: ['handed in files under several names: "Ann", "Bob"', expect.stringContaining("invalid: lessons.a")],
  })
  expect(merged(...Array<string>(6).fill(""))?.flags.slice(5)).toEqual(unreadable)
  expect(merged(...Array<string>(7).fill(""))?.flags.slice(5)).toEqual(["and 2 more files"])
})

test("a stale save in a later file does not replace the finished run, and runs that diverged both count", () => {
  const saveOf = (createdAt: number, ...lines: readonly string[]): string =>
    handIn({
      createdAt,
      clusters: [
        { id: "c", saved: { now: createdAt, branches: [{ id: 1, inputs: lines.map((line) => ({ line })) }] } },
      ],
    })
  const student = merged(saveOf(1, "a", "b"), saveOf(2, "a"), saveOf(3, "a", "c"))
  expect(student?.clusters.map(({ cluster }) => cluster.saved["now"])).toEqual([1, 3])
})

test("an anonymous Moodle export in any language is merged by the names in its files", () => {
  const found = ["Ann", "Bob", "Bob", "Ann"].map((student, i) => ({
    file: moodle("参加者", i, i < 2 ? "a.zip" : "b.zip"),
    text: handIn({ student }),
  }))
  expect(groupByStudent(found).students.map(({ name, files }) => [name, files.length])).toEqual([
    ["Ann", 2],
    ["Bob", 2],
  ])
})

test("a file of another course is not graded", () => {
  const found = ["spring", "autumn", undefined].map((course) => ({ file: `${course}.json`, text: handIn({ course }) }))
  expect(groupByStudent(found, "spring").unreadable).toEqual([
    { file: "autumn.json", error: "it was handed in for the course autumn, not for spring" },
  ])
})

test("two spellings of one account's name give a note", () => {
  expect(merged(handIn({ student: "Zoë Løv" }), handIn({ student: "zoe lov" }))).toMatchObject({
    flags: [],
    notes: [expect.stringContaining("several names")],
  })
})
