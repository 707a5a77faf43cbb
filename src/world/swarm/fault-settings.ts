import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { duration } from "../../core/base/shape/scalars.ts"
import type { Random } from "./random.ts"

const durations = ["20ms", "300ms", "2s", "10s"]

/** Random settings for a fault, drawn from its JSON Schema. Free text, such as a container's name, keeps its default. */
export function drawSettings(random: Random, schema: JsonObject): JsonObject {
  const fields = isObject(schema["properties"]) ? schema["properties"] : {}
  const required = Array.isArray(schema["required"]) ? schema["required"] : []
  return Object.fromEntries(
    Object.entries(fields).flatMap(([name, field]) => {
      const value = required.includes(name) || random.oneIn(2) ? drawValue(random, field) : undefined
      return value === undefined ? [] : [[name, value]]
    }),
  )
}

function drawValue(random: Random, schema: Json | undefined): Json | undefined {
  if (!isObject(schema)) return undefined
  const { type, minimum, maximum, pattern, items } = schema
  if (Array.isArray(schema["enum"])) return random.pick<Json>(schema["enum"])
  if (typeof minimum === "number" && typeof maximum === "number") return random.between(minimum, maximum)
  if (pattern === duration.schema["pattern"]) return random.pick(durations)
  if (type === "boolean") return random.oneIn(2)
  const item = drawValue(random, items)
  return item === undefined ? undefined : [item]
}
