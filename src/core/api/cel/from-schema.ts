import { bytesIn } from "../../base/base64.ts"
import { isObject, type Json } from "../../base/json.ts"
import { parseDuration } from "../../base/duration.ts"
import { parseInstant } from "../../base/instant.ts"
import { schemaOfField, schemaOfItems } from "../custom-resources/shape.ts"
import type { Schema } from "../custom-resources/structural-schema.ts"
import { listOf, type Key, type List, type Value } from "../../cel/values.ts"

const text: Schema = { type: "string" }
/**
 * The fields that validation rules (`x-kubernetes-validations`) can read on every resource, whatever its schema
 * declares.
 */
const ofResources: Readonly<Record<string, Schema>> = {
  apiVersion: text,
  kind: text,
  metadata: { type: "object", properties: { name: text, generateName: text } },
}

function ofResource(name: string, { properties = {} }: Schema = {}): Schema | undefined {
  const implicit = ofResources[name]
  return implicit?.properties
    ? { ...implicit, properties: { ...properties[name]?.properties, ...implicit.properties } }
    : implicit
}

/**
 * Converts a JSON value to a CEL value with the types of its schema. Fields that the schema does not declare are
 * dropped, unless it preserves unknown fields.
 */
export function valueOf(value: Json, schema: Schema | undefined, isRoot = false): Value {
  if (Array.isArray(value)) return listIn(value as readonly Json[], schema)
  if (isObject(value)) return fieldsIn(value, schema, isRoot || schema?.["x-kubernetes-embedded-resource"] === true)
  if (typeof value === "number") return Number.isInteger(value) && schema?.type !== "number" ? BigInt(value) : value
  return typeof value === "string" && schema?.type === "string" ? textIn(value, schema.format ?? "") : (value as Value)
}

function listIn(items: readonly Json[], schema: Schema | undefined): List {
  const kind = schema?.["x-kubernetes-list-type"]
  return {
    ...listOf(items.map((item) => valueOf(item, schemaOfItems(schema)))),
    kind: kind === "set" || kind === "map" ? kind : "atomic",
    keys: schema?.["x-kubernetes-list-map-keys"] ?? [],
  }
}

function fieldsIn(value: Readonly<Record<string, Json>>, schema: Schema | undefined, isResource: boolean): Value {
  const unknown = !schema || schema["x-kubernetes-preserve-unknown-fields"] ? {} : undefined
  const known = (name: string): Schema | undefined =>
    (isResource ? ofResource(name, schema) : undefined) ?? (schema && schemaOfField(schema, name)) ?? unknown
  return new Map(
    Object.entries(value).flatMap(([name, field]): [Key, Value][] => {
      const own = known(name)
      return own ? [[name, valueOf(field, own)]] : []
    }),
  )
}

function textIn(value: string, format: string): Value {
  const time =
    format === "date"
      ? parseInstant(`${value}T00:00:00Z`)
      : format === "date-time" || format === "datetime"
        ? parseInstant(value)
        : undefined
  if (time !== undefined) return { is: "timestamp", value: BigInt(time) }
  const span = format === "duration" ? parseDuration(value) : undefined
  if (span !== undefined) return { is: "duration", value: BigInt(span) }
  return format === "byte" ? { is: "bytes", value: bytesIn(value) } : value
}
