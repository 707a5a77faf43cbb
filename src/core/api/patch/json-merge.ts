import { equalJson, isObject } from "../../base/json.ts"
import type { Json, JsonObject } from "../../base/json.ts"

/**
 * Applies a JSON merge patch (RFC 7386): null deletes, objects merge and everything else replaces. The inputs are not
 * modified.
 */
export function applyMerge(target: Json | undefined, patch: Json): Json {
  if (!isObject(patch)) return patch
  const result: Record<string, Json> = isObject(target) ? { ...target } : {}
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete result[key]
    else put(result, key, applyMerge(Object.hasOwn(result, key) ? result[key] : undefined, value))
  }
  return result
}

/** Combines two merge patches. Where they conflict, the second wins. Nulls are kept, because they are deletions. */
function combineMerge(first: JsonObject, second: JsonObject): JsonObject {
  const result: Record<string, Json> = { ...first }
  for (const [key, value] of Object.entries(second)) {
    const before = Object.hasOwn(result, key) ? result[key] : undefined
    put(result, key, isObject(before) && isObject(value) ? combineMerge(before, value) : value)
  }
  return result
}

/** The merge patch that turns `original` into `modified`. */
export function diffMerge(original: JsonObject, modified: JsonObject): JsonObject {
  const patch: Record<string, Json> = {}
  for (const [key, value] of Object.entries(modified)) {
    const before = Object.hasOwn(original, key) ? original[key] : undefined
    if (before === undefined) put(patch, key, value)
    else if (isObject(before) && isObject(value)) {
      const inner = diffMerge(before, value)
      if (Object.keys(inner).length) put(patch, key, inner)
    } else if (!equalJson(before, value)) put(patch, key, value)
  }
  for (const key of Object.keys(original)) if (!Object.hasOwn(modified, key)) put(patch, key, null)
  return patch
}

/**
 * The three-way patch of `kubectl apply` for kinds without merge strategies (custom resources). It applies the fields
 * of `modified` to `current`, and deletes those that were removed since `original`. Upstream: apimachinery's
 * util/jsonmergepatch.
 */
export function mergeThreeWayJson(original: JsonObject, modified: JsonObject, current: JsonObject): JsonObject {
  const changes = filterNulls(diffMerge(current, modified), false)
  const deletions = filterNulls(diffMerge(original, modified), true)
  return combineMerge(deletions, changes)
}

/** If `nulls` is true, keeps only the deletions of a merge patch. Otherwise keeps everything except them. */
export function filterNulls(patch: JsonObject, nulls: boolean): JsonObject {
  const kept: Record<string, Json> = {}
  for (const [key, value] of Object.entries(patch)) {
    if (isObject(value) && Object.keys(value).length) {
      const inner = filterNulls(value, nulls)
      if (Object.keys(inner).length) put(kept, key, inner)
    } else if ((value === null) === nulls) put(kept, key, value)
  }
  return kept
}

// Sets a field of any name. A plain assignment to `__proto__` would set the prototype instead.
function put(target: Record<string, Json>, key: string, value: Json): void {
  if (key === "__proto__")
    Object.defineProperty(target, key, { value, enumerable: true, configurable: true, writable: true })
  else target[key] = value
}
