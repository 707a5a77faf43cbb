// A missing edition means edition 1, so an example without one would not give what the manual describes.
import { readFileSync } from "node:fs"
import { expect, test } from "vitest"
import { parseAllDocuments } from "yaml"
import { incidentCommand } from "../../src/cli/commands/incident.ts"
import { tasksCommand } from "../../src/cli/commands/tasks.ts"
import { filesIn } from "../../src/cli/lesson-folders.ts"
import { isObject, type JsonObject } from "../../src/core/base/json.ts"
import { latestEdition } from "../../src/teaching/practice/editions.ts"
import { allBlocks, blocksIn } from "./blocks.ts"

/** The generated incidents and exams anywhere in a value. */
function generatedItems(value: unknown): readonly JsonObject[] {
  if (Array.isArray(value)) return value.flatMap(generatedItems)
  if (!isObject(value)) return []
  const isDrawnExam = typeof value["exam"] === "string" && ["curriculum", "tracks", "tasks"].some((key) => key in value)
  const isPath = "id" in value
  const isGenerated = typeof value["incident"] === "string" || (isDrawnExam && !isPath)
  return isGenerated ? [value] : Object.values(value).flatMap(generatedItems)
}

const itemsIn = (yaml: string): readonly JsonObject[] =>
  parseAllDocuments(yaml).flatMap((document) => generatedItems(document.toJS()))

const template = filesIn("src/cli/course/template")
const blocks = [
  ...allBlocks,
  ...blocksIn("README", readFileSync("README.md", "utf8")),
  ...blocksIn("template", template["README.md"]),
]

test.each([
  ["the course template", [template["index.yaml"] ?? ""]],
  ["the manual", blocks.filter(({ language }) => language.startsWith("yaml")).map(({ text }) => text)],
])("every generated incident and exam in %s names the latest edition", (_, examples) => {
  const items = examples.filter((text) => /\b(incident|exam):/.test(text)).flatMap(itemsIn)
  expect(items).not.toEqual([])
  expect(items.filter(({ edition }) => edition !== latestEdition)).toEqual([])
})

test("every command that generates an incident or an exam names the latest edition", () => {
  const commands = [...blocks.map(({ text }) => text), incidentCommand.help, tasksCommand.help].flatMap(
    (text = "") => text.match(/orrery (?:-- )?(?:incident|tasks) .*/g) ?? [],
  )
  expect(commands).not.toEqual([])
  expect(commands.filter((line) => !line.includes(`--edition ${latestEdition}`))).toEqual([])
})
