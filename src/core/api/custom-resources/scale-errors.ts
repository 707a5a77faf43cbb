import { isObject, type Json } from "../../base/json.ts"
import { goText, goType } from "../go-values.ts"
import { invalid, type FieldError } from "../field-error.ts"
import type { Version } from "./definition.ts"

type Scale = NonNullable<NonNullable<Version["subresources"]>["scale"]>

const replicasMax = 2 ** 31 - 1

/**
 * Validates the fields that the scale subresource points to. With `onlyStatus`, which is for status updates, the
 * desired replica count is not checked.
 */
export function scaleErrors(object: Json, scale: Scale | undefined, onlyStatus: boolean): FieldError[] {
  if (!scale) return []
  return [
    ...(onlyStatus ? [] : countErrors(object, scale.specReplicasPath)),
    ...countErrors(object, scale.statusReplicasPath),
    ...(scale.labelSelectorPath ? selectorErrors(object, scale.labelSelectorPath) : []),
  ]
}

function countErrors(object: Json, path: string): FieldError[] {
  const found = valueAtPath(object, path, "int64")
  if (typeof found === "string") return [invalid(path, 0, found)]
  const count = found.value as number | undefined
  if (count === undefined) return []
  if (count < 0) return [invalid(path, count, "should be a non-negative integer")]
  return count > replicasMax ? [invalid(path, count, `should be less than or equal to ${replicasMax}`)] : []
}

/** The value at a path, or an error message if a value has the wrong type. */
function valueAtPath(
  object: Json,
  path: string,
  expected: "int64" | "string",
): { readonly value: Json | undefined } | string {
  const other = (value: Json, type: string): string =>
    `${path} accessor error: ${goText(value)} is of the type ${goType(value)}, expected ${type}`
  let value: Json | undefined = object
  for (const name of path.split(".").slice(1)) {
    if (value === undefined) return { value }
    if (!isObject(value)) return other(value, "map[string]interface{}")
    value = value[name]
  }
  return value === undefined || goType(value) === expected ? { value } : other(value, expected)
}

function selectorErrors(object: Json, path: string): FieldError[] {
  const found = valueAtPath(object, path, "string")
  return typeof found === "string" ? [invalid(path, "", found)] : []
}
