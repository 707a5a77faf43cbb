import { parseDuration } from "../duration.ts"
import type { Micros } from "../time.ts"
import { scalar, type Shape } from "./shape.ts"

/** A string of at most `max` characters. `like` describes the expected form in error messages. */
export function text({
  max,
  pattern,
  like,
}: {
  readonly max: number
  readonly pattern?: RegExp
  readonly like?: string
}): Shape<string, string> {
  const schema = { type: "string", maxLength: max, ...(pattern ? { pattern: pattern.source } : {}) }
  return scalar(
    schema,
    (value) =>
      typeof value === "string" && value.length <= max && (!pattern || pattern.test(value)) ? value : undefined,
    like ?? `a string of at most ${max} characters`,
  )
}

export const oneOf = <T extends string>(...words: readonly T[]): Shape<T, T> =>
  scalar({ type: "string", enum: words }, (value) => words.find((word) => word === value), `one of ${words.join(", ")}`)

export const integerShape = (min: number, max: number): Shape<number, number> =>
  scalar(
    { type: "integer", minimum: min, maximum: max },
    (value) =>
      typeof value === "number" && Number.isSafeInteger(value) && value >= min && value <= max ? value : undefined,
    `a whole number from ${min} to ${max}`,
  )

export const booleanShape: Shape<boolean, boolean> = scalar(
  { type: "boolean" },
  (value) => (typeof value === "boolean" ? value : undefined),
  "true or false",
)

/** A duration of at most one day, such as "90s", "2m" or "1h30m". */
export const duration: Shape<Micros, string> = scalar(
  {
    type: "string",
    pattern: String.raw`^((\d+\.?\d*|\.\d+)(us|ms|s|m|h))+$`,
    description: "A duration such as 90s or 2m.",
  },
  (value) => {
    const micros = typeof value === "string" && value.length <= 40 ? parseDuration(value) : undefined
    return micros !== undefined && micros >= 0 && micros <= 86_400_000_000 ? micros : undefined
  },
  "a duration such as 90s or 2m",
)
