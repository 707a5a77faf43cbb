// Writes src/core/api/openapi/schemas.ts: the OpenAPI v3 schemas of all types, with Kubernetes' own descriptions and merge
// strategies. The API server's OpenAPI documents and `kubectl explain` are built from it. It is not committed. The
// site serves the same schemas as openapi-schemas.json, which its engine downloads when a document is first requested.
import { createHash } from "node:crypto"
import { existsSync, readFileSync, writeFileSync } from "node:fs"
import { fileURLToPath } from "node:url"
import { schemaName } from "../../core/api/openapi/names.ts"
import { mergeRules, serializationRules } from "./field-facts.ts"
import { documentationOf, listModels, readModels } from "./models.ts"
import type { Documentation, Field, Type } from "./models.ts"

type Schema = Readonly<Record<string, unknown>>

const output = fileURLToPath(new URL("../../core/api/openapi/schemas.ts", import.meta.url))
const jsonOutput = fileURLToPath(new URL("../../core/api/openapi/openapi-schemas.json", import.meta.url))

/**
 * Writes the schemas, unless the existing file has the same `stamp`, which identifies the sources that it was generated
 * from.
 */
export function generateOpenApiSchemas(stamp: string): void {
  const head = `// ${stamp}\n`
  if (existsSync(jsonOutput) && existsSync(output) && readFileSync(output, "utf8").startsWith(head)) return
  const schemas = JSON.stringify(allSchemas())
  writeFileSync(jsonOutput, schemas)
  // Clients see this hash, so it covers only the schemas. The stamp would also change whenever the generator's sources
  // do.
  const contentHash = createHash("sha256").update(schemas).digest("hex")
  writeFileSync(
    output,
    `${head}export const contentHash = "${contentHash}"\nexport const schemas = ${JSON.stringify(schemas)}\n`,
  )
}

function allSchemas(): Schema {
  const models = new Map([...readModels(), ...listModels()])
  const [merges, signs] = [factsOf(mergeRules), factsOf(serializationRules)]
  const schemas = [...models].map(([id, fields]) => [
    schemaName(id),
    schemaOf(id, fields, merges.get(id) ?? [], signs.get(id) ?? []),
  ])
  return Object.fromEntries([
    ...schemas,
    ...Object.entries(scalarTypes).map(([id, schema]) => [
      schemaName(id),
      { ...describedAs(documentationOf(id).description), ...schema },
    ]),
  ])
}

const factsOf = (text: string): Map<string, string[]> =>
  new Map(
    text
      .trim()
      .split("\n")
      .map((line) => [line.slice(0, line.indexOf(" ")), line.split(" ").slice(1)]),
  )

/** Types with a custom serialization. */
const scalarTypes: Readonly<Record<string, Schema>> = {
  "meta/v1/Time": { type: "string", format: "date-time" },
  "meta/v1/MicroTime": { type: "string", format: "date-time" },
  "meta/v1/FieldsV1": { type: "object" },
  "meta/v1/Patch": { type: "object" },
  "runtime/RawExtension": { type: "object" },
  "apiextensions.k8s.io/v1/JSON": {},
  "util/intstr/IntOrString": { format: "int-or-string", oneOf: [{ type: "integer" }, { type: "string" }] },
  // Quantity has a description of our own, because upstream's is too long.
  "api/resource/Quantity": {
    description:
      "Quantity is a number that may end in a unit: m for thousandths, k, M, G for powers of 1000, Ki, Mi, Gi for powers of 1024.",
    oneOf: [{ type: "string" }, { type: "number" }],
  },
}
const named: Readonly<Record<string, string>> = {
  t: "meta/v1/Time",
  m: "meta/v1/MicroTime",
  x: "util/intstr/IntOrString",
  q: "api/resource/Quantity",
}
const scalars: Readonly<Record<string, Schema>> = {
  s: { type: "string" },
  b: { type: "boolean" },
  i: { type: "integer", format: "int32" },
  l: { type: "integer", format: "int64" },
  d: { type: "number", format: "double" },
  y: { type: "string", format: "byte" },
  j: {},
}

