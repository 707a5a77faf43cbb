/** The stages that a request passes in the API server, in order. Reads skip admission and validation. */
export const requestStages = [
  "authentication",
  "authorization",
  "mutating-admission",
  "validation",
  "validating-admission",
  "storage",
] as const

export type RequestStage = (typeof requestStages)[number]

/** A decision that one stage made about a request. */
export interface RequestStep {
  readonly stage: RequestStage
  /** The authorizer, admission plugin, policy or webhook. */
  readonly by: string
  /** `audited`: a violation that is only recorded. `ignored`: a failure under `failurePolicy: Ignore`. */
  readonly outcome: "allowed" | "changed" | "warned" | "audited" | "ignored" | "refused"
  readonly detail: string
  /** What the decision adds to the request's events in the audit log. */
  readonly annotations?: Readonly<Record<string, string>>
}

/** A value in etcd that the server has no key for. */
export const undecryptable = (detail: string): RequestStep => ({
  stage: "storage",
  by: "Encryption",
  outcome: "refused",
  detail,
})

export const noSteps: readonly RequestStep[] = Object.freeze([])

/** The stage at which a request that ended with an error code stopped. */
export function refusingStage(steps: readonly RequestStep[], code: number): RequestStage {
  const refusal = steps.findLast(({ outcome }) => outcome === "refused")
  if (refusal) return refusal.stage
  if (code === 401) return "authentication"
  return code === 400 || code === 422 ? "validation" : "storage"
}
