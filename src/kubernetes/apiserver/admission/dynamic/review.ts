// A request as webhooks and CEL expressions see it.
import { AuthorizerCheck, evaluateAdmission, failureText, type Variables } from "../../../../core/api/cel/admission.ts"
import type { ApiObject, Status } from "../../../../core/api/meta.ts"
import { resourceAction } from "../../../../core/api/rbac/rules.ts"
import type { Labels } from "../../../../core/api/selectors.ts"
import { isFailure, notFound } from "../../../../core/api/status.ts"
import type { Json, JsonObject } from "../../../../core/base/json.ts"
import { fromJson } from "../../../../core/cel/json.ts"
import { decideByRoles } from "../../access/authorizer.ts"
import { userInfo } from "../../access/user-info.ts"
import type { RequestFlow } from "../../server-calls.ts"
import { lookUp } from "../../lookup.ts"
import { registryRoot, serve, type Resource } from "../../resources.ts"
import type { Attributes } from "../plugin.ts"

const namespaces = `${registryRoot}namespaces/`

export interface RequestNamespace {
  readonly object: ApiObject | undefined
  /** The labels that namespace selectors match. Undefined for cluster-scoped objects other than Namespaces. */
  readonly labels: Labels | undefined
}

export function* namespaceOf({ resource, namespace, object }: Attributes): RequestFlow<RequestNamespace | Status> {
  if (resource.prefix === namespaces) return { object: undefined, labels: object.metadata.labels ?? {} }
  if (namespace === "") return { object: undefined, labels: undefined }
  const found = (yield* lookUp(namespaces + namespace)) ?? notFound({ group: "", resource: "namespaces" }, namespace)
  return isFailure(found) ? found : { object: found, labels: found.metadata.labels ?? {} }
}

/** Whether an object is of the resource's own kind, and not a subresource's, such as Scale or Eviction. */
export const isOfResource = (object: ApiObject, { kind }: Resource): boolean => object.kind === kind.kind

/** Converts an object between two versions of a resource. */
export function convert(object: ApiObject, from: Resource, to: Resource): ApiObject {
  if (from === to || !isOfResource(object, from)) return object
  return serve(to, { ...(from.kind.view?.toStored(object) ?? object) })
}

const optionKinds = { CREATE: "CreateOptions", UPDATE: "UpdateOptions", DELETE: "DeleteOptions", CONNECT: undefined }

/** The `request` of an AdmissionReview, without its `uid`, for the version of the resource that was matched. */
export function admissionRequest(attributes: Attributes, matched: Resource): JsonObject {
  const { operation, resource, subresource, namespace, user, object, old, dryRun } = attributes
  const name = attributes.name || object.metadata.name
  const inVersion = (each: ApiObject): Json => convert(each, resource, matched)
  const resourceOf = ({ kind: { group, version, plural } }: Resource): Json => ({ group, version, resource: plural })
  const kindOf = ({ kind: { group, version, kind } }: Resource): Json => {
    if (isOfResource(object, resource)) return { group, version, kind }
    const [ownVersion = "", ownGroup = ""] = (object.apiVersion ?? "").split("/").reverse()
    return { group: ownGroup, version: ownVersion, kind: object.kind ?? "" }
  }
  const options = optionKinds[operation]
  return {
    kind: kindOf(matched),
    resource: resourceOf(matched),
    ...(subresource ? { subResource: subresource, requestSubResource: subresource } : {}),
    requestKind: kindOf(resource),
    requestResource: resourceOf(resource),
    ...(name ? { name } : {}),
    ...(namespace ? { namespace } : {}),
    operation,
    userInfo: userInfo(user),
    object: operation === "DELETE" ? null : inVersion(object),
    oldObject: old ? inVersion(old) : null,
    dryRun,
    options: options ? { kind: options, apiVersion: "meta.k8s.io/v1" } : null,
  }
}

export function variablesOf(
  attributes: Attributes,
  matched: Resource,
  namespace: RequestNamespace,
  params?: ApiObject,
): Variables {
  const { object = null, oldObject = null, ...request } = admissionRequest(attributes, matched)
  const values = { object, oldObject, request, namespaceObject: namespace.object ?? null, params: params ?? null }
  const { access, user, resource, subresource, name } = attributes
  const { group: apiGroup, plural } = resource.kind
  const authorizer = new AuthorizerCheck(
    (who, action) => decideByRoles(access.policy, who, action),
    user,
    resourceAction({ verb: "", apiGroup, resource: plural, subresource, namespace: attributes.namespace, name }),
  )
  return (variable) => {
    if (variable === "authorizer") return authorizer
    return Object.hasOwn(values, variable) ? fromJson(values[variable as keyof typeof values], "dyn") : undefined
  }
}

/** Whether all `matchConditions` hold. A false condition takes precedence over one that fails to evaluate. */
export function conditionsHold(
  conditions: readonly { readonly expression: string }[] | undefined,
  variables: Variables,
): boolean | { readonly error: string } {
  let outcome: true | { readonly error: string } = true
  for (const { expression } of conditions ?? []) {
    const result = evaluateAdmission(expression, variables)
    if ("error" in result) outcome = { error: failureText(expression, result.error) }
    else if (result.value === false) return false
  }
  return outcome
}
