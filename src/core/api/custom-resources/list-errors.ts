import { isObject, type Json, type JsonObject } from "../../base/json.ts"
import { duplicate, invalid, type FieldError } from "../field-error.ts"
import type { Schema } from "./structural-schema.ts"
import { schemaOfField, schemaOfItems } from "./shape.ts"

/** Finds duplicates in lists of type "set" or "map". Upstream: listtype's ValidateListSetsAndMaps. */
export function listErrors(value: Json, schema: Schema | undefined, at = ""): FieldError[] {
  if (!schema) return []
  if (Array.isArray(value)) {
    const items = value as readonly Json[]
    return [
      ...ownErrors(items, schema, at),
      ...items.flatMap((item, i) => listErrors(item, schemaOfItems(schema), `${at}[${i}]`)),
    ]
  }
  if (!isObject(value)) return []
  return Object.entries(value).flatMap(([name, field]) =>
    listErrors(field, schemaOfField(schema, name), pathTo(schema, at, name)),
  )
}

/** The path of a child: "spec.labels[app]" for a map key, and "spec.size" for a declared property. */
export function pathTo({ properties = {} }: Schema, at: string, name: string): string {
  if (!Object.hasOwn(properties, name)) return `${at}[${name}]`
  return at === "" ? name : `${at}.${name}`
}

function ownErrors(
  items: readonly Json[],
  { "x-kubernetes-list-type": listType, "x-kubernetes-list-map-keys": keys = [] }: Schema,
  at: string,
): FieldError[] {
  if (listType === "set") return duplicateIndexes(items).map((i) => duplicate(`${at}[${i}]`, items[i]))
  if (listType !== "map") return []
  const other = items.findIndex((item) => item !== null && !isObject(item))
  if (other >= 0) return [invalid(`${at}[${other}]`, items[other], "must be an object for an array of list-type map")]
  const names = items.map((item): JsonObject =>
    Object.fromEntries(
      keys.flatMap((key) => (isObject(item) && Object.hasOwn(item, key) ? [[key, item[key] as Json]] : [])),
    ),
  )
  return duplicateIndexes(names).map((i) => duplicate(`${at}[${i}]`, names[i]))
}

/** The index of the second occurrence of each repeated value. */
function duplicateIndexes(items: readonly Json[]): readonly number[] {
  const places = new Map<string, number>()
  return items.flatMap((item, i) => {
    const text = canonical(item)
    const count = (places.get(text) ?? 0) + 1
    places.set(text, count)
    return count === 2 ? [i] : []
  })
}

/** JSON with sorted keys, so that equal values have the same text. */
const canonical = (value: Json): string =>
  JSON.stringify(value, (_, inner: Json) =>
    isObject(inner) ? Object.fromEntries(Object.entries(inner).toSorted(([a], [b]) => (a < b ? -1 : 1))) : inner,
  )
