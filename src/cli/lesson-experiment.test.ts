import { mkdtempSync, rmSync, writeFileSync } from "node:fs"
import { tmpdir } from "node:os"
import { join } from "node:path"
import { assert, expect, onTestFinished, test, vi } from "vitest"
import type { ExperimentStep, Files } from "../teaching/lessons/contract.ts"
import { readAnswer, writeAnswer } from "../teaching/lessons/experiment-answer.ts"
import { readLesson } from "../teaching/lessons/read/lesson.ts"
import { readLibrary } from "../teaching/lessons/read/library.ts"
import { stepIds, tasksAmong } from "../teaching/lessons/step-ids.ts"
import { experimentLesson } from "../worker/fixtures/experiment-lesson.ts"
import { readExperiment } from "../world/experiments/read-experiment.ts"
import type { Setting } from "../world/scenarios/script/experiment.ts"
import { checkLesson } from "./check-lesson.ts"

const edited = (file: keyof typeof experimentLesson, from: string | RegExp, to: string): Files => ({
  ...experimentLesson,
  [file]: experimentLesson[file].replace(from, to),
})

function stepOf(files: Files, language?: string): ExperimentStep {
  const lesson = readLesson(files, language)
  assert("steps" in lesson && lesson.steps[0]?.type === "experiment", JSON.stringify(lesson))
  return lesson.steps[0]
}

function check(files: Files): readonly [code: number, output: string] {
  const folder = mkdtempSync(join(tmpdir(), "lesson-"))
  onTestFinished(() => {
    vi.restoreAllMocks()
    rmSync(folder, { recursive: true })
  })
  for (const [name, text] of Object.entries({ ...files, "solve.txt": "follow" }))
    writeFileSync(join(folder, name), text)
  const lines: string[] = []
  for (const method of ["log", "error"] as const)
    vi.spyOn(console, method).mockImplementation((line: string) => lines.push(line))
  return [checkLesson(folder, { seeds: 1 }), lines.join("\n")]
}

test("the check solves an experiment, and doing nothing does not @slow", () => {
  expect(check(experimentLesson)).toEqual([0, expect.stringMatching(/✓ doing nothing.*✓ solve.txt.*✓ size.yaml/s)])
})

test.each([
  ["lesson.md", "size.yaml", "typo.yaml", 2, "lesson.md:8: file: there is no file typo.yaml"],
  ["size.yaml", "max: 4", "max: 1", 2, "size.yaml:11: spec.experiment.settings.replicas.max"],
  ["size.yaml", "solution: {replicas: 3}", "", 2, "needs a solution"],
  ["size.yaml", "replicas: 3", "replicas: 7", 2, "size.yaml:12: spec.experiment.solution: replicas must be one of"],
  ["size.yaml", "replicas: 3", "replicas: 2", 1, "size.yaml:8: spec.experiment: experiment.solution does not meet"],
] as const)("the check refuses %s with %j changed to %j @slow", (file, from, to, code, message) => {
  expect(check(edited(file, from, to))).toEqual([code, expect.stringContaining(message)])
})

test("only an experiment with goals is a task", () => {
  const tasksOf = (files: Files): readonly string[] => tasksAmong(stepIds({ steps: [stepOf(files)] }))
  expect(tasksOf(experimentLesson)).toEqual(["experiment:size"])
  expect(tasksOf(edited("size.yaml", / +solution:.*/s, ""))).toEqual([])
})

test("a lesson's bundle has every manifest that its experiment can choose, and the experiment is no drill", () => {
  const text = experimentLesson["size.yaml"]
    .replace("[web.yaml]", '["{{ app }}.yaml"]')
    .replace("settings:", "settings:\n      app: {choices: [web, api]}")
  const files = { ...experimentLesson, "size.yaml": text, "api.yaml": experimentLesson["web.yaml"] }
  expect(readLibrary(files)).toMatchObject({ drills: [], missing: [], bundles: { ".": files } })
})

test("a translation's messages reach the figure", () => {
  const german = experimentLesson["lesson.md"].replace(
    /id:.*?---/s,
    "title: Größe\nmessages: {Replicas: Replikate}\n---",
  )
  const { source } = stepOf({ ...experimentLesson, "lesson.de.md": german }, "de")
  expect(readExperiment(source)).toMatchObject({ experiment: { settings: [{ label: "Replikate" }] } })
})

test("long values fit in an answer", () => {
  const long = "a b".repeat(60)
  const values = { a: long, b: long, c: 0.5, d: false }
  const settings = Object.keys(values).map((name): Setting => ({
    name,
    label: name,
    unit: "",
    control: "choices",
    values: [1, long, 0.5, false],
    initial: 1,
  }))
  const answer = writeAnswer({ settings }, values)
  expect(answer.length).toBeLessThanOrEqual(100)
  expect(readAnswer({ settings }, answer)).toEqual(values)
})
