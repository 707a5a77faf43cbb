import { isDeepStrictEqual } from "node:util"
import { describe, test } from "vitest"
import type { Json } from "../../base/json.ts"
import { expectKnownFailures } from "../../../dev/testing/known-failures.ts"
import { readTable } from "../../../dev/testing/tables.ts"
import { fieldErrorText } from "../field-error.ts"
import { schemaAt } from "../custom-resources/definition-schema.ts"
import type { Schema } from "../custom-resources/structural-schema.ts"
import { evaluate, readExpression } from "../../cel/evaluate.ts"
import { kubernetesLibrary } from "./library.ts"
import { validateRules } from "./validation-rules.ts"
import { NoValue, type Value } from "../../cel/values.ts"

type Runner = (row: never) => boolean

const tables = ["crd-cel", "cel-library"]

interface RuleRow {
  readonly schema: Schema
  readonly obj: Json
  readonly oldObj?: Json
  readonly errors?: readonly string[]
}
const messagesOf = (value: Json, schema: Schema, old?: Json): readonly string[] =>
  validateRules(value, schema, old, "root").errors.map(fieldErrorText)
const matchAll = (messages: readonly string[], expected: readonly string[] = []): boolean =>
  messages.length === expected.length && expected.every((text) => messages.some((each) => each.includes(text)))
/** Sets optionalOldSelf on every rule, as upstream's tests of that option do. */
const optionalIn = (schema: Schema): Schema =>
  JSON.parse(JSON.stringify(schema).replaceAll('"rule":', '"optionalOldSelf":true,"rule":')) as Schema
const isOptional = ({ schema, obj, oldObj, errors }: RuleRow): boolean =>
  matchAll(messagesOf(obj, optionalIn(schema), oldObj), errors)

const none: Value = { is: "optional", value: undefined }
function library({
  expr,
  expectValue,
  expectResult = expectValue,
  expectedRuntimeErr = "",
  expectRuntimeErr = expectedRuntimeErr,
}: {
  readonly expr: string
  readonly expectValue?: Json
  readonly expectResult?: Json
  readonly expectedRuntimeErr?: string
  readonly expectRuntimeErr?: string
}): boolean {
  const expression = readExpression(expr, kubernetesLibrary)
  if (!("node" in expression)) return false
  try {
    const value = evaluate(expression, undefined, () => {})
    if (expectRuntimeErr !== "") return false
    // The table's rows do not include the contents of Go objects, so for an object result only check whether it is an
    // empty optional.
    return typeof expectResult === "object"
      ? isDeepStrictEqual(expectResult, {}) === isDeepStrictEqual(value, none)
      : (typeof value === "bigint" ? Number(value) : value) === expectResult
  } catch (error) {
    if (!(error instanceof NoValue)) throw error
    return expectResult === undefined
  }
}

const runners: Readonly<Record<string, Runner>> = {
  TestValidationExpressions: ({
    schema,
    obj,
    rule,
    expect: expected,
  }: RuleRow & { readonly rule: string; readonly expect: string }) =>
    (messagesOf(obj, { ...schema, "x-kubernetes-validations": [{ rule }] }).length === 0) === (expected === "valid"),
  TestValidationExpressionsAtSchemaLevels: ({ schema, obj, errors }: RuleRow) =>
    matchAll(messagesOf(obj, schema), errors),
  TestOptionalOldSelf: isOptional,
  TestOptionalOldSelfCheckForNull: isOptional,
  TestRatcheting({
    schema,
    newObj,
    oldObj,
    errors = [],
    warnings = [],
  }: {
    readonly schema: Schema
    readonly newObj: Json
    readonly oldObj: Json
    readonly errors?: readonly string[]
    readonly warnings?: readonly string[]
  }) {
    const results = validateRules(newObj, schema, oldObj, "root")
    return matchAll(results.errors.map(fieldErrorText), errors) && matchAll(results.warnings, warnings)
  },
  TestValidateFieldPath: ({
    schema,
    fieldPath,
    errDetail,
  }: {
    readonly schema: Schema
    readonly fieldPath: string
    readonly errDetail: string
  }) => (typeof schemaAt(schema, fieldPath) === "string") === (errDetail !== ""),
  TestMessageExpression({
    messageExpression,
    message,
    expectedValidationErr,
  }: {
    readonly messageExpression: string
    readonly message: string
    readonly expectedValidationErr: string
  }) {
    return matchAll(
      messagesOf({}, { type: "object", "x-kubernetes-validations": [{ rule: "false", message, messageExpression }] }),
      [expectedValidationErr],
    )
  },
  TestCIDR: library,
  TestFormat: library,
  TestIP: library,
  TestQuantity: library,
  TestSemver: library,
}

const listFile = new URL("cel-failing.txt", import.meta.url)

describe("upstream's CEL test tables", () => {
  const cases = tables.flatMap((name) => readTable(name) ?? [])
  test.skipIf(cases.length === 0)(
    "pass, except for a list of known failures that may only shrink (needs tables/: set ORRERY_SHARED to the folder that holds it)",
    () => {
      const failing = cases
        .filter(
          (item) =>
            !runners[item.test ?? ""]?.(
              JSON.parse(JSON.stringify(item.value).replaceAll(/\{"\$int64":"(-?\d+)"\}/g, "$1")) as never,
            ),
        )
        .map(({ id }) => id)
      console.log(`${cases.length - failing.length} of ${cases.length} rows hold`)
      expectKnownFailures(listFile, failing)
    },
  )
})
