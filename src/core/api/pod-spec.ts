import { textAt, valueAt } from "../base/json-path.ts"
import { isObject, type JsonObject } from "../base/json.ts"
import { builtinRegistry } from "./kinds/index.ts"

/** The spec of a Pod, or of the Pod template of a built-in workload. The object need not be valid. */
export function podSpecOf(object: JsonObject): JsonObject | undefined {
  const path = builtinRegistry.byKind(textAt(object, "apiVersion"), textAt(object, "kind"))?.podSpec
  const spec = path ? valueAt(object, path.split(".")) : undefined
  return isObject(spec) ? spec : undefined
}
