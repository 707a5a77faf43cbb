// The zips in fixtures/ are made up, with file names as Moodle and Canvas write them. The hand-in files are from 0.2.0.
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { builtinScenario } from "../../src/cli/grade/builtin.ts"
import { gradedCourse } from "../../src/cli/grade/graded-course.ts"
import { filesAt } from "../../src/cli/grade/sources.ts"
import { readCourse } from "../../src/cli/site/course.ts"
import { textAt } from "../../src/core/base/json-path.ts"
import type { Library } from "../../src/teaching/lessons/contract.ts"
import { readLibrary } from "../../src/teaching/lessons/read/library.ts"
import { courseFiles, handIn, inThisThread, takeLesson } from "../../src/worker/fixtures/class.ts"
import { grade } from "../../src/worker/grading/grade.ts"
import { isFlagged } from "../../src/worker/grading/sheets/class-report.ts"
import { gradeClass, labelOf } from "../../src/worker/grading/sheets/class-sheet.ts"
import type { ClassSheet } from "../../src/worker/protocol/class-sheet.ts"

const [fixtures, released] = ["e2e/course/fixtures", "e2e/compat/0472ffac"]

const sheetOf = (course: string, ...files: readonly string[]): Promise<ClassSheet> =>
  gradeClass(gradedCourse(readCourse(course)), files.flatMap(filesAt), inThisThread)

test("a partly met project earns its part, and the met requirement is not listed as stuck @slow", async () => {
  const { students, stuck } = await sheetOf(`${released}/course/10-launch`, `${released}/results/student.hand-in.json`)
  expect(students[0]?.work[0]).toMatchObject({ assignment: "launch", points: 1, pointsMax: 3, flags: [] })
  expect(stuck.filter(({ assignment }) => assignment === "launch").map(({ step }) => step)).toEqual(["three"])
})

test.each([
  ["before", []],
  ["after", ["the student's file shows the lesson completed before it had the task team, which does not count"]],
])("a completed lesson has all its points %s a task is added @slow", async (version, notes) => {
  const { students, stuck } = await sheetOf(
    `${fixtures}/task-added/${version}`,
    `${fixtures}/task-added/student.hand-in.json`,
  )
  expect(students).toMatchObject([{ flags: [], total: 100, work: [{ points: 1, passed: true, flags: [], notes }] }])
  expect(stuck).toEqual([])
})

test("a word that is changed in a task's text changes nothing @slow", async () => {
  const scenario = builtinScenario("practice-a7_pod-pending_rollback")!
  const tasks = (scenario.script.tasks ?? []).map((task) => ({ ...task, text: `Now: ${textAt(task, "text")}` }))
  const text = readFileSync(`${released}/results/practice.json`, "utf8")
  const row = await grade({ ...scenario, script: { ...scenario.script, tasks } }, { file: "a.json", text })
  expect(row).toMatchObject({ status: "ok", points: 5, pointsMax: 10 })
  expect(row).not.toHaveProperty("earlier")
})

test.each([
  [
    ["moodle-blind-week-1", "moodle-blind-week-2"],
    { "Participant 31 (Student D)": false, "Participant 32 (Student E)": false },
  ],
  [["canvas-text-entry"], { "Student A": false, studentb: true }],
  [["canvas-anonymous"], { "Anonymous Qw7Er": true, "Anonymous Xy3Zq (Student C)": false }],
])("%j has these rows, flagged or not: %j @slow", async (zips, rows) => {
  const { students } = await sheetOf(`${fixtures}/task-added/after`, ...zips.map((name) => `${fixtures}/${name}.zip`))
  expect(students.map((row) => [labelOf(row), isFlagged(row)])).toEqual(Object.entries(rows))
})

const courseWith = (terms: string): Library =>
  readLibrary({
    ...courseFiles,
    "index.yaml": `tracks:\n- {title: A, due: 2027-03-05, items: [{path: spaces, ${terms}}, quiz.yaml]}`,
  })

test.each([
  ["weight: 3", 75, undefined],
  ["weight: 0.5, due: 2027-03-04", 33.3, true],
  ["weight: 0, due: 2027-03-06 09:00 +01:00", 0, true],
  ["due: 2027-03-06T09:00:00Z", 50, undefined],
])("a lesson with {%s} gives a total of %d, and is late: %s @slow", async (terms, total, isLate) => {
  const text = handIn("Ann", takeLesson(1, "b", 2)).replace('"doneAt":1', `"doneAt":${Date.parse("2027-03-06T08:30Z")}`)
  const { students } = await gradeClass(gradedCourse(courseWith(terms)), [{ file: "a.json", text }], inThisThread)
  expect([students[0]?.total, students[0]?.work[0]?.isLate]).toEqual([total, isLate])
})

test.each(["due: 2027-02-30", "due: 03/05/2027", "due: Friday", "weight: -1", "weight: 20%"])(
  "{%s} is refused @slow",
  (terms) => {
    expect(courseWith(terms).problems).toMatchObject([
      { line: 2, message: expect.stringMatching(/^must be a (date|number)/) },
    ])
  },
)

test("a result whose cluster was deleted earns nothing, and is noted @slow", async () => {
  const work = { lessons: {}, clusters: [], results: { quiz: { passed: true, points: 5, pointsMax: 5, endedAt: 1 } } }
  const { students } = await gradeClass(
    gradedCourse(courseWith("weight: 1")),
    [{ file: "a.json", text: handIn("Ann", work) }],
    inThisThread,
  )
  expect(students).toMatchObject([{ total: 0, flags: [], notes: [expect.stringContaining("home shows 5 of 5")] }])
})
