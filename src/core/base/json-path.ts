import { isObject, type Json, type JsonObject } from "./json.ts"

/** The text at a path of an object, or "". */
export function textAt(object: Json | undefined, ...path: readonly string[]): string {
  return text(valueAt(object, path))
}

/** The number at a path of an object, or 0. */
export function numberAt(object: Json | undefined, ...path: readonly string[]): number {
  const value = valueAt(object, path)
  return typeof value === "number" ? value : 0
}

/** The objects in the list at a path, or an empty list. */
export function listAt(object: Json | undefined, ...path: readonly string[]): readonly JsonObject[] {
  const value = valueAt(object, path)
  return Array.isArray(value) ? value.filter(isObject) : []
}

/** The texts in the list at a path, or an empty list. */
export function textsAt(object: Json | undefined, ...path: readonly string[]): readonly string[] {
  const value = valueAt(object, path)
  return Array.isArray(value) ? value.map(text) : []
}

export const nameOf = (object: JsonObject | undefined): string => textAt(object, "metadata", "name")

export const conditionOf = (object: JsonObject | undefined, type: string): JsonObject | undefined =>
  listAt(object, "status", "conditions").find((each) => each["type"] === type)

export const valueAt = (object: Json | undefined, path: readonly string[]): Json | undefined =>
  path.reduce<Json | undefined>((value, key) => (isObject(value) ? value[key] : undefined), object)

/** Like `valueAt`, but the path may also have indexes of lists. */
export const fieldAt = (object: Json | undefined, path: readonly string[]): Json | undefined =>
  path.reduce<Json | undefined>(
    (value, key) => (Array.isArray(value) ? (value as readonly Json[])[Number(key)] : valueAt(value, [key])),
    object,
  )

export const text = (value: Json | undefined): string => (typeof value === "string" ? value : "")
