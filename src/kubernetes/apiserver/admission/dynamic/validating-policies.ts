// https://kubernetes.io/docs/reference/access-authn-authz/validating-admission-policy/
import { evaluateAdmission, failureText, type Variables } from "../../../../core/api/cel/admission.ts"
import type { Status, StatusReason } from "../../../../core/api/meta.ts"
import { isFailure } from "../../../../core/api/status.ts"
import type { RequestStep } from "../../access/steps.ts"
import { recordStep, type RequestFlow } from "../../server-calls.ts"
import { refuse, type AdmissionPlugin, type Attributes } from "../plugin.ts"
import { invocationsOf, isExempt, type Invocation, type PolicySpec } from "./policies.ts"
import { conditionsHold } from "./review.ts"

interface Validation {
  readonly expression: string
  readonly message?: string
  readonly messageExpression?: string
  readonly reason?: StatusReason
}

interface Spec extends PolicySpec {
  readonly validations?: readonly Validation[]
  readonly auditAnnotations?: readonly { readonly key: string; readonly valueExpression: string }[]
}

interface Failure {
  readonly message: string
  readonly reason?: StatusReason | undefined
}

const name = "ValidatingAdmissionPolicy"

export const validatingPolicies: AdmissionPlugin = {
  name,
  handles: (attributes) => attributes.access.validatingBindings.length > 0 && !isExempt(attributes),
  *validate(attributes) {
    const { validatingPolicies: policies, validatingBindings: bindings } = attributes.access
    const invocations = yield* invocationsOf<Spec>(policies, bindings, attributes)
    if (isFailure(invocations)) return invocations
    let first: Status | undefined
    // Later policies still add their warnings after a denial.
    for (const invocation of invocations) {
      const denied = yield* enforce(invocation, attributes)
      first ??= denied
    }
    return first
  },
}

function* enforce(invocation: Invocation<Spec>, attributes: Attributes): RequestFlow<Status | undefined> {
  const { policy, spec, binding } = invocation
  const record = (
    outcome: RequestStep["outcome"],
    detail = "",
    annotations?: RequestStep["annotations"],
  ): RequestFlow<void> =>
    recordStep({
      stage: "validating-admission",
      by: `${name} ${policy}`,
      outcome,
      detail,
      ...(annotations && { annotations }),
    })
  const subject = `${name} '${policy}' with binding '${binding.metadata.name}'`
  const ignoresErrors = spec.failurePolicy === "Ignore"
  if (!invocation.variables.ok) {
    const message = invocation.variables.error
    yield* record(ignoresErrors ? "ignored" : "refused", ignoresErrors ? message : "")
    const blamed = message.startsWith("failed to configure policy") ? `${name} '${policy}'` : subject
    return ignoresErrors ? undefined : denial(attributes, blamed, { message })
  }

  const variables = invocation.variables.value()
  const holds = conditionsHold(spec.matchConditions, variables)
  if (holds === false) return undefined
  const results = holds === true ? (spec.validations ?? []).map((each) => validate(each, variables)) : [holds]
  const failures: Failure[] = []
  for (const result of results) {
    if (result && "error" in result && ignoresErrors) yield* record("ignored", result.error)
    else if (result) failures.push("error" in result ? { message: result.error } : result)
  }
  let annotationFailure: Failure | undefined
  for (const { key, valueExpression } of holds === true ? (spec.auditAnnotations ?? []) : []) {
    const result = evaluateAdmission(valueExpression, variables)
    if ("error" in result && !ignoresErrors)
      annotationFailure ??= { message: failureText(valueExpression, result.error) }
    if ("value" in result && typeof result.value === "string" && result.value !== "")
      yield* record("audited", `${key}: ${result.value}`, { [`${policy}/${key}`]: result.value })
  }

  const actions = binding.spec?.validationActions ?? []
  for (const { message } of failures) {
    if (actions.includes("Audit")) {
      const failure = JSON.stringify([{ message, policy, binding: binding.metadata.name, validationActions: actions }])
      yield* record("audited", message, { "validation.policy.admission.k8s.io/validation_failure": failure })
    }
    if (!actions.includes("Warn")) continue
    attributes.warnings.push(`Validation failed for ${subject}: ${message}`)
    yield* record("warned", message)
  }
  // An audit annotation that fails denies the request, whatever the binding's actions are.
  const first = (actions.includes("Deny") ? failures[0] : undefined) ?? annotationFailure
  if (!first && failures.length === 0) yield* record("allowed")
  if (!first) return undefined
  yield* record("refused")
  return denial(attributes, subject, first)
}

function validate(validation: Validation, variables: Variables): Failure | { readonly error: string } | undefined {
  const { expression, message, messageExpression, reason } = validation
  const result = evaluateAdmission(expression, variables)
  if ("error" in result) return { error: failureText(expression, result.error) }
  if (result.value === true) return undefined
  const computed = messageExpression ? evaluateAdmission(messageExpression, variables) : undefined
  const text = computed && "value" in computed && typeof computed.value === "string" ? computed.value.trim() : ""
  return {
    reason,
    message: (text.includes("\n") ? "" : text) || message?.trim() || `failed expression: ${expression.trim()}`,
  }
}

const codes: Readonly<Partial<Record<StatusReason, number>>> = {
  Unauthorized: 401,
  Forbidden: 403,
  RequestEntityTooLarge: 413,
}

function denial(attributes: Attributes, subject: string, { message, reason = "Invalid" }: Failure): Status {
  const text = `${subject} denied request: ${message}`
  const status = refuse(attributes, text)
  return { ...status, reason, code: codes[reason] ?? 422, details: { ...status.details, causes: [{ message: text }] } }
}
