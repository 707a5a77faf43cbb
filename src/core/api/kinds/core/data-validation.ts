import { equalJson, type Json } from "../../../base/json.ts"
import { forbidden, type FieldError } from "../../field-error.ts"

/** The maximum data size of a ConfigMap or Secret: 1 MiB. */
export const dataBytesMax = 1_048_576

/**
 * Validates an update of an object that was already `immutable`: the flag must stay set, and none of `fields` may
 * change.
 */
export function immutableDataErrors<F extends string>(
  object: { immutable?: boolean } & { [K in F]?: unknown },
  old: { [K in F]?: unknown },
  fields: readonly F[],
): FieldError[] {
  const text = "field is immutable when `immutable` is set"
  const changed = fields.filter(
    (field) => !equalJson(object[field] as Json | undefined, old[field] as Json | undefined),
  )
  return [
    ...(object.immutable ? [] : [forbidden("immutable", text)]),
    ...changed.map((field) => forbidden(field, text)),
  ]
}
