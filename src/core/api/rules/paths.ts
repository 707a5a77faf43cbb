import type { FieldError } from "../field-error.ts"
import { invalid } from "../field-error.ts"

/** Rejects ".." as a path segment. */
export const noBacksteps = (path: string, value: string): FieldError[] =>
  value.split("/").includes("..") ? [invalid(path, value, "must not contain '..'")] : []

/** Requires a relative path without "..". */
export const descending = (path: string, value: string): FieldError[] => [
  ...(value.startsWith("/") ? [invalid(path, value, "must be a relative path")] : []),
  ...noBacksteps(path, value),
]

/**
 * Like `descending`, but also rejects a path that starts with two dots. The kubelet reserves such names for updating
 * volumes.
 */
export function notReserved(path: string, value: string): FieldError[] {
  const errors = descending(path, value)
  if (value.startsWith("..") && !value.startsWith("../") && value !== "..")
    errors.push(invalid(path, value, "must not start with '..'"))
  return errors
}

/** Validates a file's permission bits. */
export const fileMode = (path: string, mode: number | undefined): FieldError[] =>
  mode !== undefined && (mode > 0o777 || mode < 0)
    ? [invalid(path, mode, "must be a number between 0 and 0777 (octal), both inclusive")]
    : []
