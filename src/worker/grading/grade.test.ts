import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { minutes, seconds } from "../../core/base/time.ts"
import { parseSaved } from "../../world/cluster/recording/read.ts"
import type { HeadlessCluster } from "../../world/cluster/headless-cluster.ts"
import { en } from "../../messages/en.ts"
import { lineText, initMessages } from "../../messages/format.ts"
import { studentSeed } from "../../world/scenarios/exam.ts"
import { linesOfScenarioRun } from "../../teaching/why/lines/scenarios.ts"
import { examText, scenarioOf, takeExam } from "../fixtures/exam.ts"
import { encodeLink } from "../history/link.ts"
import type { GradedRun } from "../protocol/grading.ts"
import { grade } from "./grade.ts"
import { gradeAll, notesOf, sheetCsv } from "./sheets/result-sheet.ts"

const quiz = scenarioOf(examText)
const solve = (cluster: HeadlessCluster): void => {
  cluster.run(seconds(2))
  cluster.enter("kubectl create namespace shop")
}
const honest = takeExam(quiz, "Student A", (cluster) => {
  cluster.sendToRunner({ type: "play/hint", hint: 0 })
  solve(cluster)
  cluster.run(seconds(5))
})

async function graded(file: object | string, scenario = quiz): Promise<GradedRun> {
  const row = await grade(scenario, { file: "a.json", text: typeof file === "string" ? file : JSON.stringify(file) })
  if (row.status === "error") throw new Error(row.error)
  return row
}

test("grades a test that pulls a declared image, from a scenario that was posted to a worker @slow", async () => {
  const scenario = scenarioOf(`apiVersion: orrery.dev/v1alpha1
kind: Scenario
metadata: {name: pull}
spec:
  exam: {}
  cluster: {images: [{name: "shop:1", from: "nginx:1.27"}]}
  goals:
  - name: starts
    points: 5
    expect: "true"
    test: [{run: kubectl run shop --image=shop:1 && kubectl wait pod/shop --for=condition=Ready}]
`)
  const result = takeExam(scenario, "Student A", (cluster) => cluster.run(seconds(5)))
  expect(await graded(result, structuredClone(scenario))).toMatchObject({ status: "ok", points: 5 })
})

test("a result, its recording and its link get the same points, time and hints @medium", async () => {
  const saved = parseSaved(JSON.stringify(honest))
  const link = saved.ok ? await encodeLink({ saved: saved.value, view: {} }) : saved
  for (const file of [honest, honest.recording, link.ok ? `https://example.org/#${link.value}` : ""])
    expect(await graded(file)).toMatchObject({
      status: "ok",
      student: "Student A",
      points: 3,
      seconds: 5,
      hints: 1,
      goals: [{ name: "created", points: 5 }],
    })
})

