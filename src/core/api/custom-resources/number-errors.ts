import { isObject, type Json } from "../../base/json.ts"
import type { Schema } from "./structural-schema.ts"
import { knownFormat } from "./value-formats.ts"

/** Whole numbers up to about this size are decoded as integers, and larger ones as floats. */
const wholeMax = 9_223_372_036_854_775_808
const isWhole = (value: number): boolean => Number.isInteger(value) && Math.abs(value) <= wholeMax

/** The JSON Schema type of a value, and the format that Go's decoder gives it. */
export function typeOf(value: Exclude<Json, null>): { readonly type: string; readonly format: string } {
  if (typeof value === "number")
    return isWhole(value) ? { type: "integer", format: "int64" } : { type: "number", format: "float64" }
  return { type: Array.isArray(value) ? "array" : isObject(value) ? "object" : typeof value, format: "" }
}

/**
 * A number's validation error, with the validator's message. `value` is the rejected value, or undefined if the error
 * is reported on the whole object.
 */
interface NumberError {
  readonly message: string
  readonly value: number | undefined
}

const limits: Readonly<Record<string, (value: number) => boolean>> = {
  int32: (value) => isWhole(value) && value === (value | 0),
  int64: isWhole,
  integer: isWhole,
  float: (value) => Math.abs(value) <= 3.4028234663852886e38,
}

/** Checks that a number, or a limit on it, fits the schema's type and format. */
function rangeError(
  value: number,
  { type, format }: Pick<Schema, "type" | "format">,
  what: string,
  at: string,
): readonly NumberError[] {
  const named = knownFormat({ type: type ?? "", format: format ?? "" })
  const ofFormat = type === "integer" || type === "number" ? named : ""
  const fits = (type === "integer" ? limits[ofFormat || type] : limits[ofFormat]) ?? ((): boolean => true)
  if (fits(value)) return []
  return [
    {
      message: `${what} value must be of type ${type} ${ofFormat ? `with format ${ofFormat}` : "(default format)"} in ${at}`,
      value: undefined,
    },
  ]
}

/** Validates a number, in the order of kube-openapi's checks. */
export function numberErrors(value: number, schema: Schema, at: string): readonly NumberError[] {
  /**
   * Compares the value with a limit such as `minimum`. If the value is an integer and the limit is valid for the
   * schema's type, the limit is truncated first.
   */
  const against = (
    limit: number | undefined,
    what: string,
    compare: (limit: number) => readonly NumberError[],
  ): readonly NumberError[] => {
    if (limit === undefined) return []
    const rangeErrors = rangeError(limit, schema, what, at)
    return [...rangeErrors, ...compare(rangeErrors.length === 0 && isWhole(value) ? Math.trunc(limit) : limit)]
  }
  const should = (isWrong: boolean, why: string): readonly NumberError[] =>
    isWrong ? [{ message: `${at} in body should be ${why}`, value }] : []
  const { exclusiveMinimum, exclusiveMaximum } = schema
  return [
    ...rangeError(value, schema, "Checked", at),
    ...against(schema.multipleOf, "MultipleOf", (factor) =>
      factor > 0
        ? should(!isMultiple(value, factor), `a multiple of ${factor}`)
        : [{ message: `factor MultipleOf declared for ${at} must be positive: ${factor}`, value: factor }],
    ),
    ...against(schema.minimum, "Minimum boundary", (limit) =>
      should(
        exclusiveMinimum ? value <= limit : value < limit,
        `greater than ${exclusiveMinimum ? "" : "or equal to "}${limit}`,
      ),
    ),
    ...against(schema.maximum, "Maximum boundary", (limit) =>
      should(
        exclusiveMaximum ? value >= limit : value > limit,
        `less than ${exclusiveMaximum ? "" : "or equal to "}${limit}`,
      ),
    ),
  ]
}

const isMultiple = (value: number, factor: number): boolean =>
  Number.isInteger(factor < 1 ? (1 / factor) * value : value / factor)
