// Conversion between CEL values and JSON, in which a duration is a number of microseconds.
import { isObject, type Json, type JsonObject } from "../base/json.ts"
import { isA, celString } from "./library/conversions.ts"
import { isRecord, itemOf, type Type } from "./types.ts"
import { isFields, isList, listOf, Unmeasured, type Fields, type Key, type Value } from "./values.ts"

/** The CEL value of JSON with a known type. Where the type is "dyn", whole numbers are ints. */
export function fromJson(json: Json, type: Type): Value {
  if (typeof json === "number") {
    if (type === "duration") return { is: "duration", value: BigInt(Math.round(json)) }
    return type !== "double" && Number.isSafeInteger(json) ? BigInt(json) : json
  }
  if (typeof json !== "object" || json === null) return json
  return isObject(json) ? new JsonFields(json, type) : listOf(json.map((item) => fromJson(item, itemOf(type))))
}

/** A CEL value as JSON. Values that JSON lacks, such as timestamps, become strings. */
export function toJson(value: Value): Json {
  if (typeof value === "bigint") return Number(value)
  if (typeof value !== "object" || value === null) return value
  if (value instanceof JsonFields) return value.json
  if (isList(value)) return value.items.map(toJson)
  if (isFields(value)) return Object.fromEntries([...value].map(([key, item]) => [String(key), toJson(item)]))
  if (value.is === "optional") return toJson(value.value ?? null)
  return isA(value, "duration") ? Number(value.value) : celString(value)
}

/** Converts fields as they are read: a condition looks at few fields of many large objects. */
class JsonFields implements Fields {
  readonly json: JsonObject
  readonly #type: Type

  constructor(json: JsonObject, type: Type) {
    this.json = json
    this.#type = type
  }

  get size(): number {
    return Object.keys(this.json).length
  }

  has(key: Key): key is string {
    return typeof key === "string" && Object.hasOwn(this.json, key)
  }

  get(key: Key): Value | undefined {
    if (!this.has(key)) return undefined
    const json = this.json[key] ?? null
    if (Number.isNaN(json)) throw new Unmeasured(`nothing was measured for ${key}`)
    const type = isRecord(this.#type) ? this.#type.fields[key] : undefined
    return fromJson(json, type ?? "dyn")
  }

  *[Symbol.iterator](): Iterator<readonly [Key, Value]> {
    for (const key of Object.keys(this.json)) yield [key, this.get(key) ?? null]
  }
}
