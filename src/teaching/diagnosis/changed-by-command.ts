import { segmentsOf } from "../../core/base/field-path.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"

/** The field managers of the commands that change an object without a manifest. */
const imperativeManager = /^kubectl-(edit|patch|set)$/

/** `fields` is a set in the format FieldsV1. An item that the path gives by its index stands for any item. */
function hasPath(fields: Json | undefined, [segment, ...rest]: readonly string[]): boolean {
  if (!isObject(fields)) return false
  if (segment === undefined) return true
  const isMeant = (key: string): boolean =>
    key === `f:${segment}` ||
    (key.startsWith("k:") && (/^\d+$/.test(segment) || key.includes(`"name":${JSON.stringify(segment)}`)))
  return Object.entries(fields).some(([key, inner]) => isMeant(key) && hasPath(inner, rest))
}

/** Whether a command such as `kubectl set env` has last written this field, or one inside it. */
export const isChangedByCommand = (object: JsonObject, path: string): boolean =>
  listAt(object, "metadata", "managedFields").some(
    (entry) => imperativeManager.test(textAt(entry, "manager")) && hasPath(entry["fieldsV1"], segmentsOf(path)),
  )
