import { expect, test } from "vitest"
import { seconds } from "../../core/base/time.ts"
import type { TimeFactor } from "../../core/base/time-factor.ts"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { examText, scenarioOf, takeExam } from "../fixtures/exam.ts"
import type { Grade } from "../protocol/grading.ts"
import { grade } from "./grade.ts"
import { sheetCsv } from "./sheets/result-sheet.ts"

const examWith = (fields: string): ScenarioFile =>
  scenarioOf(`apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: quiz}
spec: {exam: {}, cluster: {zones: 1, nodes: 1, provider: bare-metal}, ${fields}}
`)
const exists = `expect: "exists('namespace', 'shop')"`
const withGoal = scenarioOf(examText)
const withTask = examWith(
  `minutes: 1, tasks: [{name: a, title: A, text: Do it., checks: [{text: Done, points: 5, ${exists}}]}]`,
)

/** The result file of a student who solves the exam after this many seconds, and hands in at once. */
const resultOf = (scenario: ScenarioFile, after: number, timeFactor?: TimeFactor): string =>
  JSON.stringify(
    takeExam(
      scenario,
      "Student A",
      (cluster) => {
        cluster.run(seconds(after))
        cluster.enter("kubectl create namespace shop")
      },
      timeFactor,
    ),
  )

const graded = (scenario: ScenarioFile, text: string): Promise<Grade> => grade(scenario, { file: "a.json", text })

test.each<[ScenarioFile, number, TimeFactor | undefined, number]>([
  [withGoal, 25, undefined, 0],
  [withGoal, 25, 1.5, 5],
  [withGoal, 35, 1.5, 0],
  [withGoal, 25, "untimed", 0],
  [withTask, 80, undefined, 0],
  [withTask, 80, 1.5, 5],
  [withTask, 100, 1.5, 0],
  [withTask, 700, "untimed", 5],
])("the replay has the student's time limit (%#) @slow", async (scenario, after, timeFactor, points) => {
  const row = await graded(scenario, resultOf(scenario, after, timeFactor))
  expect(row).toMatchObject({ status: "ok", points })
  expect("timeFactor" in row ? row.timeFactor : "absent").toBe(timeFactor ?? "absent")
})

test("extra time still counts after the instructor has changed the points @slow", async () => {
  const corrected = scenarioOf(examText.replace("points: 5", "points: 7"))
  expect(await graded(corrected, resultOf(withGoal, 25, 1.5))).toMatchObject({ points: 7, timeFactor: 1.5 })
})

test("a condition need not hold for longer @slow", async () => {
  const scenario = examWith(`goals: [{name: kept, mode: Never, within: 20s, points: 5, ${exists}}]`)
  expect(await graded(scenario, resultOf(scenario, 25, 2))).toMatchObject({ points: 5 })
})

test("a run that is handed in early continues until its extended deadline @slow", async () => {
  const scenario = examWith(`goals: [{name: a, within: 7m, expect: "false"}, {name: b, mode: AtEnd, ${exists}}]`)
  expect(await graded(scenario, resultOf(scenario, 2, 10))).toMatchObject({ points: 1, seconds: 4_200 })
})

test("hiding the factor loses its time, and a factor out of range is refused @slow", async () => {
  const text = resultOf(withTask, 80, 1.5)
  expect(await graded(withTask, text.replace(',"timeFactor":1.5', ""))).toMatchObject({ status: "flagged", points: 0 })
  expect(await graded(withTask, text.replace('"timeFactor":1.5', '"timeFactor":11'))).toMatchObject({
    error: expect.stringContaining('timeFactor: must be "untimed" or a number from 1 to 10'),
  })
})

test("the CSV gains a last column only if a result has a factor @slow", async () => {
  const rows = [await graded(withGoal, resultOf(withGoal, 2)), await graded(withGoal, resultOf(withGoal, 2, 1.5))]
  const [header, standard] = sheetCsv(rows.slice(0, 1)).split("\n")
  expect(sheetCsv(rows).split("\n")).toEqual([`${header},timeFactor`, `${standard},`, `${standard},1.5`])
})
