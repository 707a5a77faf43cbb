import { defineCause } from "../cause.ts"
import type { Rule } from "../rule.ts"

const notSimulated = defineCause("not/nobody-acts", {
  text: "{{kind}} is not simulated: {{name}} is stored, but has no effect.",
})

/**
 * A kind that is served and stored, but that no simulated component acts on. Custom kinds are exempt, since they may
 * have their own controller.
 */
export const unsimulatedKind: Rule = {
  kinds: "all",
  reasons: ({ kind, key, name }) =>
    kind.simulated || kind.defined ? [] : [notSimulated({ name, kind: kind.kind }, key)],
}