test("the grader repeats a goal's test, and accepts no recorded result for it @medium", async () => {
  const tested = scenarioOf(examText.replace(/expect: .*"/, "test: [{run: kubectl delete namespace shop}]"))
  const solved = takeExam(tested, "d", (cluster) => {
    cluster.run(seconds(5))
    solve(cluster)
    cluster.run(seconds(10))
  })
  expect(solved.points).toBe(5)
  expect(await graded(solved, tested)).toMatchObject({ status: "ok", points: 5 })

  const forged = takeExam(tested, "e", (cluster) => {
    cluster.run(seconds(5))
    cluster.sendToRunner({ type: "fork/ended", result: { passed: true } } as never)
  })
  expect(await grade(tested, { file: "e.json", text: JSON.stringify(forged) })).toMatchObject({ status: "error" })
})

test("a result that is handed in early is run to the end @slow", async () => {
  const early = takeExam(quiz, "b", solve)
  expect(early.points).toBe(0)
  expect(await graded(early)).toMatchObject({ status: "ok", points: 5, isUnfinished: true })
})

test("ending faults with the instructor tools earns nothing and is attributed to the student @slow", async () => {
  initMessages(en)
  const drill = scenarioOf(
    readFileSync(new URL("../../world/scenarios/fixtures/self-heal.yaml", import.meta.url), "utf8"),
  )
  const result = takeExam(drill, "c", (cluster) => {
    cluster.run(minutes(2))
    cluster.sendToRunner({ type: "play/reveal" })
    for (const step of ["c", "d"]) cluster.sendToRunner({ type: "play/recover", cue: step })
    cluster.runUntil(() => cluster.hasEnded, minutes(10))
    const lines = cluster.scenarioRun ? linesOfScenarioRun(cluster.scenarioRun) : []
    expect(lines.map(({ line }) => lineText(line))).toContain('You ended the fault "kubelet down" on node-2.')
  })
  expect(result.points).toBe(10)
  const row = await graded(result, drill)
  expect(row).toMatchObject({ status: "flagged", points: 0 })
  expect(notesOf(row).map((note) => note.split(" (")[0])).toEqual([
    "the student revealed the hidden faults",
    'the student ended the fault "c"',
    'the student ended the fault "d"',
  ])
})

test("an easier script earns nothing, whether it was started or swapped in @slow", async () => {
  const easy = scenarioOf(examText.replace("'shop'", "'default'"))
  const started = takeExam(easy, "d", (cluster) => cluster.run(seconds(25)))
  const swapped = takeExam(quiz, "d", (cluster) => {
    cluster.sendToRunner({ type: "play/update", script: easy.script })
    cluster.run(seconds(25))
  })
  expect([started.points, swapped.points]).toEqual([5, 5])
  expect(await graded({ ...started, scenario: honest.scenario })).toMatchObject({
    points: 0,
    warnings: ["the scenario hash in the file does not match its recording"],
  })
  expect(await graded(swapped)).toMatchObject({ points: 0, forbidden: [{ type: "play/update" }] })
})

test.each([
  ["{}", ["host/crash", "rewind"]],
  ["{allow: [machines, rewind]}", []],
])("with exam: %s the forbidden actions are %j; what follows the end is free @medium", async (settings, expected) => {
  const scenario = scenarioOf(examText.replace("{}", settings))
  const { recording } = takeExam(scenario, "e", (cluster) => {
    cluster.sendToHost("node-1", { type: "host/crash" })
    solve(cluster)
    cluster.run(seconds(5))
    cluster.sendToRunner({ type: "play/reveal" })
    cluster.sendToRunner({ type: "play/hint", hint: 0 })
  })
  const branches = [{ ...recording.branches[0], id: 2, forkedAt: seconds(61) }]
  const row = await graded({ ...recording, branches, branch: 2 }, scenario)
  expect(row.forbidden.map(({ type }) => type)).toEqual(expected)
  expect(row.points).toBe(5)
})

test.each([
  [/"points":3/, '"points":5', "the file claims 5 points, but its recording gives 3"],
  [/Student A/, "Student B", 'the name in the file was changed to "Student B"'],
  [/Student A/g, "Student B", "the recorded seed does not belong to this name"],
  [/create namespace/, "create ns", "the recording was edited: its history hash does not match"],
])("replacing %s with %s is detected", async (from, to, warning) => {
  const row = await graded(JSON.stringify(honest).replace(from, to))
  expect(row).toMatchObject({ status: "flagged", points: 3, warnings: [warning] })
})

test("the seed depends on the name and the scenario's seed, not on case or spacing", () => {
  expect(studentSeed(" student  A", 1)).toBe(studentSeed("Student A", 1))
  expect([studentSeed("a", 1), studentSeed("b", 1), studentSeed("a", 2)]).toEqual([1058904185, 1520613916, 1279577641])
})

test("names stay text in a spreadsheet", async () => {
  const row = await graded(honest)
  const names = ["=1+1", "\t@x", 'a,"b"\n', "x;-1", "007", "1-2", "12345", "李"]
  const [, ...lines] = sheetCsv(names.map((student) => ({ ...row, student }))).split("\n")
  const cells = lines.map((line) => line.split(",a.json")[0])
  expect(cells).toEqual(["'=1+1", "' @x", '"a,""b"" "', `"x;'-1"`, "'007", "'1-2", "12345", "李"])
})

test("a thread that dies costs one row, and a student's second file is flagged @slow", async () => {
  const row = await graded(honest)
  const files = ["fatal", "one", "two"].map((file) => ({ file, text: "" }))
  const rows = await gradeAll({ scenario: quiz }, files, {
    size: 1,
    onProgress: () => undefined,
    start: () => ({
      grade: ({ submission: { file } }) =>
        file === "fatal" ? Promise.reject(new Error("out of memory")) : Promise.resolve({ ...row, file }),
      close: () => undefined,
    }),
  })
  expect(rows.flatMap(notesOf)).toEqual([
    "the replay stopped: Error: out of memory",
    "two has the same student",
    "one has the same student",
  ])
})

test("a corrected check decides the points, and is noted with what the student saw @slow", async () => {
  const row = await graded(honest, scenarioOf(examText.replace("'shop'", "'store'")))
  expect(row).toMatchObject({ status: "ok", points: 0 })
  expect(notesOf(row)).toEqual(["it was taken with other checks or another set-up, which gave 3 of 5"])
})

test("a run of another scenario is flagged, and so is a script that was edited in the recording @slow", async () => {
  const other = scenarioOf(examText.replace("quiz", "final").replace("'shop'", "'store'"))
  const row = await graded(honest, other)
  expect(row.warnings).toEqual(['the recorded scenario ("quiz") differs from yours'])
  expect(sheetCsv([row])).toMatch(/,error,,,,.* was not graded: the recorded scenario/)
  const edited = await graded(JSON.stringify(honest.recording).replace('"points":5', '"points":9'))
  expect([edited.status, edited.points, edited.earlier]).toEqual(["flagged", 3, undefined])
})

test("a run of a version that fails to run gets a note, and is still checked for edits @slow", async () => {
  const broken = scenarioOf(examText.replace(/fault: .*/, "do: {kubectl: get pods --bogus}}]"))
  const { recording } = takeExam(broken, "b", solve)
  const row = await graded(recording)
  expect([row.status, ...notesOf(row)]).toEqual(["ok", expect.stringContaining("fails to run")])
  const edited = JSON.stringify(recording).replace("namespace shop", "ns shop")
  expect(await graded(edited)).toMatchObject({ warnings: [expect.stringContaining("was edited")] })
})
