import { isObject, type Json } from "./json.ts"

/** An object, or the items of a list, as kubectl prints them by default. */
export function withoutManagedFields(object: Json): Json {
  if (!isObject(object)) return object
  if (Array.isArray(object["items"]) && typeof object["kind"] === "string" && object["kind"].endsWith("List"))
    return { ...object, items: object["items"].map(withoutManagedFields) }
  if (!isObject(object["metadata"])) return object
  const { managedFields: _hidden, ...metadata } = object["metadata"]
  return { ...object, metadata }
}

/** A key of a FieldsV1 set as a path element: `.image`, `[name="web"]` or `[="value"]`. */
export function elementText(key: string): string {
  const rest = key.slice(2)
  if (key.startsWith("f:")) return `.${rest}`
  if (key.startsWith("v:")) return `[=${rest}]`
  if (key.startsWith("i:")) return `[${rest}]`
  const keys = Object.entries(JSON.parse(rest) as Record<string, Json>)
  return `[${keys.map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(",")}]`
}
