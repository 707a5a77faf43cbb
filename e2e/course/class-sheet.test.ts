import { expect, test } from "vitest"
import { assignmentsOf, drawScenario } from "../../src/teaching/lessons/assignments.ts"
import { readLibrary } from "../../src/teaching/lessons/read/library.ts"
import type { ClassSheet } from "../../src/worker/protocol/class-sheet.ts"
import { courseFiles, handIn, takeLesson, type Work, inThisThread } from "../../src/worker/fixtures/class.ts"
import { examText, scenarioOf, takeExam } from "../../src/worker/fixtures/exam.ts"
import { classCsv, remarksOf } from "../../src/worker/grading/sheets/class-report.ts"
import { gradeClass, labelOf } from "../../src/worker/grading/sheets/class-sheet.ts"

function sheetOf(
  files: Readonly<Record<string, string>>,
  course = courseFiles,
  hasSyllabus = false,
): Promise<ClassSheet> {
  const { bundles, ...catalog } = readLibrary(course)
  return gradeClass(
    {
      assignments: assignmentsOf(catalog),
      hasSyllabus,
      lessonFiles: async ({ key }) => ({ files: bundles[key] ?? {}, released: [] }),
      draw: async (assignment, student) => {
        if ("pool" in assignment) throw new Error("this course generates nothing")
        return drawScenario(assignment, bundles[assignment.key] ?? {}, student)
      },
      generate: async () => undefined,
      archive: async () => undefined,
    },
    Object.entries(files).map(([file, text]) => ({ file, text })),
    inThisThread,
  )
}

/** Each student's points, followed by their flags. */
const summaryOf = ({ students }: ClassSheet): Record<string, readonly string[]> =>
  Object.fromEntries(
    students.map((row) => [
      labelOf(row),
      [...row.work.map((work) => `${work.assignment} ${work.points}/${work.pointsMax}`), ...remarksOf(row, "flags")],
    ]),
  )

const done = takeLesson(1, "b", 2)
const half = takeLesson(2, "a", 1)
const solved = takeExam(scenarioOf(examText), "Zoë", (cluster) =>
  cluster.enter("sleep 2; kubectl create namespace shop"),
)
const withExam = (work: Work): Work => ({
  ...work,
  clusters: [...work.clusters, { id: "exam", saved: solved.recording }],
})

test("the sheet has students by assignments, the steps where they got stuck and their wrong predictions @slow", async () => {
  const sheet = await sheetOf({
    "a.json": handIn("Zoë", withExam(done)),
    "b.json": handIn("=B1", half),
    "c.json": handIn("C", takeLesson(3, "a", 2)),
    "d.json": "{",
  })
  expect(classCsv(sheet).split("\n")).toEqual([
    "student,account,accountId,status,passed,spaces:points,spaces:pointsMax,spaces:status,quiz:points,quiz:pointsMax,quiz:status,quiz:attempt,quiz:realSeconds,quiz:pauses,quiz:pausedSeconds,flags,notes,total",
    "'=B1,,,ok,0,1,2,not passed,,,,,,,,,,25",
    "C,,,ok,1,2,2,passed,,,,,,,,,,50",
    "Zoë,,,ok,2,2,2,passed,5,5,passed,,,,,,quiz: it was handed in unfinished,100",
    ',,,error,,,,,,,,,,,,"d.json: not a hand-in file; ask the student to choose Hand in on the course home",,',
  ])
  expect(sheet.stuck).toEqual([
    { assignment: "spaces", step: "second", title: "Create the namespace two.", reached: 3, stuck: 1, tookHint: 1 },
  ])
  expect(sheet.wrongPredictions).toMatchObject([
    { question: "Can namespaces be nested?", answer: "Yes, to any depth", students: 2, answered: 3 },
  ])
})

