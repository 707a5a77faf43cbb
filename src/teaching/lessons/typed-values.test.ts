import { readFileSync } from "node:fs"
import { assert, expect, test } from "vitest"
import { readAnswer, writeAnswer } from "./experiment-answer.ts"
import { readExperimentFile } from "./read/experiment.ts"
import { readLesson } from "./read/lesson.ts"
import { mapLabels } from "./translation/experiment.ts"

const files = Object.fromEntries(
  ["tag.yaml", "tag-app.yaml"].map((name) => [name, readFileSync(`e2e/inputs/experiments/${name}`, "utf8")]),
)
const source = { file: "tag.yaml", files }

test("an answer keeps the choice 1.30, and one that 0.5.0 stored as 1.3 still names it", () => {
  const step = readExperimentFile(source)
  expect(writeAnswer(step, { version: "1.30" })).toBe("version=1.30")
  for (const answer of ["version=1.30", "version=1.3"]) expect(readAnswer(step, answer)).toEqual({ version: "1.30" })
})

test("a translated experiment keeps the choice 1.30", () => {
  const translated = mapLabels(source, (text) => text.toUpperCase())
  expect(translated.files["tag.yaml"]).toContain("UPDATE NGINX")
  expect(readExperimentFile(translated).settings).toMatchObject([{ values: [1.28, "1.30"] }])
})

test("a lesson's parameter 1.30 keeps its digits in the text and in a command", () => {
  const lesson = readLesson({
    "lesson.md":
      '---\n{id: a, title: A, minutes: 1, scenario: scenario.yaml}\n---\n:::run{until="true"}\nIt runs nginx {{ tag }}.\n:::',
    "scenario.yaml": `{apiVersion: orrery.dev/v1alpha1, kind: Scenario, metadata: {name: a}, spec: {
      params: {tag: {value: 1.30}}, timeline: [{name: start, at: 1s, do: {kubectl: "run web --image=nginx:{{ tag }}"}}]}}`,
  })
  assert("steps" in lesson, JSON.stringify(lesson))
  expect(lesson.script.timeline).toMatchObject([{ do: { kubectl: "run web --image=nginx:1.30" } }])
  expect(JSON.stringify(lesson.steps)).toContain("'1.30'")
})
