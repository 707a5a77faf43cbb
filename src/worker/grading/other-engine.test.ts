import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { examText, scenarioOf, takeExam } from "../fixtures/exam.ts"
import { grade } from "./grade.ts"
import { notesOf } from "./sheets/result-sheet.ts"

const scenario = scenarioOf(examText)

/** Grades a passed exam whose first command now takes `duration` seconds instead of one. */
function gradeSlower(duration: number, secondLine: string, engine?: string) {
  const result = takeExam(scenario, "Student 1", (cluster) => {
    cluster.command("sleep 1; touch done", { shell: "a" })
    cluster.command(secondLine, { shell: "a" })
    cluster.run(seconds(10))
  })
  const text = JSON.stringify({ ...result, recording: { ...result.recording, ...(engine && { engine }) } })
  return grade(scenario, { file: "result.json", text: text.replace("sleep 1", `sleep ${duration}`) })
}

const dependent = "cat done && kubectl create namespace shop"

test("a result keeps its points when a command has become slower @slow", async () => {
  expect(await gradeSlower(6, dependent, "another")).toMatchObject({ status: "ok", points: 5 })
})

test("it keeps them when waiting would miss the deadline @slow", async () => {
  expect(await gradeSlower(30, "kubectl create namespace shop", "another")).toMatchObject({ status: "ok", points: 5 })
})

test("a result that was saved at its verdict gets no flag or note when the verdict comes later @slow", async () => {
  const result = takeExam(scenario, "Student 1", (cluster) => {
    cluster.command("(sleep 1; kubectl create namespace shop) &")
    cluster.runUntil(() => cluster.hasEnded, seconds(20))
  })
  const outcomes = { actions: {}, state: { "Goal created": "passed" } }
  const text = JSON.stringify({ ...result, recording: { ...result.recording, engine: "another", outcomes } })
  const graded = await grade(scenario, { file: "result.json", text: text.replace("sleep 1", "sleep 9") })
  expect(graded).toMatchObject({ status: "ok", points: 5 })
  expect(graded).not.toHaveProperty("isUnfinished")
  expect(notesOf(graded)).toEqual([])
})

test("a result that was saved before its verdict stays unfinished when its waits pass that verdict @slow", async () => {
  const result = takeExam(scenario, "Student 1", (cluster) => {
    cluster.command("sleep 1; touch done", { shell: "a" })
    cluster.command("cat done", { shell: "a" })
    cluster.run(seconds(12))
  })
  const outcomes = { actions: { 2: "exit code 0", 3: "exit code 0" }, state: { "Goal created": "undecided" } }
  const text = JSON.stringify({ ...result, recording: { ...result.recording, engine: "another", outcomes } })
  const graded = await grade(scenario, { file: "result.json", text: text.replace("sleep 1", "sleep 12") })
  expect(graded).toMatchObject({ points: 0, isUnfinished: true })
})

test("a finished result that was rewound before it was saved stays finished when a command is slower @slow", async () => {
  let now = 0
  const result = takeExam(scenario, "Student 1", (cluster) => {
    cluster.command("sleep 1; touch done", { shell: "a" })
    cluster.command(dependent, { shell: "a" })
    now = cluster.now + seconds(1)
    cluster.runUntil(() => cluster.hasEnded, seconds(20))
    cluster.run(seconds(1))
  })
  const outcomes = { actions: { 2: "exit code 0", 3: "exit code 0" }, state: { "Goal created": "undecided" } }
  const text = JSON.stringify({ ...result, recording: { ...result.recording, now, engine: "another", outcomes } })
  const graded = await grade(scenario, { file: "result.json", text: text.replace("sleep 1", "sleep 6") })
  expect(graded).toMatchObject({ points: 5 })
  expect(graded).not.toHaveProperty("isUnfinished")
})

test("a result of this engine is replayed at its recorded times @slow", async () => {
  expect(await gradeSlower(6, dependent)).toMatchObject({ status: "flagged", points: 0 })
})

test.each([
  [0, "ok"],
  [6, "flagged"],
])("a result that another engine gave %d points, and that now gets 5, is %s @slow", async (points, status) => {
  const result = takeExam(scenario, "Student 1", (cluster) => {
    cluster.command("kubectl create namespace shop")
    cluster.run(seconds(10))
  })
  const text = JSON.stringify({ ...result, points, recording: { ...result.recording, engine: "another" } })
  expect(await grade(scenario, { file: "result.json", text })).toMatchObject({ status, points: 5 })
})

const differentExit = 'the replay differs at Action 2 (LINE): recorded "exit code 0", replayed "exit code 1"'

test.each([
  ["false", "passed", { status: "flagged", points: 0, recordedPoints: 5 }, "shows 5 of 5, and the replay gives 0"],
  ["kubectl create ns shop", "failed", { status: "ok", recordedPoints: 0 }, "shows 0 of 5, and the replay gives 5"],
  ["kubectl create ns shop; false", "passed", { status: "ok", points: 5 }, differentExit],
])(
  "the sheet says what differs if `%s` had succeeded, and its goal had %s @slow",
  async (line, goal, expected, note) => {
    const { recording } = takeExam(scenario, "Student 1", (cluster) => {
      cluster.command(line)
      cluster.run(seconds(25))
    })
    const outcomes = { actions: { 2: "exit code 0" }, state: { "Goal created": goal } }
    const text = JSON.stringify({ ...recording, engine: "another", outcomes })
    const graded = await grade(scenario, { file: "run.json", text })
    expect(graded).toMatchObject(expected)
    expect(notesOf(graded).join()).toContain(note.replace("LINE", line))
  },
)

test("the recorded points of another version are not set against this version's maximum @slow", async () => {
  const earlier = scenarioOf(examText.replace("points: 5", "points: 10").replace("'shop'", "'store'"))
  const { recording } = takeExam(earlier, "Student 1", (cluster) => cluster.run(seconds(25)))
  const outcomes = { actions: {}, state: { "Goal created": "passed" } }
  const text = JSON.stringify({ ...recording, engine: "another", outcomes })
  const graded = await grade(scenario, { file: "run.json", text, scenarioName: "quiz" })
  expect(graded).toMatchObject({ warnings: [expect.stringContaining("fewer points")] })
  expect(graded).not.toHaveProperty("recordedPoints")
})
