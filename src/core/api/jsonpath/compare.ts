import type { Json } from "../../base/json.ts"
import { byText } from "../go-json.ts"
import { JsonPathError } from "./nodes.ts"

/**
 * Evaluates a comparison in a JSONPath filter. kubectl uses the comparisons of Go's templates, which support only basic
 * types and fail if the two operands have different types.
 */
export function holds(left: Json, operator: string, right: Json): boolean {
  switch (operator) {
    case "==":
      return equal(left, right)
    case "!=":
      return !equal(left, right)
    case "<":
      return less(left, right)
    case "<=":
      return less(left, right) || equal(left, right)
    case ">":
      return !(less(left, right) || equal(left, right))
    case ">=":
      return !less(left, right)
    default:
      throw new JsonPathError(`unrecognized filter operator ${operator}`)
  }
}

function equal(left: Json, right: Json): boolean {
  comparable(left, right)
  return left === right
}

function less(left: Json, right: Json): boolean {
  const kind = comparable(left, right)
  if (kind === "bool") throw new JsonPathError("invalid type for comparison")
  return typeof left === "string" ? byText(left, right as string) < 0 : (left as number) < (right as number)
}

function comparable(left: Json, right: Json): string {
  const kinds = [kindOf(left), kindOf(right)]
  if (kinds.includes(undefined)) throw new JsonPathError("invalid type for comparison")
  if (kinds[0] !== kinds[1]) throw new JsonPathError("incompatible types for comparison")
  return kinds[0] as string
}

function kindOf(value: Json): string | undefined {
  if (typeof value === "number") return Number.isInteger(value) ? "int" : "float"
  if (typeof value === "boolean") return "bool"
  return typeof value === "string" ? "string" : undefined
}
