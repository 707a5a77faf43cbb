import { equalJson, type Json } from "../../base/json.ts"
import type { FieldError } from "../field-error.ts"
import { fieldErrorText, forbidden, invalid, required } from "../field-error.ts"

/**
 * The schema of a custom resource: JSON Schema with Kubernetes' extensions.
 * https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definitions/#specifying-a-structural-schema
 */
export type Schema = {
  readonly description?: string
  readonly type?: string
  readonly format?: string
  readonly default?: Json
  readonly nullable?: boolean
  readonly enum?: readonly Json[]
  readonly minimum?: number
  readonly exclusiveMinimum?: boolean
  readonly maximum?: number
  readonly exclusiveMaximum?: boolean
  readonly multipleOf?: number
  readonly minLength?: number
  readonly maxLength?: number
  readonly pattern?: string
  readonly minItems?: number
  readonly maxItems?: number
  readonly uniqueItems?: boolean
  readonly minProperties?: number
  readonly maxProperties?: number
  readonly required?: readonly string[]
  readonly properties?: Readonly<Record<string, Schema>>
  readonly items?: Schema | readonly Schema[]
  readonly additionalProperties?: boolean | Schema
  readonly allOf?: readonly Schema[]
  readonly anyOf?: readonly Schema[]
  readonly oneOf?: readonly Schema[]
  readonly not?: Schema
  readonly "x-kubernetes-preserve-unknown-fields"?: boolean
  readonly "x-kubernetes-embedded-resource"?: boolean
  readonly "x-kubernetes-int-or-string"?: boolean
  readonly "x-kubernetes-map-type"?: string
  readonly "x-kubernetes-list-type"?: string
  readonly "x-kubernetes-list-map-keys"?: readonly string[]
  readonly "x-kubernetes-validations"?: readonly Rule[]
}

/** One entry of `x-kubernetes-validations`: a CEL expression that must hold for a value. */
export type Rule = {
  readonly rule?: string
  readonly message?: string
  readonly messageExpression?: string
  readonly reason?: string
  readonly fieldPath?: string
  readonly optionalOldSelf?: boolean
}

type Level = "root" | "item" | "field"
const untyped: Readonly<Record<Level, string>> = {
  root: "must not be empty at the root",
  item: "must not be empty for specified array items",
  field: "must not be empty for specified object fields",
}

export const isSingleSchema = (schema: Schema | readonly Schema[] | boolean | undefined): schema is Schema =>
  typeof schema === "object" && !Array.isArray(schema)

/**
 * Checks that a schema is structural: it declares every value's type outside of allOf, anyOf, oneOf and not, which may
 * only add constraints. Upstream: apiextensions' ValidateStructural.
 */
export function structuralErrors(schema: Schema, at: string): FieldError[] {
  const errors = [
    ...shapeErrors(schema, "root", at),
    ...choicesOf(schema, at).flatMap(([choice, path]) => missingErrors(choice, schema, at, path)),
  ]
  const texts = new Map(errors.map((error) => [error, fieldErrorText(error)]))
  return errors.toSorted((a, b) => ((texts.get(a) ?? "") < (texts.get(b) ?? "") ? -1 : 1))
}

/**
 * Checks recursively that a schema declares its types and uses the Kubernetes extensions correctly. Upstream:
 * validateStructuralInvariants.
 */
function shapeErrors(schema: Schema, level: Level, at: string): FieldError[] {
  const { type, items, properties = {}, additionalProperties: others } = schema
  const isResource = schema["x-kubernetes-embedded-resource"]
  return [
    ...typeErrors(schema, level, `${at}.type`),
    ...(type === "array" && !items ? [required(`${at}.items`, "must be specified")] : []),
    ...(isSingleSchema(items) ? shapeErrors(items, "item", `${at}.items`) : []),
    ...Object.entries(properties).flatMap(([name, property]) =>
      shapeErrors(property, "field", `${at}.properties[${name}]`),
    ),
    ...(others !== undefined && level === "root"
      ? [forbidden(`${at}.additionalProperties`, "must not be used at the root")]
      : []),
    ...(isSingleSchema(others) ? shapeErrors(others, "field", `${at}.additionalProperties`) : []),
    ...(schema["x-kubernetes-int-or-string"] ? intOrStringErrors(schema, at) : []),
    ...(isResource ? resourceErrors(schema, at) : []),
    ...(isResource || level === "root" ? metaErrors(schema, level, at) : []),
    ...choiceErrors(schema, level, at),
  ]
}

function typeErrors(schema: Schema, level: Level, at: string): FieldError[] {
  const {
    type,
    "x-kubernetes-embedded-resource": isResource,
    "x-kubernetes-int-or-string": isIntOrString,
    "x-kubernetes-preserve-unknown-fields": keepsAll,
  } = schema
  const wrong = (why: string): FieldError => (type ? invalid(at, type, why) : required(at, why))
  return [
    ...(isResource && type !== "object" ? [wrong("must be object if x-kubernetes-embedded-resource is true")] : []),
    ...(type || isResource || isIntOrString || keepsAll ? [] : [wrong(untyped[level])]),
    ...(type && type !== "object" && level === "root" ? [wrong("must be object at the root")] : []),
  ]
}

/** An int-or-string cannot also preserve unknown fields or be an embedded resource. */
function intOrStringErrors(schema: Schema, at: string): FieldError[] {
  const others = ["x-kubernetes-preserve-unknown-fields", "x-kubernetes-embedded-resource"] as const
  return others.flatMap((field) =>
    schema[field] ? [invalid(`${at}.${field}`, true, "must be false if x-kubernetes-int-or-string is true")] : [],
  )
}

