import { expect, test, vi } from "vitest"
import { examText, scenarioOf } from "../../fixtures/exam.ts"
import type { Grade, GradedRun, Submission } from "../../protocol/grading.ts"
import { forSpreadsheet, toCsv } from "./csv.ts"
import { runInPool } from "./pool.ts"
import { gradeAll, selfReportedText, sheetCsv, sheetJson } from "./result-sheet.ts"

const row = (fields: Partial<GradedRun>): GradedRun => ({
  file: "a",
  status: "ok",
  student: "",
  seed: 9,
  verdict: "failed",
  points: 3,
  pointsMax: 8,
  seconds: 60,
  goals: [],
  hints: 1,
  hintCost: 2,
  forbidden: [],
  warnings: [],
  run: {} as GradedRun["run"],
  ...fields,
})

const gradedBy = (
  grade: (submission: Submission) => Grade,
  submissions: readonly Submission[],
): Promise<readonly Grade[]> =>
  gradeAll({ scenario: scenarioOf(examText) }, submissions, {
    size: 1,
    onProgress: () => undefined,
    start: () => ({ grade: ({ submission }) => Promise.resolve(grade(submission)), close: () => undefined }),
  })

test.each([
  [{ student: "Ann" }, { student: "ANN" }, "flagged"],
  [{ student: "Ann" }, { student: "Ann", seed: 1 }, "flagged"],
  [{ student: "Ann" }, { student: "Bob", seed: 1 }, "ok"],
  [{}, {}, "ok"],
])("the results %j and %j are %s", async (a, b, status) => {
  const files = ["a", "b"].map((file) => ({ file, text: "" }))
  expect(await gradedBy(({ file }) => row(file === "a" ? a : b), files)).toMatchObject([{ status }, { status }])
})

test.each([
  [["quiz", "other"], [{ file: "a", status: "ok" }]],
  [
    ["quiz", "quiz"],
    [{ file: "a#1" }, { file: "a#2" }],
  ],
  [["other"], [{ error: "the hand-in file has no run of this scenario" }]],
])("a hand-in file with runs of %j gives %j", async (titles, rows) => {
  const clusters = titles.map((title) => ({
    saved: { branches: [{ inputs: [{ body: { type: "play/start", script: { title } } }] }] },
  }))
  const text = JSON.stringify({ kind: "OrreryHandIn", version: 1, student: "Ann", lessons: {}, clusters })
  expect(
    await gradedBy((each) => ("error" in each ? { ...each, status: "error" } : row(each)), [{ file: "a", text }]),
  ).toMatchObject(rows)
})

const selfReported = { attempt: 2, realSeconds: 90, pauses: 1, pausedSeconds: 5 }

test("the CSV leaves unknown values empty, and has self-reported columns only if a result has them", () => {
  const grades: Grade[] = [
    row({
      student: "Ann",
      goals: [{ name: "up", passed: false, points: 0, pointsMax: 3, atSeconds: 1 }],
      selfReported,
    }),
    row({ forbidden: [{ type: "rewind", description: "rewound", atSeconds: 61 }], warnings: ["edited"] }),
    { file: "b", status: "error", error: "damaged" },
  ]
  expect(sheetCsv(grades).split("\n")).toEqual([
    "student,file,status,verdict,points,pointsMax,goal:up,seconds,hints,hintCost,forbidden,seed,notes,attempt,realSeconds,pauses,pausedSeconds",
    "Ann,a,ok,failed,3,8,0,60,1,2,0,9,,2,90,1,5",
    ',a,ok,failed,3,8,,60,1,2,1,9,"the student rewound (at 1m1s); edited",,,,',
    ",b,error,,,,,,,,,,damaged,,,,",
  ])
  expect(sheetCsv(grades.slice(1))).toContain("notes\n")
  expect(sheetJson("quiz", grades)).not.toContain('"run"')
})

test.each([
  [0, "no pauses"],
  [1, "1 pause (5s)"],
  [2, "2 pauses (5s)"],
])("%d pauses are described as %s", (pauses, text) => {
  expect(selfReportedText({ ...selfReported, pauses })).toBe(`attempt 2, 1m30s of real time, ${text}`)
})

test("text that a spreadsheet would change gets an apostrophe", () => {
  for (const text of ["+1", "-a", "=a", "@a", "1E5", "1/2", "1:2", "1.0", "123456789012"])
    expect(toCsv([[text]])).toBe(`'${text}`)
  expect(forSpreadsheet(toCsv([[-1, "12345678901", "a-b", '"=a', "1,0"]]))).toBe(
    `\ufeff-1,12345678901,a-b,"'""=a","'1,0"\n`,
  )
})

test("a pool keeps the order of its requests, and replaces a thread that has died", async () => {
  const [close, onProgress] = [vi.fn<() => void>(), vi.fn<() => void>()]
  let finishSlow = (): void => undefined
  const slow = new Promise<void>((resolve) => (finishSlow = resolve))
  const grade = (request: string): Promise<string> => {
    if (request === "last") finishSlow()
    return request === "fatal" ? Promise.reject(new Error("died")) : slow.then(() => request)
  }
  const start = vi.fn<() => { grade: typeof grade; close: typeof close }>(() => ({ grade, close }))
  expect(
    await runInPool(
      ["slow", "fatal", "last"].map((request) => () => request),
      { size: 2, start, onProgress },
      () => "failed",
    ),
  ).toEqual(["slow", "failed", "last"])
  expect([start.mock.calls.length, close.mock.calls.length]).toEqual([3, 3])
  expect(onProgress).toHaveBeenLastCalledWith(3, 3)
})

test("a result file reaches the grader as it is, and a damaged hand-in file as an error", async () => {
  const grade = vi.fn<(submission: Submission) => Grade>(() => row({}))
  const result = { file: "a", text: '{"kind": "ExamResult"}' }
  await gradedBy(grade, [result, { file: "b", text: '{"kind": "OrreryHandIn"' }])
  expect(grade.mock.calls).toEqual([[result], [{ file: "b", error: "the file is damaged or incomplete" }]])
})

test("the CSV ends with the column diagnosed only if a student has answered", () => {
  const lastCells = (...grades: readonly Grade[]) =>
    sheetCsv(grades)
      .trim()
      .split(/\r?\n/)
      .map((line) => line.split(",").at(-1))
  expect(lastCells(row({ diagnosed: true }), row({ diagnosed: false }), row({}))).toEqual([
    "diagnosed",
    "yes",
    "no",
    "",
  ])
  expect(lastCells(row({}))[0]).toBe("notes")
})
