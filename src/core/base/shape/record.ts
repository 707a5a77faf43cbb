import { isObject, type Json, type JsonObject } from "../json.ts"
import { fieldAt, quoted, type Problem, type Shape, type Shaped, type Written } from "./shape.ts"

/** A field that may be left out. */
interface Optional<T, W = unknown> {
  readonly optional: Shape<T, W>
}

type Fields = Readonly<Record<string, Shape<unknown> | Optional<unknown>>>

type Read<F extends Fields> = {
  readonly [K in keyof F as F[K] extends Optional<unknown> ? never : K]: Shaped<F[K]>
} & {
  readonly [K in keyof F as F[K] extends Optional<unknown> ? K : never]?: F[K] extends Optional<infer T> ? T : never
}

type WrittenFields<F extends Fields> = {
  readonly [K in keyof F as F[K] extends Optional<unknown> ? never : K]: Written<F[K]>
} & {
  readonly [K in keyof F as F[K] extends Optional<unknown> ? K : never]?: F[K] extends Optional<unknown, infer W>
    ? W
    : never
}

export const optional = <T, W>(shape: Shape<T, W>): Optional<T, W> => ({ optional: shape })

interface Choice {
  /** Exactly one of the fields named in `one` must be present. If `none` is set, they may also all be absent. */
  readonly one: readonly string[]
  readonly none?: true
}

/** A mapping with a fixed set of fields. The error for an unknown field lists the valid ones. */
export function record<F extends Fields>(fields: F, ...choices: readonly Choice[]): Shape<Read<F>, WrittenFields<F>> {
  const shapes = Object.entries(fields).map(
    ([name, field]) => [name, "optional" in field ? field.optional : field, !("optional" in field)] as const,
  )
  const required = shapes.flatMap(([name, , needed]) => (needed ? [name] : []))
  return {
    schema: {
      type: "object",
      properties: Object.fromEntries(shapes.map(([name, { schema }]) => [name, schema])),
      ...(required.length > 0 ? { required } : {}),
      additionalProperties: false,
      ...choiceSchema(choices),
    },
    problems: (value, path) => {
      if (!isObject(value)) return [{ path, message: `must be a mapping, not ${quoted(value)}` }]
      const unknown = Object.keys(value).filter((key) => !Object.hasOwn(fields, key))
      return [
        ...unknown.map((key) => ({
          path: fieldAt(path, key.slice(0, 60)),
          message: `unknown field; valid fields are ${shapes.map(([name]) => name).join(", ")}`,
        })),
        ...shapes.flatMap(([name, shape, needed]) => fieldProblems(value, path, name, shape, needed)),
        ...choices.flatMap((choice) => choiceProblems(value, path, choice)),
      ]
    },
    parse: (value) =>
      Object.fromEntries(
        shapes.flatMap(([name, shape]) =>
          isPresent(value as JsonObject, name) ? [[name, shape.parse((value as JsonObject)[name] as Json)]] : [],
        ),
      ) as Read<F>,
  }
}

const isPresent = (value: JsonObject, name: string): boolean => Object.hasOwn(value, name)

function fieldProblems(
  value: JsonObject,
  path: string,
  name: string,
  shape: Shape<unknown>,
  needed: boolean,
): readonly Problem[] {
  if (isPresent(value, name)) return shape.problems(value[name] as Json, fieldAt(path, name))
  return needed ? [{ path: fieldAt(path, name), message: "is missing" }] : []
}

function choiceProblems(value: JsonObject, path: string, { one, none }: Choice): readonly Problem[] {
  const present = one.filter((name) => isPresent(value, name))
  if (present.length === 1 || (present.length === 0 && none)) return []
  return [
    {
      path: present[1] === undefined ? path : fieldAt(path, present[1]),
      message:
        present.length === 0
          ? `needs one of ${one.join(", ")}`
          : `cannot be combined with "${present[0]}"; use only one of ${one.join(", ")}`,
    },
  ]
}

function choiceSchema(choices: readonly Choice[]): JsonObject {
  const all = choices.map(({ one, none }) => ({
    oneOf: [
      ...one.map((name) => ({ required: [name] })),
      ...(none ? [{ not: { anyOf: one.map((name) => ({ required: [name] })) } }] : []),
    ],
  }))
  return all.length === 0 ? {} : { allOf: all }
}
