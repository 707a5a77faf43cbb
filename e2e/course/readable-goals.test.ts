// An instructor should be able to read a built-in goal and copy it.
import { load } from "js-yaml"
import { expect, test } from "vitest"
import { builtinLessons, lessonFoldersIn } from "../../src/cli/lesson-folders.ts"
import { loadCatalogue } from "../../src/cli/incident/catalogue.ts"
import { loadBank } from "../../src/cli/tasks/bank.ts"
import { listAt } from "../../src/core/base/json-path.ts"
import { isObject, type JsonObject } from "../../src/core/base/json.ts"
import { parse, type Node } from "../../src/core/cel/syntax.ts"
import { builtinScenarios } from "../../src/tooling/archive/scenarios.ts"
import { variantsOf } from "./task-variants.ts"
import { lessonIn } from "./read-lessons.ts"

function expressionsIn(part: JsonObject): readonly string[] {
  const own = [part["expect"], part["when"], ...Object.values(isObject(part["let"]) ? part["let"] : {})]
  const inner = ["goals", "tasks", "checks", "guard", "mitigated", "keep", "test", "unless"]
    .flatMap((field) => listAt(part, field))
    .flatMap(expressionsIn)
  return [...own.filter((each) => typeof each === "string"), ...inner]
}

const lessons = lessonFoldersIn(builtinLessons).map(lessonIn)
// A placeholder can stand for an operator, so tasks are filled in. Those of incidents are only names and numbers.
const tasks = loadBank().map((task): JsonObject => {
  const { checks, guard = [], let: values = {} } = variantsOf(task)[0]!.tasks[0]!.fields
  return { checks, guard, let: values }
})
const { causes, applications, symptoms } = loadCatalogue()
const incidents = [...causes, ...applications, ...symptoms].map(
  ({ text }) => load(text.replaceAll(/<<([\w.]+)>>/g, "$1")) as JsonObject,
)
const scripts = [...lessons, ...builtinScenarios()].map(({ script }) => script)
const expressions = [...scripts, ...tasks, ...incidents].flatMap(expressionsIn)

function loopsOverOneItem(part: unknown): boolean {
  if (typeof part !== "object" || part === null) return false
  const node = part as Node
  const list = node.type === "call" && ["all", "exists", "map"].includes(node.name) ? node.on : undefined
  return (list?.type === "list" && list.items.length === 1) || Object.values(part).some(loopsOverOneItem)
}

test("no expression of a goal is longer than 300 characters", () => {
  expect(expressions.length).toBeGreaterThan(lessons.length)
  expect(expressions.filter(({ length }) => length > 300)).toEqual([])
})

test("no goal uses a list of one item in place of let", () => {
  expect(loopsOverOneItem(parse("a && [b].all(x, x)"))).toBe(true)
  expect(expressions.filter((text) => loopsOverOneItem(parse(text)))).toEqual([])
})
