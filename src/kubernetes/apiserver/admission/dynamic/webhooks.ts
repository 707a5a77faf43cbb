// The MutatingAdmissionWebhook and ValidatingAdmissionWebhook plugins. A real API server calls validating webhooks in
// parallel; here they are called in turn. https://kubernetes.io/docs/reference/access-authn-authz/extensible-admission-controllers/
import { goQuote } from "../../../../core/api/go-text.ts"
import type { WebhookClientConfig } from "../../../../core/api/kind.ts"
import type { ApiObject, Status } from "../../../../core/api/meta.ts"
import { applyJsonPatch } from "../../../../core/api/patch/json-patch.ts"
import { PatchError } from "../../../../core/api/patch/patch-schema.ts"
import { failure, internal, isFailure } from "../../../../core/api/status.ts"
import { fromBase64 } from "../../../../core/base/base64.ts"
import { numberAt, textAt } from "../../../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../../../core/base/json.ts"
import type { Result } from "../../../../core/base/result.ts"
import type { RequestStep } from "../../access/steps.ts"
import { recordStep, type RequestFlow } from "../../server-calls.ts"
import type { Resource } from "../../resources.ts"
import { refuse, type AdmissionPlugin, type Attributes } from "../plugin.ts"
import { matchRules, matchSelectors, type Criteria, type Rule } from "./match.ts"
import { isDue, noteInvoked, replaceObject } from "./mutate.ts"
import { admissionRequest, conditionsHold, namespaceOf, variablesOf } from "./review.ts"
import { callWebhook } from "./webhook-client.ts"

interface Webhook extends Criteria {
  readonly name: string
  readonly clientConfig: WebhookClientConfig
  readonly rules?: readonly Rule[]
  readonly matchConditions?: readonly { readonly expression: string }[]
  readonly failurePolicy?: string
  readonly timeoutSeconds?: number
  readonly reinvocationPolicy?: string
}

interface Configuration extends ApiObject {
  readonly webhooks?: readonly Webhook[]
}

type Stage = "mutating-admission" | "validating-admission"

const defaultTimeoutSeconds = 10

/** No webhook sees the admission configuration itself, so a broken one can always be removed. */
const isExempt = ({ resource }: Attributes): boolean => resource.kind.group === "admissionregistration.k8s.io"

export const mutatingWebhooks: AdmissionPlugin = {
  name: "MutatingAdmissionWebhook",
  handles: (attributes) => attributes.access.mutatingWebhooks.length > 0 && !isExempt(attributes),
  changed: () => false,
  mutate: (attributes) => callAll(attributes.access.mutatingWebhooks, "mutating-admission", attributes),
}

export const validatingWebhooks: AdmissionPlugin = {
  name: "ValidatingAdmissionWebhook",
  handles: (attributes) => attributes.access.validatingWebhooks.length > 0 && !isExempt(attributes),
  validate: (attributes) => callAll(attributes.access.validatingWebhooks, "validating-admission", attributes),
}

function* callAll(
  configurations: readonly Configuration[],
  stage: Stage,
  attributes: Attributes,
): RequestFlow<Status | undefined> {
  for (const { kind, metadata, webhooks = [] } of configurations)
    for (const webhook of webhooks) {
      const id = `${webhook.name} in ${kind} ${metadata.name}`
      const matched = matchRules({ ...webhook, resourceRules: webhook.rules ?? [] }, attributes)
      if (!matched || (stage === "mutating-admission" && !isDue(attributes, id))) continue
      const namespace = yield* namespaceOf(attributes)
      if (isFailure(namespace)) return namespace
      if (!matchSelectors(webhook, attributes, namespace.labels)) continue
      const holds = conditionsHold(webhook.matchConditions, variablesOf(attributes, matched, namespace))
      if (holds === false) continue
      const { refusal, ...step } =
        holds === true
          ? yield* invoke(webhook, stage, matched, attributes)
          : onFailure(webhook, refuse(attributes, holds.error))
      yield* recordStep({ stage, by: id, ...step })
      if (refusal) return refusal
      noteInvoked(attributes, id, webhook.reinvocationPolicy)
    }
  return undefined
}

type Verdict = Pick<RequestStep, "outcome" | "detail"> & { readonly refusal?: Status }

const refused = (refusal: Status): Verdict => ({ outcome: "refused", detail: "", refusal })

const onFailure = ({ failurePolicy }: Webhook, status: Status): Verdict =>
  failurePolicy === "Ignore" ? { outcome: "ignored", detail: status.message ?? "" } : refused(status)

function* invoke(webhook: Webhook, stage: Stage, matched: Resource, attributes: Attributes): RequestFlow<Verdict> {
  const { name, clientConfig, timeoutSeconds = defaultTimeoutSeconds } = webhook
  const callFailed = (why: string): Verdict =>
    onFailure(webhook, internal(`failed calling webhook ${goQuote(name)}: ${why}`))
  const request = admissionRequest(attributes, matched)
  const response = yield* callWebhook(clientConfig, timeoutSeconds, {
    kind: "AdmissionReview",
    apiVersion: "admission.k8s.io/v1",
    request,
  })
  if (!response.ok) return callFailed(response.error)
  const { allowed, patch, warnings } = response.value
  if (patch && stage === "validating-admission")
    return callFailed("received invalid webhook response: validating webhook may not return response.patch")
  const warned = [warnings].flat().filter((warning) => typeof warning === "string")
  attributes.warnings.push(...warned)
  if (allowed !== true) return refused(denial(name, response.value))
  const unchanged: Verdict = { outcome: warned.length > 0 ? "warned" : "allowed", detail: warned.join("; ") }
  if (typeof patch !== "string") return unchanged
  if (attributes.operation === "DELETE")
    return refused(
      internal(
        `admission webhook ${goQuote(name)} attempted to modify the object, which is not supported for this operation`,
      ),
    )
  const patched = applyPatch(request["object"] ?? null, fromBase64(patch))
  const changed = patched.ok ? replaceObject(attributes, matched, patched.value) : patched
  if (!changed.ok) return refused(internal(changed.error))
  return changed.value ? { outcome: "changed", detail: "" } : unchanged
}

function applyPatch(object: Json, patch: string): Result<Json> {
  try {
    return { ok: true, value: applyJsonPatch(object, JSON.parse(patch) as Json) }
  } catch (error) {
    if (error instanceof PatchError || error instanceof SyntaxError) return { ok: false, error: error.message }
    throw error
  }
}

function denial(name: string, { status: given }: JsonObject): Status {
  const status = isObject(given) ? given : undefined
  const reason = textAt(status, "reason")
  const why = textAt(status, "message") || reason
  const message = `admission webhook ${goQuote(name)} denied the request${why ? `: ${why}` : " without explanation"}`
  return failure(Math.max(400, numberAt(status, "code")), (reason || undefined) as Status["reason"], message)
}
