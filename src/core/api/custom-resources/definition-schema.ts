import type { FieldError } from "../field-error.ts"
import { forbidden, invalid, malformed, oneOf, required } from "../field-error.ts"
import type { Format } from "../names.ts"
import { readExpression } from "../../cel/evaluate.ts"
import { kubernetesLibrary } from "../cel/library.ts"
import { defaultErrors } from "./default-errors.ts"
import { knownFormat } from "./value-formats.ts"
import { checkExpression } from "../cel/check-expression.ts"
import { isMessage } from "../kinds/string-formats.ts"
import { internalForm } from "../kinds/internal-form.ts"
import { isSingleSchema, structuralErrors, type Rule, type Schema } from "./structural-schema.ts"

/**
 * A schema nested in a CRD's schema, with its path (`at`) and the restrictions that apply there. `inMeta` means inside
 * a resource's `metadata`, `kind` or `apiVersion`. If `noDefault` is set, defaults are forbidden, and it says why.
 */
interface NestedSchema {
  readonly schema: Schema
  readonly at: string
  readonly isRoot: boolean
  readonly inMeta: boolean
  readonly noDefault: string | undefined
}

type Check = (schema: Schema, at: string) => FieldError[]
const throughout =
  (check: (place: NestedSchema) => FieldError[]): Check =>
  (schema, at) =>
    allSchemas(schema, at).flatMap(check)

/** Checks that upstream added over time. An update skips each check that the old schema already failed. */
const checks: readonly Check[] = [
  (schema, at) => (allSchemas(schema, at).every(isReadable) ? structuralErrors(schema, at) : []),
  ...[placeErrors, typeErrors, setErrors, keyErrors].map(throughout),
]

/**
 * Validates the `openAPIV3Schema` of a CRD. The cost limits of CEL rules are checked in rule-limits.ts. Upstream:
 * validateCustomResourceDefinitionValidation.
 */
export function schemaErrors(schema: Schema, at: string, old: Schema | undefined): FieldError[] {
  const errors = [
    ...(schema.nullable ? [forbidden(`${at}.nullable`, "nullable cannot be true at the root")] : []),
    ...checks.flatMap((check) => (old && check(old, at).length ? [] : check(schema, at))),
  ]
  if (structuralErrors(schema, at).length) return errors
  // Compile a nested schema's CEL rules only if no error was found in that schema or below it.
  const isRight = (place: NestedSchema): boolean => !errors.some(({ field }) => field.startsWith(place.at))
  return [...errors, ...defaultErrors(schema, at), ...allSchemas(schema, at).filter(isRight).flatMap(compiledErrors)]
}

/** The formats in a schema that the server does not recognize. */
export const unknownFormats = (schema: Schema): string[] =>
  allSchemas(schema, "").flatMap(({ schema: { type = "", format = "" } }) =>
    format && !knownFormat({ type, format }) ? [format] : [],
  )

/** The CEL features in a schema's rules that are not simulated. */
export const unsupportedCel = (schema: Schema | undefined): string[] =>
  schema
    ? [
        ...new Set(
          allSchemas(schema, "").flatMap((place) =>
            (place.schema["x-kubernetes-validations"] ?? []).flatMap(({ rule = "", messageExpression = "" }) =>
              [rule, messageExpression].filter(Boolean).flatMap(unsupportedIn),
            ),
          ),
        ),
      ]
    : []

function unsupportedIn(text: string): readonly string[] {
  const read = readExpression(text, kubernetesLibrary)
  return "node" in read ? [] : read
}

const allSchemas = (schema: Schema, at: string): NestedSchema[] =>
  withAllIn({ schema, at, isRoot: true, inMeta: false, noDefault: undefined })
const withAllIn = (place: NestedSchema): NestedSchema[] => [place, ...partsOf(place).flatMap(withAllIn)]

const metaFields = ["metadata", "kind", "apiVersion"]

