import { isObject, type Json, type JsonObject } from "../json.ts"

/**
 * The schema for part of a file. One definition parses the input, reports errors by field path, and provides the JSON
 * Schema for editors.
 */
export interface Shape<T> {
  /** JSON Schema draft 7, which editors support. */
  readonly schema: JsonObject
  problems(value: Json, path: string): readonly Problem[]
  /** Converts a value for which `problems` has reported nothing. */
  parse(value: Json): T
}

export interface Problem {
  /** For example "spec.timeline[2].at", or "" for the root. */
  readonly path: string
  readonly message: string
}

export type Shaped<S> = S extends Shape<infer T> ? T : never

/** Formats a value for an error message, truncated because input can be large. */
export const quoted = (value: Json): string => {
  const text = JSON.stringify(value)
  return text.length > 60 ? `${text.slice(0, 57)}…` : text
}

export const fieldAt = (path: string, field: string): string => (path === "" ? field : `${path}.${field}`)

/** A shape for scalar values, with one check and one error message. */
export function scalar<T>(schema: JsonObject, read: (value: Json) => T | undefined, expected: string): Shape<T> {
  return {
    schema,
    problems: (value, path) =>
      read(value) === undefined ? [{ path, message: `must be ${expected}, not ${quoted(value)}` }] : [],
    parse: (value) => read(value) as T,
  }
}

/** Transforms the value that a shape parses. */
export const mapShape = <T, U>(shape: Shape<T>, make: (value: T) => U): Shape<U> => ({
  schema: shape.schema,
  problems: (value, path) => shape.problems(value, path),
  parse: (value) => make(shape.parse(value)),
})

/** Adds a description to the JSON Schema. */
export const described = <T>(description: string, shape: Shape<T>): Shape<T> => ({
  ...shape,
  schema: { ...shape.schema, description },
})

export function list<T>(
  item: Shape<T>,
  { min = 0, max }: { readonly min?: number; readonly max: number },
): Shape<readonly T[]> {
  return {
    schema: { type: "array", items: item.schema, ...(min > 0 ? { minItems: min } : {}), maxItems: max },
    problems: (value, path) => {
      if (!Array.isArray(value)) return [{ path, message: `must be a list, not ${quoted(value)}` }]
      if (value.length < min || value.length > max)
        return [
          {
            path,
            message:
              value.length > max
                ? `must have a length of at most ${max}, not ${value.length}`
                : `must have a length of at least ${min}`,
          },
        ]
      return value.flatMap((each, i) => item.problems(each as Json, `${path}[${i}]`))
    },
    parse: (value) => (value as readonly Json[]).map((each) => item.parse(each)),
  }
}

/** A mapping with user-chosen keys. */
export function dictionary<T>(
  item: Shape<T>,
  { name, max }: { readonly name: RegExp; readonly max: number },
): Shape<Readonly<Record<string, T>>> {
  return {
    schema: {
      type: "object",
      additionalProperties: item.schema,
      propertyNames: { pattern: name.source },
      maxProperties: max,
    },
    problems: (value, path) => {
      if (!isObject(value)) return [{ path, message: `must be a mapping, not ${quoted(value)}` }]
      const keys = Object.keys(value)
      if (keys.length > max) return [{ path, message: `must have at most ${max} entries, not ${keys.length}` }]
      return keys.flatMap((key) =>
        name.test(key)
          ? item.problems(value[key] as Json, fieldAt(path, key))
          : [{ path, message: `${quoted(key)} is not a valid key` }],
      )
    },
    parse: (value) =>
      Object.fromEntries(Object.entries(value as JsonObject).map(([key, each]) => [key, item.parse(each)])),
  }
}

/**
 * Uses `first` if the value has the JSON type that its schema declares (such as string, array or object), and `second`
 * otherwise.
 */
export function either<T, U>(first: Shape<T>, second: Shape<U>): Shape<T | U> {
  const choose = (value: Json): Shape<T | U> => (typeOf(value) === first.schema["type"] ? first : second)
  return {
    schema: { anyOf: [first.schema, second.schema] },
    problems: (value, path) => choose(value).problems(value, path),
    parse: (value) => choose(value).parse(value),
  }
}

const typeOf = (value: Json): string => (Array.isArray(value) ? "array" : value === null ? "null" : typeof value)
