import { reason, type Diagnosis } from "../rule.ts"

/**
 * A kind that is served and stored, but that no simulated component acts on. Custom kinds are exempt, since they may
 * have their own controller.
 */
export const unsimulatedKind: Diagnosis = {
  kinds: "all",
  reasons: ({ kind, key, name }) =>
    kind.simulated || kind.defined ? [] : [reason("not/nobody-acts", { name, kind: kind.kind }, key)],
}
