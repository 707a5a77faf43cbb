import { malformed, requiredFormat, type FieldError } from "../../field-error.ts"
import { isPathSegment, isSubdomain } from "../../names.ts"

/** Validates a reference to an object by API group, kind and name. */
export function objectErrors(
  { apiGroup, kind, name }: { readonly apiGroup?: string; readonly kind?: string; readonly name?: string },
  at: string,
): FieldError[] {
  return [
    ...(apiGroup === undefined ? [] : malformed(`${at}.apiGroup`, apiGroup, isSubdomain)),
    ...requiredFormat(`${at}.kind`, kind, isPathSegment),
    ...requiredFormat(`${at}.name`, name, isPathSegment),
  ]
}
