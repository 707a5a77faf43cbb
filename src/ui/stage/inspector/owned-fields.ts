import { listAt, textAt } from "../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { elementText } from "../../../core/base/managed-fields.ts"

/** One entry of `metadata.managedFields`, for people to read. */
export interface OwnedFields {
  readonly id: string
  readonly manager: string
  readonly operation: string
  readonly subresource: string
  readonly paths: readonly string[]
}

export function ownedFields(object: JsonObject): OwnedFields[] {
  return listAt(object, "metadata", "managedFields").map((entry) => {
    const writer = {
      manager: textAt(entry, "manager"),
      operation: textAt(entry, "operation"),
      subresource: textAt(entry, "subresource"),
    }
    const id = [...Object.values(writer), textAt(entry, "apiVersion")].join(" ")
    return { ...writer, id, paths: leavesOf(entry["fieldsV1"], "") }
  })
}

/** A map or list item is listed only if the manager owns nothing inside it. */
function leavesOf(fields: Json | undefined, path: string): string[] {
  const children = Object.entries(isObject(fields) ? fields : {}).filter(([key]) => key !== ".")
  if (children.length === 0) return path === "" ? [] : [path]
  return children.flatMap(([key, child]) => leavesOf(child, path + elementText(key)))
}
