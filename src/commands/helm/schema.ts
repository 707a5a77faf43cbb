// Checks values against values.schema.json, with the messages of the validator that Helm uses.
import { Validator, type OutputUnit, type Schema, type SchemaDraft } from "@cfworker/json-schema"
import { readJson } from "../../core/api/json-text.ts"
import { isObject, type Json } from "../../core/base/json.ts"
import { printError, type Run } from "../../machine/command-kit/effects.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import type { Flags } from "../../machine/command-kit/flags.ts"
import { toJson, type ValueMap } from "../../machine/command-kit/go-template/values.ts"
import { stringAt } from "../../machine/command-kit/mutable.ts"
import type { Chart } from "./chart.ts"
import { computedValues, withEnabledSubcharts } from "./values.ts"

const quoted = (value: unknown): string => (typeof value === "string" ? `'${value}'` : JSON.stringify(value))

/** The library's messages, and Helm's for the same fault. Others are shown as the library words them. */
const wordings: readonly (readonly [RegExp, (...groups: string[]) => string])[] = [
  [/^Instance does not have required property "(.*)"\.$/, (name) => `missing property '${name}'`],
  [
    /^Instance type "(\w+)" is invalid\. Expected "(.*)"\.$/,
    (actual, expected = "") => `got ${actual}, want ${expected.replaceAll('", "', " or ")}`,
  ],
  [/^(\S+) is less than (\S+)\.$/, (actual, least) => `minimum: got ${actual}, want ${least}`],
  [/^(\S+) is greater than (\S+)\.$/, (actual, most) => `maximum: got ${actual}, want ${most}`],
  [/^(\S+) is less than or equal to (\S+)\.$/, (actual, bound) => `exclusiveMinimum: got ${actual}, want ${bound}`],
  [/^(\S+) is greater than or equal to (\S+)\.$/, (actual, bound) => `exclusiveMaximum: got ${actual}, want ${bound}`],
  [/^String is too short \((\d+) < (\d+)\)\.$/, (actual, least) => `minLength: got ${actual}, want ${least}`],
  [/^String is too long \((\d+) > (\d+)\)\.$/, (actual, most) => `maxLength: got ${actual}, want ${most}`],
]

/** Errors of these keywords only say that another one follows. */
const containers = ["properties", "patternProperties", "additionalProperties", "items", "$ref", "allOf", "if"]

/** What a failed `enum` or `const` allows. The library's error only says where that is in the schema. */
function allowedText(validator: Validator, { keyword, keywordLocation }: OutputUnit): string | undefined {
  if (keyword !== "enum" && keyword !== "const") return undefined
  // The location leads through references, as in "#/properties/color/$ref/enum".
  let found: unknown = validator.resolve("#")
  for (const part of keywordLocation.split("/").slice(1)) {
    const key = decodeURIComponent(part).replaceAll("~1", "/").replaceAll("~0", "~")
    const next = (found as Record<string, unknown> | undefined)?.[key]
    found = key === "$ref" && typeof next === "string" ? validator.resolve(next, found as Schema) : next
  }
  if (found === undefined) return undefined
  return keyword === "enum" && Array.isArray(found) ? `one of ${found.map(quoted).join(", ")}` : quoted(found)
}

function lineOf(validator: Validator, fault: OutputUnit): string {
  const { keyword, instanceLocation, error } = fault
  const path = decodeURI(instanceLocation.slice(1))
  const slash = path.lastIndexOf("/")
  if (keyword === "false")
    return `- at '${path.slice(0, slash)}': additional properties '${path.slice(slash + 1)}' not allowed`
  const allowed = allowedText(validator, fault)
  if (allowed) return `- at '${path}': value must be ${allowed}`
  const [pattern, word] = wordings.find(([each]) => each.test(error)) ?? []
  return `- at '${path}': ${pattern && word ? word(...(pattern.exec(error) ?? []).slice(1)) : error}`
}

