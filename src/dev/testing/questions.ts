import { readFileSync } from "node:fs"
import { expect } from "vitest"
import { minutes, seconds } from "../../core/base/time.ts"
import { boot } from "../../world/cluster/headless-cluster.ts"
import { readScenarioFile } from "../../world/cluster/scenario-file.ts"
import { readQuestions, type Question } from "../../teaching/practice/questions/bank.ts"
import { demoScenario, isDemoReady } from "../../teaching/practice/questions/demo.ts"

export const questions: readonly Question[] = readQuestions((path) =>
  readFileSync(new URL(`../../../lessons/practice/questions/${path}`, import.meta.url), "utf8"),
)

export const questionsWithDemos = questions.filter(({ demo }) => demo)

/** Opens a question's cluster, runs the command that it names, and checks the output. */
export function expectDemoToShowAnswer(question: Question): void {
  const { demo = expect.fail("the question has no demo") } = question
  const file = readScenarioFile(demoScenario(question, demo), () => undefined)
  if ("problems" in file) expect.fail(JSON.stringify(file.problems))
  const cluster = boot(file.scenario.topology)
  cluster.sendToRunner({ type: "play/start", script: file.scenario.script, seed: file.scenario.seed })
  cluster.runUntil(() => cluster.scenarioRun?.status !== "setting", minutes(3), seconds(1))
  expect(cluster.warnings).toEqual([])
  expect(cluster.evaluate(isDemoReady)).toMatchObject({ value: true })
  // The learner reads the description first.
  cluster.run(seconds(15))
  expect(cluster.hasEnded).toBe(false)
  expect(cluster.command(demo.run).output).toMatch(new RegExp(demo.output))
}
