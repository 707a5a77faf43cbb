import { describe, expect, test, vi } from "vitest"
import type { LessonRecord } from "../../../teaching/lessons/progress.ts"
import {
  lessonRecord,
  outOfTen,
  runRecord,
  saveStarting,
  studentRow,
  verifiedWork,
} from "../../fixtures/written-work.ts"
import type { HandedInCluster, VerifiedWork } from "../../protocol/class-sheet.ts"
import type { RunAssignment } from "./attempts.ts"
import { cachedGrader } from "./cached-grader.ts"
import { drawsOf, lessonRequests, runRequests, type GradedCourse, type PendingRequest } from "./requests.ts"
import { withSelfReported } from "./self-reported.ts"
import type { Student } from "./students.ts"

const due = "2027-03-05T12:00:00Z"
const dueAt = Date.parse(due)
const quiz: RunAssignment = {
  kind: "exam",
  id: "quiz",
  name: "quiz",
  title: "",
  minutes: 1,
  key: "",
  file: "",
  seed: 1,
  due,
}
const course: GradedCourse = {
  assignments: [
    { kind: "lesson", id: "week-1", name: "pods", title: "", minutes: 1, key: "", due },
    quiz,
    { kind: "incident", id: "on-call", seed: 1 } as RunAssignment,
  ],
  hasSyllabus: true,
  lessonFiles: async () => ({ files: {}, released: [] }),
  passingValues: async () => "unavailable",
  draw: async ({ kind }, file) => ({ file, files: {}, seed: 7, ...(kind === "incident" && { name: "incident-a2-1" }) }),
  generate: async (file) => ({ file, files: {} }),
  archive: async () => undefined,
}
const ann = (fields: Partial<Student>, ...clusters: readonly HandedInCluster[]): Student => ({
  name: "Ann",
  account: undefined,
  files: [],
  lessons: new Map(),
  results: new Map(),
  runs: [],
  clusters: clusters.map((cluster) => ({ cluster, name: "Ann" })),
  hasUnreadWork: false,
  flags: [],
  notes: [],
  ...fields,
})
const took = (fields: Partial<LessonRecord> = {}, name = "pods") => ({
  lessons: new Map([[name, lessonRecord(fields)]]),
})
const made = (requests: readonly PendingRequest[]) => Promise.all(requests.map((make) => make()))
const runsOf = (student: Student) => made(runRequests(course, student, drawsOf(course)))