function partsOf({ schema, at, isRoot, inMeta, noDefault }: NestedSchema): NestedSchema[] {
  const { properties = {}, items, additionalProperties: others, not } = schema
  const part = (inner: Schema, path: string, why = noDefault, isMeta = inMeta): NestedSchema => ({
    schema: inner,
    at: `${at}.${path}`,
    isRoot: false,
    inMeta: isMeta,
    noDefault: why,
  })
  const hasMeta = isRoot || schema["x-kubernetes-embedded-resource"] === true
  return [
    ...(isSingleSchema(others)
      ? [
          part(
            others,
            "additionalProperties",
            inMeta ? "inside additionalProperties applying to object metadata" : noDefault,
          ),
        ]
      : []),
    ...Object.entries(properties).map(([name, property]) => {
      const isMeta = hasMeta && metaFields.includes(name)
      return part(
        property,
        `properties[${name}]`,
        isMeta && isRoot ? `in top-level ${name}` : noDefault,
        inMeta || isMeta,
      )
    }),
    ...(not ? [part(not, "not")] : []),
    ...(["allOf", "oneOf", "anyOf"] as const).flatMap((field) =>
      (schema[field] ?? []).map((choice, i) => part(choice, `${field}[${i}]`)),
    ),
    ...(isSingleSchema(items) ? [part(items, "items")] : []),
  ]
}

const unsupported = ["id", "additionalItems", "patternProperties", "definitions", "dependencies", "$ref"]
const hasField = ({ schema }: NestedSchema, field: string): boolean =>
  Boolean((schema as Readonly<Record<string, unknown>>)[field])

/** Whether a schema uses only keywords that structural schemas support. If not, the structural checks are skipped. */
const isReadable = (place: NestedSchema): boolean =>
  place.schema["x-kubernetes-preserve-unknown-fields"] !== false &&
  !Array.isArray(place.schema.items) &&
  !unsupported.some((field) => hasField(place, field))

/** JSON Schema features that CRDs must not use: the field, the condition for rejecting it, and the message. */
const refused: readonly (readonly [string, (place: NestedSchema) => boolean, string])[] = [
  ...unsupported.map(
    (field) => [field, (place: NestedSchema) => hasField(place, field), `${field} is not supported`] as const,
  ),
  ["type", ({ schema }) => schema.type === "null", "type cannot be set to null, use nullable as an alternative"],
  ["items", ({ schema }) => Array.isArray(schema.items), "items must be a schema object and not an array"],
  [
    "x-kubernetes-embedded-resource",
    (place) => place.inMeta && hasField(place, "x-kubernetes-embedded-resource"),
    "must not be used inside of resource meta",
  ],
  [
    "uniqueItems",
    (place) => hasField(place, "uniqueItems"),
    "uniqueItems cannot be set to true since the runtime complexity becomes quadratic",
  ],
  [
    "additionalProperties",
    ({ schema }) => hasBothProperties(schema),
    "additionalProperties and properties are mutual exclusive",
  ],
]

const hasBothProperties = ({ additionalProperties: others = true, properties = {} }: Schema): boolean =>
  others !== true && Object.keys(properties).length > 0

/**
 * Validates the keywords of one nested schema, without its children. Upstream:
 * ValidateCustomResourceDefinitionOpenAPISchema.
 */
function placeErrors(place: NestedSchema): FieldError[] {
  const { schema, at, noDefault } = place
  return [
    ...(noDefault && schema.default !== undefined ? [forbidden(`${at}.default`, `must not be set ${noDefault}`)] : []),
    ...refused.flatMap(([field, isRefused, why]) => (isRefused(place) ? [forbidden(`${at}.${field}`, why)] : [])),
    ...(schema["x-kubernetes-preserve-unknown-fields"] === false
      ? [invalid(`${at}.x-kubernetes-preserve-unknown-fields`, false, "must be true or undefined")]
      : []),
    ...kindOfErrors(schema, "x-kubernetes-map-type", "object", ["atomic", "granular"], at),
    ...kindOfErrors(schema, "x-kubernetes-list-type", "array", ["atomic", "set", "map"], at),
    ...mapKeysErrors(schema, at),
    ...(schema["x-kubernetes-validations"] ?? []).flatMap((rule, i) =>
      ruleErrors(rule, schema, `${at}.x-kubernetes-validations[${i}]`),
    ),
  ]
}

/**
 * Validates `x-kubernetes-map-type`, which is allowed only on objects, or `x-kubernetes-list-type`, which is allowed
 * only on arrays.
 */
