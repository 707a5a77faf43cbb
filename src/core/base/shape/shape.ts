import { isObject, type Json, type JsonObject } from "../json.ts"

/**
 * The schema for part of a file. One definition parses the input, reports errors by field path, and provides the JSON
 * Schema for editors. `T` is the type of a parsed value, and `W` that of a valid value as it is written.
 */
export interface Shape<T, W = unknown> {
  /** JSON Schema draft 7, which editors support. */
  readonly schema: JsonObject
  problems(value: Json, path: string): readonly Problem[]
  /** Converts a value for which `problems` has reported nothing. */
  parse(value: Json): T
  /** Never set. It only carries the type. */
  readonly written?: W
}

export interface Problem {
  /** For example "spec.timeline[2].at", or "" for the root. */
  readonly path: string
  readonly message: string
}

export type Shaped<S> = S extends Shape<infer T> ? T : never

/** The type of the JSON that a shape accepts. */
export type Written<S> = S extends Shape<unknown, infer W> ? W : never

/** Formats a value for an error message, truncated because input can be large. */
export const quoted = (value: Json): string => {
  const text = JSON.stringify(value)
  return text.length > 60 ? `${text.slice(0, 57)}…` : text
}

export const fieldAt = (path: string, field: string): string => (path === "" ? field : `${path}.${field}`)

/** A shape for scalar values, with one check and one error message. */
export function scalar<T, W = unknown>(
  schema: JsonObject,
  read: (value: Json) => T | undefined,
  expected: string,
): Shape<T, W> {
  return {
    schema,
    problems: (value, path) =>
      read(value) === undefined ? [{ path, message: `must be ${expected}, not ${quoted(value)}` }] : [],
    parse: (value) => read(value) as T,
  }
}

/** Transforms the value that a shape parses. */
export const mapShape = <T, U, W>(shape: Shape<T, W>, make: (value: T) => U): Shape<U, W> => ({
  schema: shape.schema,
  problems: (value, path) => shape.problems(value, path),
  parse: (value) => make(shape.parse(value)),
})

/** Adds a description to the JSON Schema. */
export const described = <T, W>(description: string, shape: Shape<T, W>): Shape<T, W> => ({
  ...shape,
  schema: { ...shape.schema, description },
})

export function list<T, W>(
  item: Shape<T, W>,
  { min = 0, max }: { readonly min?: number; readonly max: number },
): Shape<readonly T[], readonly W[]> {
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
export function dictionary<T, W>(
  item: Shape<T, W>,
  { name, max }: { readonly name: RegExp; readonly max: number },
): Shape<Readonly<Record<string, T>>, Readonly<Record<string, W>>> {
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
export function either<T, U, V, W>(first: Shape<T, V>, second: Shape<U, W>): Shape<T | U, V | W> {
  const choose = (value: Json): Shape<T | U> => (typeOf(value) === first.schema["type"] ? first : second)
  return {
    schema: { anyOf: [first.schema, second.schema] },
    problems: (value, path) => choose(value).problems(value, path),
    parse: (value) => choose(value).parse(value),
  }
}

const typeOf = (value: Json): string => (Array.isArray(value) ? "array" : value === null ? "null" : typeof value)
