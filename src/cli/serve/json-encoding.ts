import { itemTypeOf, withNullFields } from "../../core/api/schema/null-fields.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"

const known = new WeakMap<JsonObject, string>()

/**
 * Serializes a body or a watch event. The text of each frozen object is cached for as long as the object lives, and
 * lists and events are assembled from those cached texts.
 */
export function jsonText(value: Json): string {
  if (!isObject(value)) return written(value)
  const { items, object } = value
  if (Array.isArray(items))
    return wrapped(value, "items", `[${items.map((item: Json) => textOf(item, itemTypeOf(value))).join(",")}]`)
  return isObject(object) ? wrapped(value, "object", textOf(object)) : textOf(value)
}

/** Indented JSON, as real servers send it to curl and browsers. */
export const prettyText = (value: Json): string => escaped(JSON.stringify(withNullFields(value), null, 2))

/** Serializes an object, using the given text for one field. */
function wrapped(value: JsonObject, field: string, text: string): string {
  const parts: string[] = []
  for (const key in value) parts.push(`${JSON.stringify(key)}:${key === field ? text : written(value[key] as Json)}`)
  return `{${parts.join(",")}}`
}

function textOf(value: Json, typeId?: string): string {
  if (!isObject(value) || !Object.isFrozen(value)) return written(withNullFields(value, typeId))
  let text = known.get(value)
  if (text === undefined) known.set(value, (text = written(withNullFields(value, typeId))))
  return text
}

const written = (value: Json): string => escaped(JSON.stringify(value))

/** Escapes the characters that Go's JSON encoder escapes so that a browser cannot mistake them for markup. */
const escaped = (text: string): string =>
  /[<>&\u2028\u2029]/.test(text)
    ? text.replaceAll(
        /[<>&\u2028\u2029]/g,
        (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`,
      )
    : text