function kindOfErrors(
  schema: Schema,
  field: "x-kubernetes-map-type" | "x-kubernetes-list-type",
  type: string,
  known: readonly string[],
  at: string,
): FieldError[] {
  if (schema[field] === undefined) return []
  const why = `must be ${type} if ${field} is specified`
  return [
    ...(schema.type === type
      ? []
      : [schema.type ? invalid(`${at}.type`, schema.type, why) : required(`${at}.type`, why)]),
    ...oneOf(`${at}.${field}`, schema[field], known),
  ]
}

/** Validates the keys of a list of type "map". */
function mapKeysErrors(
  { items, "x-kubernetes-list-type": listType, "x-kubernetes-list-map-keys": keys = [] }: Schema,
  at: string,
): FieldError[] {
  if (listType !== "map") {
    const field = `${at}.x-kubernetes-list-type`
    const why = "must be map if x-kubernetes-list-map-keys is non-empty"
    return keys.length ? [listType === undefined ? required(field, why) : invalid(field, listType, why)] : []
  }
  const errors = keys.length
    ? []
    : [required(`${at}.x-kubernetes-list-map-keys`, "must not be empty if x-kubernetes-list-type is map")]
  if (!isSingleSchema(items))
    return [...errors, required(`${at}.items`, "must have a schema if x-kubernetes-list-type is map")]
  if (items.type !== "object")
    return [
      ...errors,
      invalid(`${at}.items.type`, items.type ?? "", "must be object if parent array's x-kubernetes-list-type is map"),
    ]
  const wrong = (why: string): FieldError => invalid(`${at}.x-kubernetes-list-map-keys`, keys, why)
  return [
    ...errors,
    ...keys.flatMap((key, i) => {
      const property = items.properties?.[key]
      return [
        ...(property ? [] : [wrong("entries must all be names of item properties")]),
        ...(property?.type === "array" || property?.type === "object"
          ? [
              invalid(
                `${at}.items.properties[${key}].type`,
                items.type,
                "must be a scalar type if parent array's x-kubernetes-list-type is map",
              ),
            ]
          : []),
        ...(keys.indexOf(key) < i ? [wrong("must not contain duplicate entries")] : []),
      ]
    }),
  ]
}

const types = ["array", "boolean", "integer", "number", "object", "string"]

function typeErrors({ schema: { type }, at }: NestedSchema): FieldError[] {
  return type ? oneOf(`${at}.type`, type, types) : []
}

/** If `x-kubernetes-list-type` is "set", requires items that are lists or objects to be atomic. */
function setErrors({
  schema: { type: own, items, "x-kubernetes-list-type": listType },
  at,
}: NestedSchema): FieldError[] {
  if (own !== "array" || listType !== "set" || !isSingleSchema(items)) return []
  const { type, "x-kubernetes-list-type": inner, "x-kubernetes-map-type": mapType } = items as Schema
  const why = "must be atomic as item of a list with x-kubernetes-list-type=set"
  if (type === "array" && inner !== undefined && inner !== "atomic")
    return [invalid(`${at}.items.x-kubernetes-list-type`, inner, why)]
  // The error names the items' map type but prints their list type as the value, as upstream does.
  return type === "object" && mapType !== "atomic"
    ? [invalid(`${at}.items.x-kubernetes-map-type`, inner ?? null, why)]
    : []
}

/**
 * Rejects nullable items in a list of type "set" or "map", and map keys that are nullable or may be absent. Upstream:
 * validateMapListKeysMapSet.
 */
function keyErrors({
  schema: { items, "x-kubernetes-list-type": listType, "x-kubernetes-list-map-keys": keys = [] },
  at,
}: NestedSchema): FieldError[] {
  if (!isSingleSchema(items) || (listType !== "set" && listType !== "map")) return []
  const errors = items.nullable
    ? [forbidden(`${at}.items.nullable`, `cannot be nullable when x-kubernetes-list-type is ${listType}`)]
    : []
  if (listType === "set") return errors
  return [
    ...errors,
    ...keys.flatMap((key) => {
      const property = items.properties?.[key]
      const path = `${at}.items.properties[${key}]`
      const why = "this property is in x-kubernetes-list-map-keys, so it"
      if (!property) return []
      return [
        ...(items.required?.includes(key) || property.default !== undefined
          ? []
          : [required(`${path}.default`, `${why} must have a default or be a required property`)]),
        ...(property.nullable ? [forbidden(`${path}.nullable`, `${why} cannot be nullable`)] : []),
      ]
    }),
  ]
}

