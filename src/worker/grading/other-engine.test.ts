import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { examText, scenarioOf, takeExam } from "../fixtures/exam.ts"
import { grade } from "./grade.ts"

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

test("a result keeps its points when a command has become slower", async () => {
  expect(await gradeSlower(6, dependent, "another")).toMatchObject({ status: "ok", points: 5 })
})

test("it keeps them when waiting would miss the deadline", async () => {
  expect(await gradeSlower(30, "kubectl create namespace shop", "another")).toMatchObject({ status: "ok", points: 5 })
})

test("a result of this engine is replayed at its recorded times", async () => {
  expect(await gradeSlower(6, dependent)).toMatchObject({ status: "flagged", points: 0 })
})

test.each([
  [0, "ok"],
  [6, "flagged"],
])("a result that another engine gave %d points, and that now gets 5, is %s", async (points, status) => {
  const result = takeExam(scenario, "Student 1", (cluster) => {
    cluster.command("kubectl create namespace shop")
    cluster.run(seconds(10))
  })
  const text = JSON.stringify({ ...result, points, recording: { ...result.recording, engine: "another" } })
  expect(await grade(scenario, { file: "result.json", text })).toMatchObject({ status, points: 5 })
})