function draftOf(schema: unknown): SchemaDraft {
  const name = stringAt(schema, "$schema")
  return name.includes("draft-04")
    ? "4"
    : name.includes("draft-0")
      ? "7"
      : name.includes("2019")
        ? "2019-09"
        : "2020-12"
}

/** The values of these keywords are data, not schemas. */
const dataKeywords: readonly string[] = ["const", "enum", "default", "examples"]
/** The keys under these keywords are names, not keywords. */
const namingKeywords: readonly string[] = [
  "properties",
  "patternProperties",
  "definitions",
  "$defs",
  "dependencies",
  "dependentSchemas",
]

/** A schema without the keywords that the library cannot follow. Adds the remote schemas that it names to `skipped`. */
function forLibrary(schema: Json, skipped: Set<string>, hasNames = false): Json {
  if (Array.isArray(schema)) return (schema as readonly Json[]).map((item) => forLibrary(item, skipped))
  if (!isObject(schema)) return schema
  const entries = Object.entries(schema).flatMap(([key, value]): readonly (readonly [string, Json])[] => {
    if (hasNames) return [[key, forLibrary(value, skipped)]]
    if (dataKeywords.includes(key)) return [[key, value]]
    if (typeof value !== "string") return [[key, forLibrary(value, skipped, namingKeywords.includes(key))]]
    // The library refuses dialects that charts often name, such as draft 6. It gets the nearest one that it has.
    if (key === "$schema") return []
    // Generated schemas give each property such an id, and the library refuses one that was copied.
    if (key === "$id" && value.startsWith("#/")) return []
    if (key !== "$ref" || !/^https?:/.test(value)) return [[key, value]]
    skipped.add(value.replace(/#.*/, ""))
    return []
  })
  return Object.fromEntries(entries)
}

function* violations(chart: Chart, text: string, values: ValueMap): Run<string[]> {
  const read = readJson(text)
  if (read && "problem" in read) return [read.problem]
  const skipped = new Set<string>()
  const schema = forLibrary(JSON.parse(text) as Json, skipped) as Schema
  const warn = (what: string): Run<void> =>
    printError(`Warning: values.schema.json of ${chart.name}: ${what} is not simulated, so it was not checked\n`)
  for (const url of skipped) yield* warn(`the remote schema ${url}`)
  try {
    const options = { defaultDraft: draftOf(JSON.parse(text)), shortCircuit: false, formatAssertions: false }
    const validator = new Validator(schema, options)
    const { errors } = validator.validate(toJson(values))
    const faults = errors.filter(({ keyword }) => !containers.includes(keyword))
    // The library also calls a declared property additional if its value is invalid.
    const isEcho = (fault: OutputUnit): boolean =>
      fault.keyword === "false" &&
      faults.some((other) => other !== fault && `${other.instanceLocation}/`.startsWith(`${fault.instanceLocation}/`))
    return [...new Set(faults.filter((fault) => !isEcho(fault)).map((fault) => lineOf(validator, fault)))]
  } catch (error) {
    yield* warn(`a part of the schema (${String(error).split("\n")[0]})`)
    return []
  }
}

function* report(chart: Chart, values: ValueMap): Run<string> {
  const text = chart.files.get("values.schema.json") ?? ""
  const lines = text.trim() === "" ? [] : yield* violations(chart, text, values)
  let found = lines.length === 0 ? "" : `${chart.name}:\n${lines.join("\n")}\n`
  for (const subchart of chart.subcharts) found += yield* report(subchart, values[subchart.name] as ValueMap)
  return found
}

/** Checks the user's values, merged with the defaults, against the schemas of a chart and its enabled subcharts. */
export function* checkSchemas(chart: Chart, values: ValueMap, flags: Flags): Run<void> {
  if (flags.bool("skip-schema-validation")) return
  const enabled = withEnabledSubcharts(chart, values)
  const found = yield* report(enabled, computedValues(enabled, values))
  if (found !== "")
    throw commandError(`values don't meet the specifications of the schema(s) in the following chart(s):\n${found}`)
}