describe("what is replayed", () => {
  test.each(["pods", "week-1"])(
    "the lesson %s gets the clusters of its attempts, and the others are runs",
    async (name) => {
      const student = ann(
        took({ earned: { "check:x": "b" }, openedAt: 5 }, name),
        ...["a", "b", "run"].map((id) => ({ id, saved: {} })),
        ...["pods", "other"].map((id) => ({ id, saved: saveStarting({ script: { lesson: id } }) })),
      )
      expect(await made(lessonRequests(course, student))).toMatchObject([
        { assignment: "week-1", record: { openedAt: 0 }, clusters: [{ id: "a" }, { id: "b" }, { id: "pods" }] },
      ])
      expect(await runsOf(student)).toMatchObject([{ student: "Ann", cluster: { id: "run" } }])
    },
  )

  test.each([
    [{ steps: ["check:x"] }, false],
    [{ steps: ["check:x", "experiment:x"] }, true],
    [{ earned: { "experiment:x": "a" } }, true],
  ])("a lesson with %j needs the passing values: %s", async (fields, expected) => {
    const requests = await made(lessonRequests(course, ann(took(fields))))
    expect(requests.map((request) => "passingValues" in request)).toEqual([expected])
  })

  test.each([
    ["quiz", "", ["quiz"]],
    ["incident-a2-1", "", ["on-call"]],
    ["unknown", "", ["quiz", "on-call"]],
    ["incident-a2-2", "", ["quiz", "on-call", "other incidents"]],
    ["", "ckad-a48213", ["quiz", "on-call", "other exams"]],
  ])("a run of %j with the tasks %j is compared with %j", async (scenario, taskSet, ids) => {
    const saved = { ...saveStarting({ script: { taskSet } }), sitting: { scenario } }
    expect(await runsOf(ann({}, { id: "c", saved }))).toMatchObject([
      { candidates: ids.map((assignment) => ({ assignment })) },
    ])
  })

  const inputs = { count: 1, hash: "h" }

  test.each([
    ["is open", [runRecord({ inputs })], undefined],
    ["has ended", [runRecord({ inputs, endedAt: 150 })], inputs],
    ["was replaced", [runRecord({ startedAt: 200 }), runRecord({ inputs })], inputs],
    [
      "was ended by seeing the answer",
      [runRecord({ startedAt: 50, answerSeenAt: 150 }), runRecord({ inputs })],
      inputs,
    ],
  ])("only an attempt that is over is limited to its inputs: it %s", async (_, runs, attemptInputs) => {
    const saved = saveStarting({ attempt: { startedAt: 100 } })
    expect(await runsOf(ann({ runs }, { id: "c", saved }))).toMatchObject([{ attemptInputs }])
  })

  test("each name is drawn once, and has its own seed only with a syllabus", async () => {
    const draws = drawsOf(course)
    expect(draws(quiz, "Ann")).toBe(draws(quiz, "Ann"))
    expect(await draws(quiz, "Bob")).toMatchObject({ file: "Bob", seed: 7 })
    expect(await drawsOf({ ...course, hasSyllabus: false })(quiz, "Bob")).not.toHaveProperty("seed")
  })

  test("a cache keeps results but not errors, and starts one thread when it first needs it", async () => {
    const cache = Object.assign(new Map<string, object>([["known", { points: 1 }]]), { keyOf: String })
    const close = vi.fn<() => void>()
    const start = vi.fn(() => ({ grade: async (field: string): Promise<object> => ({ [field]: 2 }), close }))
    const grader = cachedGrader(start, cache)
    expect([await grader.grade("known"), start.mock.calls.length]).toEqual([{ points: 1 }, 0])
    for (const request of ["points", "error"]) await grader.grade(request)
    grader.close()
    expect([[...cache.keys()], start.mock.calls.length, close.mock.calls.length]).toEqual([["known", "points"], 1, 1])
  })
})

describe("what a student's progress adds", () => {
  const rowOf = (fields: Partial<Student>, ...work: readonly VerifiedWork[]) =>
    withSelfReported(studentRow("Ann", work), course, ann(fields), drawsOf(course))
  const finished = (endedAt: number) => ({ runs: [runRecord({ score: outOfTen(8), endedAt })] })

  test.each([
    ["an exam that ended at the due time", false, "quiz", finished(dueAt)],
    ["an exam that ended after it", true, "quiz", finished(dueAt + 1)],
    ["a lesson with a later point", true, "week-1", took({ earnedAt: dueAt + 1 })],
    ["a lesson that was only read to its end later", false, "week-1", took({ earnedAt: dueAt, doneAt: dueAt + 1 })],
    ["a completed lesson that gained a task", false, "week-1", took({ earnedAt: dueAt + 1, doneAt: dueAt })],
    ["a lesson without times", false, "week-1", took()],
  ])("%s is late: %s", async (_, isLate, assignment, progress) => {
    const work = verifiedWork(8, { assignment })
    const notes = [expect.stringContaining("after the due date, on 2027-03-05 12:00 UTC")]
    expect(await rowOf(progress, work)).toEqual(studentRow("Ann", [isLate ? { ...work, isLate, notes } : work]))
  })

  test.each([
    ["no recording", true, []],
    ["a worse replay", true, [verifiedWork(7)]],
    ["a better replay", false, [verifiedWork(9)]],
    ["an earlier version that explains it", false, [verifiedWork(7, { earlier: { version: "", ...outOfTen(8) } })]],
  ])("a result with %s gets a note: %s", async (_, hasNote, work) => {
    const notes = hasNote ? [expect.stringContaining("quiz: the student's course home shows 8 of 10")] : []
    expect(await rowOf(finished(200), ...work)).toMatchObject({ work, notes })
  })

  test("an incident's result counts only in the student's draw, and lessons of no assignment are listed", async () => {
    const results = new Map([1, 2].map((seed) => [`incident-a2-${seed}`, { ...outOfTen(seed), endedAt: 1 }]))
    const lessons = new Map(["pods", "week-1", "dns"].map((name) => [name, lessonRecord()]))
    expect((await rowOf({ results, lessons })).notes).toEqual([
      expect.stringMatching(/^on-call: .* 1 of 10/),
      "lessons that are not in this course: dns",
    ])
  })
})