function resourceErrors(
  { properties = {}, additionalProperties: others, "x-kubernetes-preserve-unknown-fields": keepsAll }: Schema,
  at: string,
): FieldError[] {
  const isEmpty = !keepsAll && Object.keys(properties).length === 0
  return [
    ...(others === undefined
      ? []
      : [forbidden(`${at}.additionalProperties`, "must not be used if x-kubernetes-embedded-resource is set")]),
    ...(isEmpty
      ? [
          required(
            `${at}.properties`,
            "must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields",
          ),
        ]
      : []),
  ]
}

/**
 * The types of kind, apiVersion and metadata are fixed, and a root schema may restrict only the name and generateName
 * in metadata.
 */
function metaErrors({ properties = {} }: Schema, level: Level, at: string): FieldError[] {
  const wrong = Object.entries({ kind: "string", apiVersion: "string", metadata: "object" }).flatMap(([name, type]) => {
    const own = properties[name]
    return own && own.type !== type
      ? [invalid(`${at}.properties[${name}].type`, own.type ?? "", `must be ${type}`)]
      : []
  })
  if (level !== "root" || !properties["metadata"]) return wrong
  const { type: _, default: __, properties: named = {}, ...rest } = properties["metadata"]
  const isPlain =
    Object.keys(rest).length === 0 && Object.keys(named).every((name) => name === "name" || name === "generateName")
  return isPlain
    ? wrong
    : [
        ...wrong,
        forbidden(
          `${at}.properties[metadata]`,
          "must not specify anything other than name and generateName, but metadata is implicitly specified",
        ),
      ]
}

const choicesOf = ({ allOf = [], anyOf = [], oneOf = [], not }: Schema, at: string): [Schema, string][] => [
  ...Object.entries({ anyOf, allOf, oneOf }).flatMap(([field, choices]) =>
    choices.map((choice, i): [Schema, string] => [choice, `${at}.${field}[${i}]`]),
  ),
  ...(not ? [[not, `${at}.not`] as [Schema, string]] : []),
]

const intOrString: Json = [{ type: "integer" }, { type: "string" }]

/** Validates the members of allOf, anyOf, oneOf and not. The anyOf that expresses int-or-string is exempt. */
function choiceErrors(schema: Schema, level: Level, at: string): FieldError[] {
  const isIntOrString = ({ anyOf }: Schema): boolean => anyOf !== undefined && equalJson(anyOf, intOrString)
  const { anyOf: _, ...others } = schema
  const choices = choicesOf(isIntOrString(schema) ? others : schema, at)
  return choices.flatMap(([choice, path]) => {
    const { anyOf: __, ...rest } = choice
    return narrowingErrors(choice === schema.allOf?.[0] && isIntOrString(choice) ? rest : choice, level, path)
  })
}

const forbiddenInChoices: Readonly<Record<string, string>> = {
  type: "must be empty",
  additionalProperties: "must be undefined",
  default: "must be undefined",
  title: "must be empty",
  description: "must be empty",
  nullable: "must be false",
  "x-kubernetes-preserve-unknown-fields": "must be false",
  "x-kubernetes-embedded-resource": "must be false",
  "x-kubernetes-int-or-string": "must be false",
  "x-kubernetes-list-map-keys": "must be empty",
  "x-kubernetes-list-type": "must be undefined",
  "x-kubernetes-map-type": "must be undefined",
  "x-kubernetes-validations": "must be empty",
}

/**
 * Checks that a member of allOf, anyOf, oneOf or not only adds constraints, and sets no type, default or extension.
 * Upstream: validateNestedValueValidation.
 */
function narrowingErrors(schema: Schema, level: Level, at: string): FieldError[] {
  const fields = schema as Readonly<Record<string, unknown>>
  const isSet = (field: string): boolean =>
    fields[field] !== undefined &&
    fields[field] !== "" &&
    fields[field] !== false &&
    !(Array.isArray(fields[field]) && fields[field].length === 0)
  return [
    ...choiceErrors(schema, level, at),
    ...(isSingleSchema(schema.items) ? narrowingErrors(schema.items, level, `${at}.items`) : []),
    ...Object.entries(schema.properties ?? {}).flatMap(([name, property]) =>
      narrowingErrors(property, "field", `${at}.properties[${name}]`),
    ),
    ...Object.entries(forbiddenInChoices).flatMap(([field, why]) =>
      isSet(field) ? [forbidden(`${at}.${field}`, `${why} to be structural`)] : [],
    ),
    ...(schema.properties?.["metadata"]
      ? [forbidden(`${at}.properties[metadata]`, "must not be specified in a nested context")]
      : []),
  ]
}

/**
 * Every field that a member of allOf, anyOf, oneOf or not (`choice`) mentions must also be declared in the enclosing
 * `schema`. Upstream: validateNestedValueValidationCompleteness.
 */
function missingErrors(choice: Schema, schema: Schema | undefined, at: string, path: string): FieldError[] {
  if (!schema) return [required(at, `because it is defined in ${path}`)]
  return [
    ...choicesOf(choice, path).flatMap(([inner, place]) => missingErrors(inner, schema, at, place)),
    ...(isSingleSchema(choice.items)
      ? missingErrors(
          choice.items,
          isSingleSchema(schema.items) ? schema.items : undefined,
          `${at}.items`,
          `${path}.items`,
        )
      : []),
    ...Object.entries(choice.properties ?? {}).flatMap(([name, property]) =>
      missingErrors(property, schema.properties?.[name], `${at}.properties[${name}]`, `${path}.properties[${name}]`),
    ),
  ]
}
