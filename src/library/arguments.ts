// Checks what callers pass, because they may not use TypeScript. Each error names the argument.
import { formatDuration, parseDuration } from "../core/base/duration.ts"
import type { Json } from "../core/base/json.ts"
import type { Micros } from "../core/base/time.ts"
import { durationMax } from "../world/cluster/recording/limits.ts"
import { invalid } from "./errors.ts"

type Type = "string" | "number" | "boolean" | "object" | "function"

/** A value in an error message. */
export function describe(value: unknown): string {
  if (typeof value === "string") return JSON.stringify(value.slice(0, 60))
  if (typeof value === "function") return "a function"
  if (typeof value !== "object" || value === null) return String(value)
  if (value instanceof Promise) return "a promise (is an await missing?)"
  if (ArrayBuffer.isView(value)) return "bytes (decode them as text)"
  return Array.isArray(value) ? "an array" : "an object"
}

export function checkType(name: string, value: unknown, type: Type): void {
  if (typeof value !== type || (type === "object" && describe(value) !== "an object"))
    throw invalid(`${name} must be ${type === "object" ? "an" : "a"} ${type}, not ${describe(value)}`)
}

/** Options are optional, and undefined counts as absent. */
export function checkOptions<T extends object>(options: T, types: Readonly<Record<keyof T, Type | "duration">>): void {
  checkType("options", options, "object")
  for (const [name, value] of Object.entries(options)) {
    if (!Object.hasOwn(types, name))
      throw invalid(`unknown option "${name}"; the options are ${Object.keys(types).join(", ")}`)
    const type = types[name as keyof T]
    if (value === undefined) continue
    if (type === "duration") readDuration(name, value)
    else checkType(name, value, type)
  }
}

export function readDuration(name: string, value: unknown): Micros {
  const duration = typeof value === "string" ? parseDuration(value) : undefined
  if (duration === undefined || duration < 0)
    throw invalid(`${name} must be a string with a unit, such as "500ms", "60s" or "1h30m", not ${describe(value)}`)
  if (duration > durationMax) throw invalid(`${name} must be at most ${formatDuration(durationMax)}`)
  return duration
}

/** A copy without undefined fields, which the engine may freeze and the caller may go on changing. */
export function copyAsJson(name: string, value: unknown): Json {
  try {
    return JSON.parse(JSON.stringify(value)) as Json
  } catch (error) {
    throw invalid(`${name} cannot be converted to JSON: ${(error as Error).message}`)
  }
}
