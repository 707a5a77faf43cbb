import { assert, expect, test } from "vitest"
import { latestProfile } from "../../world/cluster/profile-ids.ts"
import { readScenarioFile, type ScenarioFile } from "../../world/cluster/scenario-file.ts"
import type { Files, Lesson } from "./contract.ts"
import { pinFiles, pinScenario } from "./pin-profile.ts"
import { readLesson } from "./read/lesson.ts"
import { setupId } from "./versions.ts"

const head = "apiVersion: orrery.dev/v1alpha1\nkind: Scenario\nmetadata: {name: a}\n"

function scenarioIn(text: string): ScenarioFile {
  const read = readScenarioFile(text, () => undefined)
  assert("scenario" in read, JSON.stringify(read))
  return read.scenario
}

function lessonIn(files: Files, language = ""): Lesson {
  const read = readLesson(files, language)
  assert("steps" in read, JSON.stringify(read))
  return read
}

const inJson = (spec: object): string =>
  JSON.stringify({ apiVersion: "orrery.dev/v1alpha1", kind: "Scenario", metadata: { name: "a" }, spec }, null, 1)

test.each([
  ["no cluster", `${head}spec:\n  # Like {\n  title: A\n`],
  ["a cluster in braces", `${head}spec:\n  cluster: {nodes: 2}\n`],
  ["a comment in braces", `${head}spec:\n  cluster: { # small\n    nodes: 2}\n`],
  ["an empty cluster", `${head}spec:\n  cluster: { }\n`],
  ["a block, and the word elsewhere", `${head}spec:\n    title: "profile: 3"\n    cluster:\n      'nodes': 2\n`],
  ["Windows line ends", `${head}spec:\n  cluster:\n    nodes: 2\n`.replaceAll("\n", "\r\n")],
  ["a byte order mark", `\uFEFF${head}spec:\n  cluster:\n    nodes: 2\n`],
  ["a spec in braces", `---\n${head}spec: {title: A}\n`],
  ["a brace in the comment on spec", `${head}spec: # like {\n  title: A\n`],
  ["a merge key", `${head}spec:\n  cluster:\n    <<: {nodes: 2}\n`],
  ["carriage returns as line ends", `${head}spec:\n  cluster:\n    nodes: 2\n`.replaceAll("\n", "\r")],
  ["braces in the comment on an empty cluster", `${head}spec:\n  cluster: # {x}\n    {}\n`],
  ["JSON", inJson({ title: "A" })],
  ["JSON with a cluster", inJson({ cluster: { nodes: 2 } })],
  ["JSON with an empty cluster", inJson({ cluster: {} })],
])("a scenario with %s gets the latest profile, and keeps the one that is pinned", (_, text) => {
  const { namesNoProfile, topology, ...rest } = scenarioIn(text)
  expect([namesNoProfile, topology.profile]).toEqual([true, latestProfile])
  const pinned = pinScenario(text, 1)
  expect(scenarioIn(pinned)).toEqual({ ...rest, topology: { ...topology, profile: 1 } })
  expect(pinScenario(pinned, 2)).toBe(pinned)
})

test.each(["kind: Scenario\nspec: {", "kind: Scenario\n", "kind: Pod\nspec: {a: Scenario}\n", ""])(
  "%j stays as it is",
  (text) => expect(pinScenario(text, 1)).toBe(text),
)

test("pinning keeps the comments of ordinary YAML", () => {
  expect(pinScenario(`${head}spec:\n  title: A # Short\n`, 1)).toContain("# Short")
})

const body = ':::run{until="true"}\n:::\n'
const lesson = (cluster: string): string => `---\nid: a\ntitle: A\nlanguage: en\nminutes: 5\n${cluster}---\n${body}`

test.each([
  ["", "cluster: {profile: 1}\n"],
  ["cluster:\n  nodes: 2\n", "cluster: {nodes: 2, profile: 1}\n"],
])("a lesson with %j gets the latest profile, and when pinned has the set-up that progress names", (given, named) => {
  const files = {
    "lesson.md": lesson(given),
    "lesson.de.md": `---\ntitle: B\n---\n${body}`,
    "lesson.fr.md": lesson(given),
  }
  expect(lessonIn(files)).toMatchObject({ cluster: { profile: latestProfile }, namesNoProfile: true })
  for (const language of ["en", "de", "fr"]) {
    const pinned = lessonIn(pinFiles(files, 1), language)
    expect(pinned.language).toBe(language)
    expect(setupId(pinned)).toBe(setupId(lessonIn({ "lesson.md": lesson(named) })))
  }
})

test("a lesson's experiments are pinned, but not its own scenario", () => {
  const scenario = `${head}spec:\n  title: A\n`
  const pinned = pinFiles({ "lesson.md": lesson(""), "scenario.yaml": scenario, "figure.yaml": scenario }, 1)
  expect(pinned).toMatchObject({ "scenario.yaml": scenario, "figure.yaml": pinScenario(scenario, 1) })
})
