import type { FieldError } from "../field-error.ts"

/** A validation error, with the JSON Schema validator's message. Errors with the same message are reported once. */
export interface Complaint {
  readonly words: string
  readonly error: FieldError
}

/**
 * The result of validating a value. If none of several alternative schemas matches, the closest is reported: the one
 * with the most passed checks (`hits`), counted as in kube-openapi.
 */
export class Findings {
  readonly complaints: Complaint[] = []
  readonly #said = new Set<string>()
  hits = 0

  get isFine(): boolean {
    return this.complaints.length === 0
  }

  complain(complaint: Complaint): void {
    if (this.#said.has(complaint.words)) return
    this.#said.add(complaint.words)
    this.complaints.push(complaint)
  }

  merge(other: Findings): void {
    for (const each of other.complaints) this.complain(each)
    this.hits += other.hits
  }
}