const reasons = ["FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired"]

function ruleErrors(
  { rule = "", message = "", messageExpression, reason, fieldPath }: Rule,
  schema: Schema,
  at: string,
): FieldError[] {
  return [
    ...(rule.trim()
      ? messageErrors(rule.trim(), message, `${at}.message`)
      : [required(`${at}.rule`, "rule is not specified")]),
    ...(messageExpression && !messageExpression.trim()
      ? [required(`${at}.messageExpression`, "messageExpression must be non-empty if specified")]
      : []),
    ...(reason === undefined ? [] : oneOf(`${at}.reason`, reason, reasons)),
    ...(fieldPath ? malformed(`${at}.fieldPath`, fieldPath, isPathIn(schema)) : []),
  ]
}

/** Validates a rule's `message`. Without one, errors show the rule itself, which must then be a single line. */
const messageErrors = (rule: string, message: string, at: string): FieldError[] =>
  !message && /[\n\r]/.test(rule)
    ? [required(at, "message must be specified if rule contains line breaks")]
    : malformed(at, message, isMessage)

const isPathIn =
  (schema: Schema): Format =>
  (path) => [
    ...(path.trim() ? [] : ["must be non-empty if specified"]),
    ...(/[\n\r]/.test(path) ? ["must not contain line breaks"] : []),
    ...(typeof schemaAt(schema, path) === "string" ? ["must be a valid path"] : []),
  ]

/**
 * For each CEL expression of a rule: its required result `type`, the message for a compile error (`unread`), and the
 * message for a result of another type (`other`).
 */
const expressions = {
  rule: { type: "bool", unread: "compilation failed", other: "cel expression must evaluate to a bool" },
  messageExpression: {
    type: "string",
    unread: "messageExpression compilation failed",
    other: "messageExpression must evaluate to a string",
  },
} as const

/** Compiles the rules of one schema. Upstream: cel.Compile. */
function compiledErrors({ schema, at }: NestedSchema): FieldError[] {
  const self = {
    schema: schema.properties
      ? { ...schema, properties: { apiVersion: {}, kind: {}, metadata: {}, ...schema.properties } }
      : schema,
  }
  return (schema["x-kubernetes-validations"] ?? []).flatMap((rule, i) => {
    const path = `${at}.x-kubernetes-validations[${i}]`
    const expressionErrors = (field: keyof typeof expressions): FieldError[] => {
      const { type, unread, other } = expressions[field]
      const found = rule[field]
        ? checkExpression(rule[field], { self, oldSelf: rule.optionalOldSelf ? "dyn" : self })
        : { type }
      const why = "error" in found ? `${unread}: ${found.error}` : other
      return "type" in found && [type, "dyn"].includes(found.type)
        ? []
        : [invalid(`${path}.${field}`, internalForm("ValidationRule", rule), why)]
    }
    return [
      ...expressionErrors("rule"),
      ...expressionErrors("messageExpression"),
      ...(rule.optionalOldSelf === undefined || /\boldSelf\b/.test(rule.rule ?? "")
        ? []
        : [invalid(`${path}.optionalOldSelf`, rule.optionalOldSelf, "may not be set if oldSelf is not used in rule")]),
    ]
  })
}

const escapes: Readonly<Record<string, string>> = { a: "\u0007", b: "\b", f: "\f", n: "\n", r: "\r", t: "\t", v: "\v" }
const unescaped = (text: string): string => text.replace(/\\(.)/g, (_, sign: string) => escapes[sign] ?? sign)

/** The schema at a path such as ".spec.labels['a/b']", or an error message. Upstream: cel's ValidFieldPath. */
export function schemaAt(schema: Schema, path: string): Schema | string {
  let found: Schema = schema
  const steps = [...path.matchAll(/\.([^.[\]]+)|\['((?:[^'\\]|\\.)*)'\]/g)]
  if (steps.map(([text]) => text).join("") !== path) return "does not refer to a valid field"
  for (const [, name, key = ""] of steps) {
    const next: Schema | boolean | undefined = found.properties
      ? found.properties[name ?? unescaped(key)]
      : found.additionalProperties
    if (!isSingleSchema(next)) return "does not refer to a valid field"
    found = next
  }
  return found
}
