import { basename } from "node:path"
import { assert, expect, test } from "vitest"
import { grade } from "../../../src/worker/grading/grade.ts"
import type { ExamResult, Grade } from "../../../src/worker/protocol/grading.ts"
import { archiveOf, builtinScenarios } from "../../../src/tooling/archive/scenarios.ts"
import { corrections, recordingNamed } from "./files.ts"

/** Grades a result as if the built-in scenario `name` had been changed so that nobody can pass it. */
export function gradeAgainstChanged(name: string, text: string): Promise<Grade> {
  const [builtin] = builtinScenarios(name)
  assert(builtin, `${name} is still built in`)
  const changed = { ...builtin, script: { title: name, goals: [{ name: "never", within: "1s", expect: "false" }] } }
  return grade(changed, { file: name, text }, archiveOf(changed))
}

/** Declares one test per result file of the corpus: it is graded against the archived version of its scenario. */
export function testGrading(results: readonly string[]): void {
  test.each(results)("%s keeps its points after the built-in scenario has changed", async (result) => {
    const text = recordingNamed(result).text
    const corrected = corrections.find(({ recording, subject }) => recording === result && subject === "Points")
    const expected = corrected
      ? { status: "flagged", points: Number(corrected.value) }
      : { status: "ok", verdict: "passed", points: (JSON.parse(text) as ExamResult).points }
    expect(await gradeAgainstChanged(basename(result), text)).toMatchObject({
      ...expected,
      scenarioRelease: expect.any(String),
    })
  })
}