/** The type names of the fields that hold arbitrary JSON. */
const anyValues: Readonly<Record<string, string>> = {
  fieldsV1: "meta/v1/FieldsV1",
  object: "runtime/RawExtension",
  data: "runtime/RawExtension",
  parameters: "runtime/RawExtension",
  default: "apiextensions.k8s.io/v1/JSON",
  example: "apiextensions.k8s.io/v1/JSON",
}

function schemaOf(id: string, fields: readonly Field[], merges: readonly string[], signs: readonly string[]): Schema {
  const documentation = documentationOf(id)
  const { description } = documentation
  const properties = fields
    .map((field) => [field.name, property(field, documentation, merges, signs)] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1))
  const required = fields
    .filter((field) => field.required && !(isKind(documentation) && ["apiVersion", "kind"].includes(field.name)))
    .map(({ name }) => name)
  return {
    ...describedAs(description),
    type: "object",
    ...(required.length > 0 && { required }),
    ...(properties.length > 0 && { properties: Object.fromEntries(properties) }),
  }
}

const isKind = ({ kind }: Documentation): boolean => kind !== undefined
const describedAs = (description: string): Schema => (description ? { description } : {})

// Every kind has these two fields, but the declarations do not describe them.
const typeMeta: Readonly<Record<string, string>> = {
  apiVersion:
    "APIVersion defines the versioned schema of this representation of an object. Servers should convert recognized schemas to the latest internal value, and may reject unrecognized values. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources",
  kind: "Kind is a string value representing the REST resource this object represents. Servers may infer this from the endpoint the client submits requests to. Cannot be updated. In CamelCase. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds",
}

function property(
  { name, required, type }: Field,
  documentation: Documentation,
  merges: readonly string[],
  signs: readonly string[],
): Schema {
  if (isKind(documentation) && typeMeta[name]) return { description: typeMeta[name], type: "string" }
  const note = documentation.fields.get(name)
  const written =
    signs.some((sign) => sign === `=${name}`) ||
    (!signs.some((sign) => sign.slice(1) === name) && (required || ["metadata", "spec", "status"].includes(name)))
  return {
    ...describedAs(note?.description ?? ""),
    ...typed(type, note?.values ?? [], written, name),
    ...mergeFacts(name, type, merges),
  }
}

function mergeFacts(name: string, type: Type, merges: readonly string[]): Schema {
  const fact = merges.find((entry) => /^[\w-]+/.exec(entry)?.[0] === name)
  if (fact === undefined) return {}
  const key = /:([\w-]+)/.exec(fact)?.[1]
  const strategies = [
    ...(fact.includes("!") ? ["replace"] : "list" in type ? ["merge"] : []),
    ...(fact.includes("^") ? ["retainKeys"] : []),
  ]
  return {
    ...(key && { "x-kubernetes-patch-merge-key": key }),
    ...(strategies.length > 0 && { "x-kubernetes-patch-strategy": strategies.join(",") }),
  }
}

/**
 * `values` are the field's enum values; for a list, they apply to its items. `written` means that it is serialized even
 * if empty.
 */
function typed(type: Type, values: readonly string[], written: boolean, field = ""): Schema {
  if ("ref" in type)
    return written
      ? { default: {}, allOf: [{ $ref: reference(type.ref) }] }
      : { allOf: [{ $ref: reference(type.ref) }] }
  if ("list" in type) return { type: "array", items: element(type.list, values) }
  if ("map" in type) return { type: "object", additionalProperties: element(type.map, []) }
  const name = named[type.scalar]
  if (name) return { allOf: [{ $ref: reference(name) }] }
  if (type.scalar === "j" && anyValues[field]) return { allOf: [{ $ref: reference(anyValues[field]) }] }
  return { ...scalars[type.scalar], ...(written && emptyOf(type.scalar)), ...(values.length > 0 && { enum: values }) }
}

/** The schema of a list item or map value. */
function element(type: Type, values: readonly string[]): Schema {
  if ("scalar" in type && named[type.scalar]) return { $ref: reference(named[type.scalar] as string) }
  return typed(type, values, true)
}

const emptyOf = (scalar: string): Schema =>
  scalar === "s"
    ? { default: "" }
    : scalar === "b"
      ? { default: false }
      : ["i", "l", "d"].includes(scalar)
        ? { default: 0 }
        : {}

const reference = (id: string): string => `#/components/schemas/${schemaName(id)}`
