import { readFileSync } from "node:fs"
import { assert, expect, test } from "vitest"
import { readDocuments } from "../../../core/api/yaml.ts"
import { readScenarioFile } from "../../cluster/scenario-file.ts"
import { scenarioReferences } from "../../cluster/scenario-references.ts"
import { studentCopy } from "../student-copy.ts"
import { typedDocument, writeAsTyped } from "./as-typed.ts"
import type { SettingValues } from "./experiment.ts"
import { valueNamed } from "./setting-value.ts"

const [tag = "", app] = ["tag", "tag-app"].map((name) => readFileSync(`e2e/inputs/experiments/${name}.yaml`, "utf8"))
const withSetting = (setting: string): string => tag.replace("{choices: [1.28, 1.30]}", setting)

function read(source: string, values?: SettingValues) {
  const result = readScenarioFile(source, () => app, values)
  assert("scenario" in result, JSON.stringify(result))
  const { script, chosen } = result.scenario
  const printed = script.timeline?.[0]?.do?.kubectl?.split("nginx:")[1]
  return { script, printed, setting: chosen?.settings[0], warnings: result.warnings.map(({ message }) => message) }
}

test.each([
  ["1.30", 1.3],
  ["010", 8],
  ["1e3", 1000],
  ["1.0", 1],
  ["0x1F", 31],
  ["1_000", 1000],
  ['"1.30"', "1.30"],
  ["1.2345", 1.2345],
])("the choice %s is filled in as it was typed, and means %j in an expression", (typed, meaning) => {
  const { script, printed, setting } = read(withSetting(`{choices: [latest, ${typed}], value: ${typed}}`))
  expect(printed).toBe(typed.replaceAll('"', ""))
  expect(String(setting?.initial)).toBe(printed)
  expect(script.params).toEqual({ version: { value: meaning } })
})

test("`no` is filled in as false, which commands accept", () => {
  expect(read(withSetting("{choices: [no, yes]}")).printed).toBe("false")
})

test("1.1 and 1.10 are two choices, with a label each", () => {
  const { setting } = read(withSetting("{choices: [1.1, 1.10], value: 1.10, labels: {1.1: Old, 1.10: New}}"))
  expect(setting).toMatchObject({ values: [1.1, "1.10"], initial: "1.10", labels: { "1.1": "Old", "1.10": "New" } })
})

test.each([
  ["1.30", "1.3", "1.30"],
  ["1.3", "1.30", 1.3],
  ['"1.30"', "1.30", "1.30"],
])("the choice %s can be named %s in value, labels and solution", (choice, name, value) => {
  const { script, setting } = read(
    withSetting(`{choices: [2, ${choice}], value: ${name}, labels: {${name}: New}}\n    solution: {version: ${name}}`),
  )
  expect(setting).toMatchObject({ initial: value, labels: { [value]: "New" } })
  expect(script.experiment?.solution).toEqual({ version: value })
})

test("a choice with a trailing zero is still a number for a field and for arithmetic", () => {
  const source = withSetting("{choices: [0.50, 2.0]}").replace("rps: 4", 'rps: "{{ version }}"')
  const { script, printed } = read(source.replace("nginx:{{ version }}", "nginx:{{ version * 3 }}"), { version: "2.0" })
  expect([script.traffic?.[0]?.rps, printed]).toEqual([2, "6"])
})

test("a slider's values stay numbers", () => {
  expect(read(withSetting("{min: 0.50, max: 1.0, step: 0.50, value: 1.0}")).setting).toMatchObject({
    values: [0.5, 1],
    initial: 1,
  })
})

test.each(["{{ string(version) }}", "{{ true ? version : 2 }}"])(
  "%s, which loses the digits, gets a warning",
  (text) => {
    expect(read(tag).warnings).toEqual([])
    expect(read(tag.replace("{{ version }}", text)).warnings).toEqual([expect.stringContaining("prints 1.30 as 1.3")])
  },
)

test("a choice names its manifest as it was typed", () => {
  const source = tag.replace("[tag-app.yaml]", '["{{ version }}.yaml"]')
  expect(scenarioReferences(source)).toEqual(["1.28.yaml", "1.30.yaml"])
})

test("a name finds its own value first, and otherwise the one that 0.5.0 stored under it", () => {
  const names = ["1.1", "1.10", "1.30", "1.3", "1.300"]
  expect(names.map((name) => valueNamed(["1.10", 1.1, "1.30"], name))).toEqual([1.1, "1.10", "1.30", "1.30", undefined])
})

test("a parameter is filled in as it was typed, also in the students' copy of an exam", () => {
  const goal = "  goals: [{name: new, expect: version > 1.0}]\n"
  const source = tag.replace(/ {2}experiment:[^]*/, `  params: {version: {value: 1.30}}\n  exam: {}\n${goal}`)
  for (const text of [source, studentCopy(source)])
    expect(read(text)).toMatchObject({ printed: "1.30", script: { params: { version: { value: 1.3 } } } })
})

test("a file that is written again keeps both of its readings", () => {
  const source = withSetting(`{choices: [1.30, "1.20", on, 010], labels: {1.30: New, "1.20": "2"}}`)
  const [typed, plain] = [typedDocument(source)?.value ?? null, readDocuments(source).documents[0]?.value]
  const written = writeAsTyped(typed, plain)
  expect([typedDocument(written)?.value, readDocuments(written).documents[0]?.value]).toEqual([typed, plain])
})
