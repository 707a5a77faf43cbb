import type { Schema } from "../../../core/api/openapi/texts.ts"

/** The schemas of one OpenAPI document. */
export type Schemas = Readonly<Record<string, Schema>>

const prefix = "#/components/schemas/"

/**
 * Follows a schema's `$ref` and returns the target with its short name, such as "PodSpec". A schema without a reference
 * is returned unchanged, with an empty name.
 */
function resolve(schemas: Schemas, schema: Schema): { readonly schema: Schema; readonly name: string } {
  const reference = schema.$ref ?? (schema.allOf?.length === 1 ? schema.allOf[0]?.$ref : undefined)
  if (reference === undefined) return { schema, name: "" }
  const name = reference.slice(prefix.length)
  return { schema: schemas[name] ?? {}, name: name.split(".").at(-1) ?? name }
}

/** A field's type as `kubectl explain` shows it, such as "string", "PodSpec", "[]Container" or "map[string]string". */
export function typeText(schemas: Schemas, field: Schema): string {
  const { schema, name } = resolve(schemas, field)
  if (schema.items) return `[]${typeText(schemas, schema.items)}`
  if (schema.additionalProperties) return `map[string]${typeText(schemas, schema.additionalProperties)}`
  if (schema.type !== undefined && schema.type !== "object") return schema.type
  return name || "Object"
}

/** The element schema of a field, with any lists and maps unwrapped. */
export function elementSchema(schemas: Schemas, field: Schema): Schema {
  const { schema } = resolve(schemas, field)
  const inner = schema.items ?? schema.additionalProperties
  return inner ? elementSchema(schemas, inner) : schema
}

/** A field's own description, followed by those of the types that it refers to. */
export function descriptionOf(schemas: Schemas, field: Schema): readonly string[] {
  const own = field.description === undefined ? [] : [field.description]
  const inner = field.items ?? field.additionalProperties
  if (inner) return [...own, ...descriptionOf(schemas, inner)]
  const { schema, name } = resolve(schemas, field)
  return name === "" ? own : [...own, ...descriptionOf(schemas, schema)]
}
