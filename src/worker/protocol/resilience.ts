import type { Result } from "../../core/base/result.ts"
import type { Choices } from "../../teaching/resilience/assumptions/contract.ts"
import type { Report } from "../../teaching/resilience/report.ts"

export { hasRequestResult, type DisruptionResult, type Loss, type Report } from "../../teaching/resilience/report.ts"

/** Asks a worker of its own to test a manifest. */
export interface ManifestTestRequest {
  readonly type: "test-manifest"
  readonly manifest: string
  readonly seeds: number
  readonly choices: Choices
}

export type ManifestTestResponse =
  | { readonly type: "progress"; readonly done: number; readonly total: number }
  | { readonly type: "result"; readonly result: Result<Report> }
