// Converts custom resources between versions by calling their definition's webhook. Upstream: webhookConverter.
// https://kubernetes.io/docs/tasks/extend-kubernetes/custom-resources/custom-resource-definition-versioning/
import { goQuote } from "../../core/api/go-text.ts"
import type { ConversionWebhook } from "../../core/api/kind.ts"
import type { ApiObject, Status } from "../../core/api/meta.ts"
import { failure, isFailure } from "../../core/api/status.ts"
import { listAt, textAt } from "../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../core/base/json.ts"
import { refusal, success, type Result } from "../../core/base/result.ts"
import { callWebhook } from "./admission/dynamic/webhook-client.ts"
import type { Exchange } from "./exchange.ts"
import type { Resource } from "./resources.ts"
import type { RequestFlow } from "./server-calls.ts"

type Caller = Pick<Exchange, "resource" | "warnings">

const timeoutSeconds = 30

export const webhookOf = ({ kind }: Resource): ConversionWebhook | undefined => kind.defined?.conversionWebhook

/** Stored objects in the requested version. Without a webhook they stay as they are, and `serve` converts them. */
export const allInServedVersion = (
  caller: Caller,
  objects: readonly ApiObject[],
): RequestFlow<readonly ApiObject[] | Status> => convert(caller, objects, caller.resource.kind.apiVersion)

export const inServedVersion = (caller: Caller, object: ApiObject): RequestFlow<ApiObject | Status> =>
  convertOne(caller, object, caller.resource.kind.apiVersion)

export const inStorageVersion = (caller: Caller, object: ApiObject): RequestFlow<ApiObject | Status> =>
  convertOne(caller, object, webhookOf(caller.resource)?.storageVersion ?? "")

function* convertOne(caller: Caller, object: ApiObject, version: string): RequestFlow<ApiObject | Status> {
  if (!webhookOf(caller.resource)) return object
  const converted = yield* convert(caller, [object], version)
  return isFailure(converted) ? converted : (converted[0] as ApiObject)
}

/** Sends the objects that are in another version in one ConversionReview. */
function* convert(
  { resource, warnings }: Caller,
  objects: readonly ApiObject[],
  desiredAPIVersion: string,
): RequestFlow<readonly ApiObject[] | Status> {
  const webhook = webhookOf(resource)
  const others = webhook ? objects.filter(({ apiVersion }) => apiVersion !== desiredAPIVersion) : []
  const [first] = others
  if (!webhook || !first) return objects
  const failed = (why: string): Status =>
    failure(500, undefined, `conversion webhook for ${first.apiVersion}, Kind=${first.kind} ${why}`)
  const sent: readonly JsonObject[] = others.map((object) => webhook.normalize(object))
  const response = yield* callWebhook(webhook.clientConfig, timeoutSeconds, {
    kind: "ConversionReview",
    apiVersion: "apiextensions.k8s.io/v1",
    request: { desiredAPIVersion, objects: sent },
  })
  if (!response.ok) return failed(`failed: ${response.error.replace(/^failed to call webhook: /, "")}`)
  const status = textAt(response.value, "result", "status")
  if (status !== "Success")
    return failed(
      `failed: ${textAt(response.value, "result", "message") || `response.result.status was '${status}', not 'Success'`}`,
    )
  // Only a stand-in sends this field, to say that it converted nothing.
  const warning = textAt(response.value, "warning")
  if (warning !== "" && !warnings.includes(warning)) warnings.push(warning)
  const received = listAt(response.value, "convertedObjects")
  if (received.length !== sent.length) return failed(`returned ${received.length} objects, expected ${sent.length}`)
  const converted = new Map<ApiObject, ApiObject>()
  for (const [i, original] of others.entries()) {
    const result = checked(received[i] as JsonObject, original, desiredAPIVersion)
    if (!result.ok) return failed(`returned invalid object at index ${i}: ${result.error}`)
    converted.set(original, webhook.normalize(result.value))
  }
  return objects.map((object) => converted.get(object) ?? object)
}

/** A webhook must keep an object's identity. Of the metadata, only its changes to labels and annotations count. */
function checked(object: JsonObject, original: ApiObject, version: string): Result<ApiObject> {
  const apiVersion = textAt(object, "apiVersion")
  if (apiVersion !== version) return refusal(`invalid groupVersion (expected ${version}, received ${apiVersion})`)
  const kind = textAt(object, "kind")
  if (kind !== original.kind) return refusal(`invalid kind (expected ${original.kind}, received ${kind})`)
  for (const field of ["name", "namespace", "uid"] as const) {
    const [before, after] = [original.metadata[field] ?? "", textAt(object, "metadata", field)]
    if (before !== after) return refusal(`must have the same ${field === "uid" ? "UID" : field}: ${before} != ${after}`)
  }
  const { labels: _labels, annotations: _annotations, ...metadata } = original.metadata
  const changed: Record<string, JsonObject> = {}
  for (const field of ["labels", "annotations"]) {
    const values = (object["metadata"] as JsonObject)[field] ?? null
    if (values === null) continue
    if (!isObject(values) || Object.values(values).some((value) => typeof value !== "string"))
      return refusal(`invalid ${goQuote(`metadata.${field}`)}: must be a map of strings`)
    changed[field] = values
  }
  return success({ ...object, metadata: { ...metadata, ...changed } } as unknown as ApiObject)
}
