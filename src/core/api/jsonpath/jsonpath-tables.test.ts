import { test } from "vitest"
import type { Json } from "../../base/json.ts"
import { expectKnownFailures } from "../../../dev/testing/known-failures.ts"
import { describeTable, type Case } from "../../../dev/testing/tables.ts"
import { JsonPath } from "./evaluate.ts"
import { JsonPathError } from "./nodes.ts"
import { parseTemplate } from "./parse.ts"

const failingFile = new URL("jsonpath-failing.txt", import.meta.url)

/** Matches the titles of the rows that must run without `allowMissingKeys`. The table does not record that option. */
const strict = /error on missing items|invalid filter|unterminated|redundant end/

interface Value {
  readonly template?: string
  readonly text?: string
  readonly input?: Json
  readonly expect?: string
  readonly err?: string
  readonly expectError?: boolean
}

/** The output of a case, or "! " and its error. */
function outputOf({ test: name = "", case: title = "", value }: Case): string {
  const { template = "", text = "", input = null } = value as unknown as Value
  try {
    if (name === "TestFailParser") return String(parseTemplate(text).length)
    return new JsonPath(template, { allowMissingKeys: !strict.test(title) }).text(input)
  } catch (error) {
    if (!(error instanceof JsonPathError)) throw error
    return `! ${error.message}`
  }
}

function isRight(item: Case): boolean {
  const { expect: expected = "", err, expectError = false } = item.value as unknown as Value
  const made = outputOf(item)
  if (err !== undefined || item.test === "testFailJSONPath") return made === `! ${err ?? expected}`
  return expectError ? made.startsWith("! ") : made === expected
}

describeTable("jsonpath", (cases) => {
  test("templates match upstream's output, except for a list of known failures that may only shrink", () => {
    const wrong = cases.filter((item) => !isRight(item))
    if (process.env["ORRERY_SHOW"])
      for (const item of wrong) console.log(item.id, outputOf(item), JSON.stringify(item.value))
    expectKnownFailures(
      failingFile,
      wrong.map(({ id }) => id),
    )
  })
})
