// https://kubernetes.io/docs/reference/access-authn-authz/mutating-admission-policy/
import { applyConfigurationExpression, applyPatchExpression } from "../../../../core/api/cel/mutation.ts"
import type { Status } from "../../../../core/api/meta.ts"
import { isFailure } from "../../../../core/api/status.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import type { Result } from "../../../../core/base/result.ts"
import { recordStep } from "../../server-calls.ts"
import { mergeTypeOf } from "../../field-manager/scope.ts"
import { refuse, type AdmissionPlugin, type Attributes } from "../plugin.ts"
import { isDue, noteInvoked, replaceObject } from "./mutate.ts"
import { invocationsOf, isExempt, type Invocation, type PolicySpec } from "./policies.ts"
import { conditionsHold, convert } from "./review.ts"

interface Spec extends PolicySpec {
  readonly reinvocationPolicy?: string
  readonly mutations?: readonly {
    readonly jsonPatch?: { readonly expression: string }
    readonly applyConfiguration?: { readonly expression: string }
  }[]
}

const name = "MutatingAdmissionPolicy"

export const mutatingPolicies: AdmissionPlugin = {
  name,
  handles: (attributes) =>
    attributes.access.mutatingBindings.length > 0 && attributes.operation !== "DELETE" && !isExempt(attributes),
  changed: () => false,
  *mutate(attributes) {
    const { mutatingPolicies: policies, mutatingBindings: bindings } = attributes.access
    const invocations = yield* invocationsOf<Spec>(policies, bindings, attributes)
    if (isFailure(invocations)) return invocations
    for (const invocation of invocations) {
      const { id, policy, spec } = invocation
      const changed = isDue(attributes, id) ? mutate(invocation, attributes) : undefined
      if (!changed) continue
      const step = { stage: "mutating-admission", by: `${name} ${policy}` } as const
      if (changed.ok) yield* recordStep({ ...step, outcome: changed.value ? "changed" : "allowed", detail: "" })
      else if (spec.failurePolicy === "Ignore")
        yield* recordStep({ ...step, outcome: "ignored", detail: changed.error })
      else {
        yield* recordStep({ ...step, outcome: "refused", detail: "" })
        return denial(invocation, attributes, changed.error)
      }
      noteInvoked(attributes, id, spec.reinvocationPolicy)
    }
    return undefined
  },
}

/** Whether the policy changed the object; undefined if its match conditions exclude it. */
function mutate({ spec, matched, variables }: Invocation<Spec>, attributes: Attributes): Result<boolean> | undefined {
  if (!variables.ok) return variables
  const holds = conditionsHold(spec.matchConditions, variables.value())
  if (holds !== true) return holds ? { ok: false, error: holds.error } : undefined
  let isChanged = false
  for (const { jsonPatch, applyConfiguration } of spec.mutations ?? []) {
    const object: JsonObject = convert(attributes.object, attributes.resource, matched)
    const patched = jsonPatch
      ? applyPatchExpression(jsonPatch.expression, variables.value(), object)
      : applyConfigurationExpression(
          applyConfiguration?.expression ?? "",
          variables.value(),
          object,
          mergeTypeOf(matched.kind),
        )
    const changed = patched.ok ? replaceObject(attributes, matched, patched.value) : patched
    if (!changed.ok) return changed
    isChanged ||= changed.value
  }
  return { ok: true, value: isChanged }
}

function denial({ policy, binding }: Invocation<Spec>, attributes: Attributes, error: string): Status {
  const message = `policy '${policy}' with binding '${binding.metadata.name}' denied request: ${error}`
  const status = refuse(attributes, message)
  return { ...status, message, reason: "Invalid", details: { ...status.details, causes: [{ message }] } }
}
