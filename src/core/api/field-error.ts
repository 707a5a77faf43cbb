import { goJson, goQuote } from "./go-text.ts"

/** A validation error for one field, as listed in the causes of a 422. `type` is the cause's reason. */
export interface FieldError {
  readonly type: FieldErrorType
  /** Path as Kubernetes writes it: `spec.containers[0].name`, `metadata.labels[a/b]`; "" for the whole object. */
  readonly field: string
  /** The message without the field: "Invalid value: 5: must be less than 4". */
  readonly body: string
}

export type FieldErrorType =
  | "FieldValueNotFound"
  | "FieldValueRequired"
  | "FieldValueDuplicate"
  | "FieldValueInvalid"
  | "FieldValueNotSupported"
  | "FieldValueForbidden"
  | "FieldValueTooLong"
  | "FieldValueTooMany"
  | "FieldValueTooFew"
  | "FieldValueTooShort"
  | "FieldValueTypeInvalid"
  | "InternalError"

/** Formats an error with its field, such as "spec.containers[0].name: Required value". */
export const fieldErrorText = (error: FieldError): string => `${error.field || "<nil>"}: ${error.body}`

/** Several errors as one message, which lists each distinct text once. */
export function aggregateText(errors: readonly FieldError[]): string {
  const texts = [...new Set(errors.map(fieldErrorText))]
  return texts.length === 1 ? texts.join() : `[${texts.join(", ")}]`
}

// A rejected value is printed with Go's %q for strings, and as JSON otherwise.
const print = (value: unknown): string =>
  typeof value === "string" ? goQuote(value) : value === undefined ? "null" : goJson(value)
const after = (detail: string): string => (detail ? `: ${detail}` : "")

export const required = (field: string, detail = ""): FieldError => ({
  type: "FieldValueRequired",
  field,
  body: `Required value${after(detail)}`,
})

/** A placeholder for a value that the error message omits. */
export const omitted = Symbol("omitted")

export const invalid = (field: string, value: unknown, detail: string): FieldError => ({
  type: "FieldValueInvalid",
  field,
  body: `Invalid value: ${value === omitted ? detail : `${print(value)}${after(detail)}`}`,
})

/** The message lists `supported` in the given order. */
export const notSupported = (field: string, value: unknown, supported: readonly string[]): FieldError => ({
  type: "FieldValueNotSupported",
  field,
  body: `Unsupported value: ${print(value)}${after(supported.length ? `supported values: ${supported.map(goQuote).join(", ")}` : "")}`,
})

export const forbidden = (field: string, detail: string): FieldError => ({
  type: "FieldValueForbidden",
  field,
  body: `Forbidden${after(detail)}`,
})

export const duplicate = (field: string, value: unknown): FieldError => ({
  type: "FieldValueDuplicate",
  field,
  body: `Duplicate value: ${print(value)}`,
})

export const notFound = (field: string, value: unknown): FieldError => ({
  type: "FieldValueNotFound",
  field,
  body: `Not found: ${print(value)}`,
})

export const tooLong = (field: string, bytesMax: number): FieldError => ({
  type: "FieldValueTooLong",
  field,
  body: `Too long: may not be more than ${bytesMax} byte${bytesMax === 1 ? "" : "s"}`,
})

export const tooMany = (field: string, count: number, countMax: number): FieldError => ({
  type: "FieldValueTooMany",
  field,
  body: `Too many: ${count}: must have at most ${countMax} item${countMax === 1 ? "" : "s"}`,
})

/** An "Internal error" for a validation rule that the server itself could not evaluate. */
export const internalFieldError = (field: string, detail: string): FieldError => ({
  type: "InternalError",
  field,
  body: `Internal error${after(detail)}`,
})

/** One "Invalid value" for each reason that `format` (see names.ts) returns. */
export const malformed = (field: string, value: string, format: (value: string) => string[]): FieldError[] =>
  format(value).map((why) => invalid(field, value, why))

/** "Required value" for an empty value, and otherwise the errors from `format`. */
export const requiredFormat = (
  field: string,
  value: string | undefined,
  format: (value: string) => string[],
  detail = "",
): FieldError[] => (value ? malformed(field, value, format) : [required(field, detail)])

/** "Unsupported value" unless `value` is one of `supported`. */
export const oneOf = (field: string, value: unknown, supported: readonly string[]): FieldError[] =>
  supported.includes(value as string) ? [] : [notSupported(field, value, supported)]

export const notNegative = (field: string, value: number | undefined): FieldError[] =>
  (value ?? 0) < 0 ? [invalid(field, value, "must be greater than or equal to 0")] : []

export const positive = (field: string, value: number): FieldError[] =>
  value > 0 ? [] : [invalid(field, value, "must be greater than zero")]
