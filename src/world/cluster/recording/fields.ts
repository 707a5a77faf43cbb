import { isObject, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { Shape } from "../../../core/base/shape/shape.ts"

/** A validation error in a recording. The message begins with the field's path. */
export class RecordingError extends Error {}

/** Reads the fields of one mapping in untrusted input. Throws an error that names the invalid field. */
export class FieldReader {
  readonly #path: string
  readonly #value: JsonObject

  /** `known` lists all allowed fields. */
  constructor(path: string, value: unknown, known: readonly string[]) {
    if (!isObject(value)) throw new RecordingError(`${path}: must be a mapping`)
    this.#path = path
    this.#value = value
    const unknown = Object.keys(value).find((key) => !known.includes(key))
    if (unknown !== undefined) throw new RecordingError(`${this.pathOf(unknown.slice(0, 60))}: unknown field`)
  }

  /** A field's path, for error messages. */
  pathOf(field: string): string {
    return this.#path === "" ? field : `${this.#path}.${field}`
  }

  get(field: string): Json | undefined {
    return Object.hasOwn(this.#value, field) ? this.#value[field] : undefined
  }

  integer(field: string, min: number, max: number = Number.MAX_SAFE_INTEGER): number {
    const value = this.get(field)
    if (typeof value !== "number" || !Number.isSafeInteger(value) || value < min || value > max)
      throw new RecordingError(`${this.pathOf(field)}: must be a whole number from ${min} to ${max}`)
    return value
  }

  text(field: string, charactersMax: number): string {
    const value = this.get(field)
    if (typeof value !== "string" || value.length > charactersMax)
      throw new RecordingError(`${this.pathOf(field)}: must be a string of at most ${charactersMax} characters`)
    return value
  }

  oneOf<T extends string>(field: string, allowed: readonly T[]): T {
    const value = this.get(field)
    const word = allowed.find((each) => each === value)
    if (word === undefined) throw new RecordingError(`${this.pathOf(field)}: must be one of ${allowed.join(", ")}`)
    return word
  }

  /** Undefined if the field is absent. */
  optional<T>(field: string, shape: Shape<T>): T | undefined {
    const value = this.get(field)
    if (value === undefined) return undefined
    const [problem] = shape.problems(value, this.pathOf(field))
    if (problem) throw new RecordingError(`${problem.path}: ${problem.message}`)
    return shape.parse(value)
  }

  list(field: string, max: number): readonly Json[] {
    const value = this.get(field)
    if (!Array.isArray(value) || value.length > max)
      throw new RecordingError(`${this.pathOf(field)}: must be a list of at most ${max}`)
    return value
  }
}
