import { isObject, type Json } from "../../base/json.ts"
import { draftOf } from "../draft.ts"
import { isSingleSchema, type Schema } from "./structural-schema.ts"

/** A JSON object whose fields may be modified. */
export type Fields = Record<string, Json>

/** The fields of every resource, embedded or not. A schema need not declare them. */
export const metaFields: readonly string[] = ["apiVersion", "kind", "metadata"]

/**
 * The schema of the field `name`; undefined for an unknown field. If `additionalProperties` is a boolean, an undeclared
 * field gets an empty schema, which accepts any value but declares no nested fields.
 */
export function schemaOfField(
  { properties = {}, additionalProperties: others }: Schema,
  name: string,
): Schema | undefined {
  if (Object.hasOwn(properties, name)) return properties[name]
  return others === undefined ? undefined : isSingleSchema(others) ? others : {}
}

export const schemaOfItems = (schema: Schema | undefined): Schema | undefined =>
  isSingleSchema(schema?.items) ? schema.items : undefined

/** Removes unknown fields and returns their sorted paths. Upstream: structural schemas' PruneWithOptions. */
export function prune(value: Json, schema: Schema | undefined): readonly string[] {
  const unknown: string[] = []
  pruneAt(value, schema, "", false, unknown)
  return unknown.toSorted()
}

/**
 * Prunes `value` in place and adds the removed paths to `unknown`. `isKept` is true for the items of a list with
 * `x-kubernetes-preserve-unknown-fields`, because they preserve unknown fields too.
 */
function pruneAt(value: Json, schema: Schema | undefined, at: string, isKept: boolean, unknown: string[]): void {
  const keepsAll = isKept || schema?.["x-kubernetes-preserve-unknown-fields"] === true
  if (Array.isArray(value))
    value.forEach((item: Json, i) => pruneAt(item, schemaOfItems(schema), `${at}[${i}]`, keepsAll, unknown))
  if (!isObject(value)) return
  const isResource = schema?.["x-kubernetes-embedded-resource"] === true
  for (const name of Object.keys(value)) {
    if (isResource && metaFields.includes(name)) continue
    const known = schema && schemaOfField(schema, name)
    const path = at === "" ? name : `${at}.${name}`
    if (known) pruneAt(value[name] as Json, known, path, false, unknown)
    else if (!keepsAll) {
      // The root object's `apiVersion`, `kind` and `metadata` are never reported as unknown.
      if (at !== "" || !metaFields.includes(name)) unknown.push(path)
      delete (value as Fields)[name]
    }
  }
}

const isUnwantedNull = (value: Json | undefined, schema: Schema | undefined): boolean =>
  value === null && schema !== undefined && schema.nullable !== true

/**
 * Removes nulls from fields that are not nullable and have no default. Upstream: PruneNonNullableNullsWithoutDefaults.
 */
export function pruneNulls(value: Json, schema: Schema | undefined): void {
  if (Array.isArray(value)) value.forEach((item: Json) => pruneNulls(item, schemaOfItems(schema)))
  if (!isObject(value)) return
  for (const name of Object.keys(value)) {
    const known = schema && schemaOfField(schema, name)
    if (isUnwantedNull(value[name], known) && known?.default === undefined) delete (value as Fields)[name]
    else pruneNulls(value[name] as Json, known)
  }
}

/** Applies the defaults of a schema, top-down. Upstream: structural schemas' Default. */
export function applyDefaults(value: Json, schema: Schema | undefined): void {
  if (!schema) return
  if (Array.isArray(value)) return applyItemDefaults(value as Json[], schemaOfItems(schema))
  if (!isObject(value)) return
  const fields = value as Fields
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    if (
      property.default !== undefined &&
      property.default !== null &&
      (!Object.hasOwn(fields, name) || isUnwantedNull(fields[name], property))
    )
      fields[name] = draftOf(property.default)
  }
  for (const name of Object.keys(fields)) {
    const known = schemaOfField(schema, name)
    if (isUnwantedNull(fields[name], known) && !Object.hasOwn(schema.properties ?? {}, name))
      fields[name] = draftOf(known?.default ?? null)
    applyDefaults(fields[name] as Json, known)
  }
}

function applyItemDefaults(items: Json[], schema: Schema | undefined): void {
  for (let i = 0; i < items.length; i++) {
    if (isUnwantedNull(items[i], schema)) items[i] = draftOf(schema?.default ?? null)
    applyDefaults(items[i] as Json, schema)
  }
}