test("edited progress, an edited goal and a missing recording earn nothing @slow", async () => {
  const claiming = (work: Work, doneAt: number): Work => ({
    ...work,
    lessons: { spaces: { ...work.lessons["spaces"]!, doneAt } },
  })
  const unconfirmed = "spaces: the progress claims the task second, which the replay does not confirm"
  const sheet = await sheetOf({
    "a.json": handIn("A", claiming(half, 10)),
    "b.json": handIn("B", claiming(takeLesson(4, "b", 1), 11)).replace("exists('Namespace', 'two')", "true"),
    "c.json": handIn("C", { ...done, clusters: [] }),
  })
  expect(summaryOf(sheet)).toEqual({
    A: ["spaces 1/2", unconfirmed],
    B: ["spaces 1/2", unconfirmed],
    C: ['"spaces" could not be graded: its recording is missing'],
  })
  expect(sheet.stuck).toEqual([])
})

test("copied work is flagged on both sides, also with new ids and dates @slow", async () => {
  const disguised = handIn("Bo", withExam(done))
    .replaceAll("cluster-1", "other")
    .replace('"id":"exam"', '"id":"mine"')
    .replace('"doneAt":1', '"doneAt":7')
  expect(summaryOf(await sheetOf({ "a.json": handIn("Zoë", withExam(done)), "b.json": disguised }))).toEqual({
    Bo: [
      "spaces 2/2",
      "quiz 5/5",
      "spaces: the same work was handed in by Zoë",
      'quiz: it was taken under the name "Zoë"',
    ],
    Zoë: ["spaces 2/2", "quiz 5/5", "spaces: the same work was handed in by Bo"],
  })
})

test("a classmate's exam with the name changed does not replace the student's own run @slow", async () => {
  const own = takeExam(scenarioOf(examText), "Bo", () => {}).recording
  const renamed = JSON.parse(JSON.stringify(solved.recording).replaceAll("Zoë", "Bo")) as typeof own
  const clusters = [own, renamed].map((saved, i) => ({ id: `run-${i}`, saved }))
  expect(summaryOf(await sheetOf({ "b.json": handIn("Bo", { lessons: {}, clusters }) }))).toEqual({
    Bo: ["quiz 0/5", "quiz: in a run that does not count, the recorded seed does not belong to this name"],
  })
})

test("a student's files are merged, and restarting a completed lesson loses nothing @slow", async () => {
  const restarted: Work = {
    lessons: { spaces: { ...half.lessons["spaces"]!, attempts: 2, doneAt: 1 } },
    clusters: [...half.clusters, ...done.clusters],
  }
  const sheet = await sheetOf({
    "zoe_7_1001_zoe.hand-in.json": handIn("Zoë", half, 1),
    "zoe_LATE_7_1002_zoe.hand-in-1.json": handIn("ZOË", restarted, 2),
    "mail/zoe.result.json": JSON.stringify(solved),
  })
  expect(summaryOf(sheet)).toEqual({ ZOË: ["spaces 2/2", "quiz 5/5"] })
})

test("an account that submits another student's file keeps its own row @slow", async () => {
  const sheet = await sheetOf({
    "x.zip/Zoë_1_assignsubmission_file/a.json": handIn("Zoë", half),
    "x.zip/Bo_2_assignsubmission_file/a.json": handIn("Zoë", half),
  })
  expect(summaryOf(sheet)["Bo (Zoë)"]).toEqual([
    "spaces 1/2",
    "the account Zoë handed in a file under the same name",
    "spaces: the same work was handed in by Zoë",
  ])
})

test("in a syllabus, a drill counts only with the student's own seed @slow", async () => {
  const drill = examText.replace("  exam: {}\n", "")
  const { hash: _hash, ...saved } = solved.recording
  const inExamMode = handIn("Zoë", { lessons: {}, clusters: [{ id: "run", saved }] })
  const files = { "a.json": inExamMode.replace(',"student":"Zoë"}', "}").replace('"exam":{},', "") }
  expect(summaryOf(await sheetOf(files, { "quiz.yaml": drill }))).toEqual({ Zoë: ["quiz 5/5"] })
  expect((await sheetOf(files, { "quiz.yaml": drill }, true)).students).toMatchObject([
    { work: [], notes: [`a run of "quiz" is not this student's variation of it`] },
  ])
})
