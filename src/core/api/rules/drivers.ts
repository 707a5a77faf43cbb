import type { FieldError } from "../field-error.ts"
import { invalid, required, tooLong } from "../field-error.ts"
import { isSubdomain } from "../names.ts"

/** Validates a CSI driver name: a case-insensitive domain of at most 63 characters. */
export function driverName(name: string, path: string): FieldError[] {
  if (!name) return [required(path)]
  const errors = name.length > 63 ? [tooLong(path, 63)] : []
  return [...errors, ...isSubdomain(name.toLowerCase()).map((why) => invalid(path, name, why))]
}
