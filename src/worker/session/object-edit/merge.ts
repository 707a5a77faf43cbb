import { equalJson, isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import { textAt } from "../../../core/base/json-path.ts"

type Field = Json | undefined

/** Makes the user's changes to `live`. Fields that the editor hid, or that only others have changed, stay as they are. */
export const withChanges = (live: JsonObject, earlier: readonly JsonObject[], edited: JsonObject): JsonObject =>
  earlier.reduce((result, before) => mergeFields(before, edited, result), live)

function merge(before: Field, edited: Field, live: Field): Field {
  if (equalJson(before, edited)) return live
  if (isObject(edited) && isObject(live)) {
    if (isObject(before)) return mergeFields(before, edited, live)
    // Hidden defaults belong to their type: a Recreate strategy must not inherit `rollingUpdate`.
    return "type" in edited && edited["type"] !== live["type"] ? edited : mergeFields({}, edited, live)
  }
  const [oldItems, editedItems, liveItems] = [before, edited, live].map(itemsByName)
  if (oldItems && editedItems && liveItems) return Object.values(mergeFields(oldItems, editedItems, liveItems))
  return edited ?? undefined
}

const mergeFields = (before: JsonObject, edited: JsonObject, live: JsonObject): JsonObject =>
  Object.fromEntries(
    Object.keys({ ...edited, ...live }).flatMap((key) => {
      const value = merge(before[key], edited[key], live[key])
      return value === undefined ? [] : [[key, value] as const]
    }),
  )

/** Undefined unless the value is a list whose items all have different names. */
function itemsByName(value: Field): JsonObject | undefined {
  if (!Array.isArray(value)) return undefined
  const items = new Map((value as readonly Json[]).map((item) => [textAt(item, "name"), item]))
  return items.size === value.length && !items.has("") ? Object.fromEntries(items) : undefined
}
