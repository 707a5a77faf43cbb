import { expect, test } from "vitest"
import { orreryVersion } from "../../core/base/orrery-version.ts"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { examText, scenarioOf, takeExam } from "../fixtures/exam.ts"
import type { Grade, ScenarioArchive } from "../protocol/grading.ts"
import { grade } from "./grade.ts"
import { scenarioHash } from "./result.ts"
import { sheetCsv } from "./sheets/result-sheet.ts"

const released = scenarioOf(examText)
const currentText = examText.replace("name: created", "name: opened").replace("'shop'", "'store'")
const current = scenarioOf(currentText)

const archiveOf = ({ topology, script, seed }: ScenarioFile): ScenarioArchive => ({
  current: { hash: scenarioHash(topology, script), seed },
  released: [{ release: "0.1.0", scenario: released }],
})
const solve = (scenario: ScenarioFile, student: string, namespace: string): object =>
  takeExam(scenario, student, (cluster) => cluster.enter(`sleep 2; kubectl create namespace ${namespace}`))
const graded = (result: object, given = current, archive = archiveOf(current)): Promise<Grade> =>
  grade(given, { file: "r.json", text: JSON.stringify(result) }, archive)

const oldResult = solve(released, "a", "shop")

test("a result names the version of Orrery that wrote it", () => {
  expect(oldResult).toMatchObject({ version: 1, orreryVersion })
})

test("each result is graded against its own version, and the sheet has the goals of both @slow", async () => {
  const grades = [await graded(oldResult), await graded(solve(current, "b", "store"))]
  expect(grades.map((row) => "scenarioRelease" in row && row.scenarioRelease)).toEqual(["0.1.0", false])
  expect(sheetCsv(grades).split("\n")).toEqual([
    "student,file,status,verdict,points,pointsMax,goal:created,goal:opened,seconds,hints,hintCost,forbidden,seed,notes",
    "a,r.json,ok,passed,5,5,5,,5,0,0,0,1058904185,graded against the earlier version of this scenario from Orrery 0.1.0",
    "b,r.json,ok,passed,5,5,,5,5,0,0,0,1520613916,",
  ])
})

test("a released version that differs only in its seed is found", async () => {
  const reseeded = { ...released, seed: 2 }
  expect(await graded(oldResult, reseeded, archiveOf(reseeded))).toMatchObject({ status: "ok", points: 5 })
})

test.each([
  ["goal", scenarioOf(currentText.replace("'store'", "'other'")), "ok"],
  ["seed", { ...current, seed: 2 }, "flagged"],
])("the archive does not apply to an instructor's copy with another %s @slow", async (_, copy, status) => {
  expect(await graded(oldResult, copy)).toMatchObject({ status, points: 0 })
})

test("an edited script earns nothing by claiming the hash of a released version @slow", async () => {
  const easy = solve(scenarioOf(examText.replace("'shop'", "'default'")), "a", "other")
  const row = await graded({ ...easy, scenario: { hash: scenarioHash(released.topology, released.script) } })
  expect(row).toMatchObject({ status: "flagged", points: 0 })
  expect(row).not.toHaveProperty("scenarioRelease")
})
