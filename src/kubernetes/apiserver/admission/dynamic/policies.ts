// Code shared by validating and mutating admission policies: pairs policies with bindings and parameters.
import { withComposedVariables, type Variables } from "../../../../core/api/cel/admission.ts"
import { parseApiVersion, type ApiObject, type Status } from "../../../../core/api/meta.ts"
import type { SelectorObject } from "../../../../core/api/selectors.ts"
import { isFailure } from "../../../../core/api/status.ts"
import type { Result } from "../../../../core/base/result.ts"
import { cachedList, type RequestFlow } from "../../server-calls.ts"
import { collectionKey, serve, type Resource } from "../../resources.ts"
import type { Attributes } from "../plugin.ts"
import { matchRules, matchSelectors, selects, type Criteria } from "./match.ts"
import { namespaceOf, variablesOf } from "./review.ts"

export interface PolicySpec {
  readonly matchConstraints?: Criteria
  readonly matchConditions?: readonly { readonly expression: string }[]
  readonly paramKind?: { readonly apiVersion: string; readonly kind: string }
  readonly variables?: readonly { readonly name: string; readonly expression: string }[]
  readonly failurePolicy?: string
}

interface ParamRef {
  readonly name?: string
  readonly namespace?: string
  readonly selector?: SelectorObject
  readonly parameterNotFoundAction?: string
}

interface PolicyBinding extends ApiObject {
  readonly spec?: {
    readonly policyName?: string
    readonly paramRef?: ParamRef
    readonly matchResources?: Criteria
    readonly validationActions?: readonly string[]
  }
}

/** One evaluation of a policy: with one of its bindings and one parameter object. */
export interface Invocation<Spec> {
  readonly policy: string
  readonly spec: Spec
  readonly binding: PolicyBinding
  readonly matched: Resource
  /** Identifies it within the request. */
  readonly id: string
  /** The CEL variables for the object as it is now; an error if the policy or binding is misconfigured. */
  readonly variables: Result<() => Variables>
}

/** Policies do not apply to policies and their bindings, so a broken one can always be removed. */
export const isExempt = ({ resource: { kind } }: Attributes): boolean =>
  kind.group === "admissionregistration.k8s.io" && kind.kind.includes("AdmissionPolicy")

export function* invocationsOf<Spec extends PolicySpec>(
  policies: readonly (ApiObject & { readonly spec?: Spec })[],
  bindings: readonly PolicyBinding[],
  attributes: Attributes,
): RequestFlow<readonly Invocation<Spec>[] | Status> {
  const invocations: Invocation<Spec>[] = []
  for (const { metadata, spec } of policies) {
    const matched = spec?.matchConstraints && matchRules(spec.matchConstraints, attributes)
    if (!matched) continue
    const namespace = yield* namespaceOf(attributes)
    if (isFailure(namespace)) return namespace
    if (!matchSelectors(spec.matchConstraints, attributes, namespace.labels)) continue
    for (const binding of bindings) {
      const { policyName, matchResources = {}, paramRef } = binding.spec ?? {}
      if (policyName !== metadata.name) continue
      if (!matchRules(matchResources, attributes) || !matchSelectors(matchResources, attributes, namespace.labels))
        continue
      const common = { policy: metadata.name, spec, binding, matched, id: binding.metadata.name }
      const params = yield* paramsOf(spec, paramRef, attributes)
      if (!params.ok) invocations.push({ ...common, variables: params })
      for (const param of params.ok ? params.value : []) {
        const variables = (): Variables =>
          withComposedVariables(spec.variables ?? [], variablesOf(attributes, matched, namespace, param))
        invocations.push({
          ...common,
          id: `${common.id}/${param?.metadata.uid}`,
          variables: { ok: true, value: variables },
        })
      }
    }
  }
  return invocations
}

function* paramsOf(
  { paramKind }: PolicySpec,
  paramRef: ParamRef | undefined,
  { resources, namespace }: Attributes,
): RequestFlow<Result<readonly (ApiObject | undefined)[]>> {
  if (!paramKind) return { ok: true, value: [undefined] }
  const kind = resources.registry.byKind(paramKind.apiVersion, paramKind.kind)
  if (!kind) {
    const { group, version } = parseApiVersion(paramKind.apiVersion)
    const error = `failed to configure policy: failed to find resource referenced by paramKind: '${group}/${version}, Kind=${paramKind.kind}'`
    return { ok: false, error }
  }
  if (!paramRef) return { ok: true, value: [undefined] }
  const failed = (why: string): Result<never> => ({ ok: false, error: `failed to configure binding: ${why}` })
  const home = paramRef.namespace || namespace
  if (kind.namespaced && home === "")
    return failed("cannot use namespaced paramRef in policy binding that matches cluster-scoped resources")
  if (!kind.namespaced && paramRef.namespace)
    return failed("paramRef.namespace must not be provided for a cluster-scoped `paramKind`")
  const resource = resources.byId(`${kind.group}/${kind.version}/${kind.plural}`)
  const { objects } = yield* cachedList(collectionKey(resource, home))
  const found = objects.filter(({ metadata }) =>
    paramRef.name ? metadata.name === paramRef.name : selects(paramRef.selector, metadata.labels),
  )
  if (found.length === 0 && paramRef.parameterNotFoundAction === "Deny")
    return failed("no params found for policy binding with `Deny` parameterNotFoundAction")
  return { ok: true, value: found.map((param) => serve(resource, param)) }
}
