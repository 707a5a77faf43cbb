import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import type { ExamResult, Grade } from "../protocol/grading.ts"
import type { WorkerRequest } from "../protocol/protocol.ts"
import { examText, scenarioOf } from "../fixtures/exam.ts"
import { FakePage } from "../fixtures/page.ts"
import { grade } from "./grade.ts"
import { isStart } from "./result.ts"

const fixture = (name: string): string =>
  readFileSync(new URL(`../fixtures/typed-early/${name}`, import.meta.url), "utf8")

/** The scenario that a result was recorded with, so that later edits of a built-in drill do not affect the test. */
function recordedScenario({ recording }: ExamResult): ScenarioFile {
  const { script } = inputsOf(recording, recording.branch).find(isStart)?.body ?? {}
  return { name: "drill", seed: 1, topology: recording.topology, script } as unknown as ScenarioFile
}

test.each([
  ["midterm", 7],
  ["quiz", 0],
  ["missing-key", 10],
])("the stored result of %s, with a line typed during set-up, keeps its %d points @slow", async (name, points) => {
  const text = fixture(`${name}.result.json`)
  const scenario =
    name === "missing-key" ? recordedScenario(JSON.parse(text) as ExamResult) : scenarioOf(fixture(`${name}.yaml`))
  expect(await grade(scenario, { file: name, text })).toMatchObject({ status: "ok", points })
})

const quiz = scenarioOf(examText.replace("{}", "{allow: [machines]}"))
const start: WorkerRequest = {
  type: "play",
  input: { type: "play/start", script: quiz.script, seed: quiz.seed, student: "a" },
}
const solve: WorkerRequest = { type: "run", run: "r", line: "kubectl create namespace shop", follow: false }
const slowSolve: WorkerRequest = { ...solve, line: `sleep 3; ${solve.line}` }
const interrupt: WorkerRequest = { type: "interrupt", run: "r" }
const hint: WorkerRequest = { type: "play", input: { type: "play/hint", hint: 0 } }
const crash: WorkerRequest = { type: "act", action: { type: "host/crash", host: "node-1" } }

/** A request, or a number of simulated seconds to wait. */
type Step = WorkerRequest | number

/** Takes the quiz to its end through the page's protocol, and returns the points shown and the grader's row. */
async function takeAndGrade(steps: readonly Step[]): Promise<{ shown: number | undefined; row: Grade }> {
  const page = await new FakePage(1).boot(quiz.topology.seed, quiz.topology)
  for (const step of [...steps, 22]) {
    if (typeof step === "number") {
      page.send({ type: "pace", playing: true, speed: 100, confirmed: "endRun" })
      await page.advance(step * 10, 10)
    }
    page.send(typeof step === "number" ? { type: "pace", playing: false, speed: 1 } : step)
    await page.advance()
  }
  page.send({ type: "result", id: 2 })
  const { scenarioRun } = await page.frame()
  const text = JSON.stringify(page.last("result")?.result)
  return { shown: scenarioRun?.points, row: await grade(quiz, { file: "a", text }) }
}

test.each<[string, number, readonly Step[]]>([
  ["a line that a slow page let in a second early", 5, [solve, 1, start]],
  ["a line that was interrupted before the start", 0, [slowSolve, interrupt, start]],
  ["a line just after the start, a hint and an allowed crash", 3, [start, slowSolve, hint, crash]],
  ["a line after the deadline", 0, [start, 21, solve]],
])("the page and the grader agree on %s @medium", async (_, points, steps) => {
  expect(await takeAndGrade(steps)).toMatchObject({ shown: points, row: { status: "ok", points } })
})

test.each<[string, readonly Step[]]>([
  ["terminal/line", [solve, 3, start]],
  ["host/crash", [crash, start]],
])("preparing the cluster with %s is flagged and earns nothing @slow", async (type, steps) => {
  const { row } = await takeAndGrade(steps)
  expect(row).toMatchObject({ status: "flagged", points: 0, forbidden: [{ type }] })
})
