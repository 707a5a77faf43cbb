import { duplicate, required, type FieldError } from "../../field-error.ts"

/** Checks that each status condition has a type, and that no type appears twice. */
export function conditionErrors(conditions: readonly { readonly type?: string }[]): FieldError[] {
  return conditions.flatMap(({ type }, i) => [
    ...(conditions.findIndex((other) => other.type === type) < i
      ? [duplicate(`status.conditions[${i}].type`, type)]
      : []),
    ...(type ? [] : [required(`status.conditions[${i}].type`)]),
  ])
}
