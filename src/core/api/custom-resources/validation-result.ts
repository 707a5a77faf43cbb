import type { FieldError } from "../field-error.ts"

/** A validation error, with the JSON Schema validator's message. Errors with the same message are reported once. */
export interface SchemaError {
  readonly message: string
  readonly error: FieldError
}

/**
 * The result of validating a value. If none of several alternative schemas matches, the closest is reported: the one
 * with the most passed checks (`hits`), counted as in kube-openapi.
 */
export class ValidationResult {
  readonly errors: SchemaError[] = []
  readonly #messages = new Set<string>()
  hits = 0

  get isValid(): boolean {
    return this.errors.length === 0
  }

  add(error: SchemaError): void {
    if (this.#messages.has(error.message)) return
    this.#messages.add(error.message)
    this.errors.push(error)
  }

  merge(other: ValidationResult): void {
    for (const each of other.errors) this.add(each)
    this.hits += other.hits
  }
}
