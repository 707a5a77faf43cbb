import { proxyName } from "../../../../kubernetes/addons/gateway/data-plane.ts"
import {
  controllerName,
  controllerPlace,
  gatewayGroup,
  isGatewayRef,
  targetKey,
  type Condition,
  type Gateway,
  type HttpRoute,
  type Reference,
} from "../../../../kubernetes/addons/gateway/types.ts"
import { keyOf } from "../../../../core/api/meta.ts"
import { nameOf, numberAt, textAt } from "../../../../core/base/json-path.ts"
import type { Reason } from "../../../why/contract.ts"
import { isDeleting, reason, sinceOf, type DiagnosisContext, type Diagnosis, type Subject } from "../../rule.ts"

const gatewayKey = (key: string): string => `gateways.${gatewayGroup}/${key}`
const isOfGatewayApi = (subject: Subject): boolean => subject.kind.group === gatewayGroup && !isDeleting(subject)
const problemsIn = (conditions: readonly Condition[] = []): readonly Condition[] =>
  conditions.filter(({ type, status }) => status === "False" && type !== "Conflicted")

/** A Gateway that no controller has taken up, or whose listeners or proxy do not work. */
export const gatewayNotProgrammed: Diagnosis = {
  kinds: ["Gateway"],
  reasons(subject, ctx) {
    if (!isOfGatewayApi(subject)) return []
    const { key, name, namespace } = subject
    const { spec, status } = subject.object as unknown as Gateway
    const className = spec.gatewayClassName
    const controller = textAt(ctx.object(`gatewayclasses.${gatewayGroup}/${className}`), "spec", "controllerName")
    if (controller === "") return [reason("not/gateway-class", { name, className }, key)]
    if (controller !== controllerName) return [reason("not/gateway-foreign", { className, controller }, key)]
    const listeners = (status?.listeners ?? []).flatMap(({ name: listener, conditions }) =>
      problemsIn(conditions)
        .slice(0, 1)
        .map(({ message }) => reason("not/gateway-listener", { name, listener, message }, key)),
    )
    const proxy = `${namespace}/${proxyName(name)}`
    const own = problemsIn(status?.conditions)
      .slice(0, 1)
      .map(({ type, reason: cause, message, lastTransitionTime = "" }) =>
        reason("not/gateway-condition", { name, type, cause, message }, key, {
          since: sinceOf(ctx, lastTransitionTime),
          reasons: ctx.blockersOf(`${cause === "AddressNotAssigned" ? "services" : "deployments"}/${proxy}`),
        }),
      )
    return [...controllerDown(ctx), ...own, ...listeners]
  },
}

function controllerDown(ctx: DiagnosisContext): readonly Reason[] {
  const key = `deployments/${controllerPlace.namespace}/${controllerPlace.name}`
  if (numberAt(ctx.object(key), "status", "availableReplicas") > 0) return []
  return [reason("not/gateway-controller", {}, key, { reasons: ctx.blockersOf(key) })]
}

/** The reasons for which the message catalogue has advice. */
const explained = ["NotAllowedByListeners", "NoMatchingListenerHostname", "NoMatchingParent", "RefNotPermitted"]

/** An HTTPRoute that is not accepted, or whose Gateway or backends cannot serve it. */
export const routeNotAccepted: Diagnosis = {
  kinds: ["HTTPRoute"],
  reasons(subject, ctx) {
    if (!isOfGatewayApi(subject)) return []
    const { parentRefs = [], rules = [] } = (subject.object as HttpRoute).spec
    const parents = parentRefs.filter(isGatewayRef)
    if (parents.length === 0) return [reason("not/route-no-parent", { name: subject.name }, subject.key)]
    const backends = rules
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .map((backend) => `services/${backend.namespace ?? subject.namespace}/${backend.name}`)
    return [
      ...parents.flatMap((parent) => parentProblems(subject, parent, ctx)),
      ...[...new Set(backends)].flatMap((key) => ctx.blockersOf(key)),
    ]
  },
}

function parentProblems({ object, key, name }: Subject, parent: Reference, ctx: DiagnosisContext): readonly Reason[] {
  const route = object as HttpRoute
  const gateway = targetKey(route, parent)
  if (!ctx.object(gatewayKey(gateway))) {
    const namesake = ctx.list(`gateways.${gatewayGroup}`).find((each) => nameOf(each) === parent.name)
    const hint = namesake ? { context: "elsewhere", other: keyOf(namesake as unknown as Gateway) } : {}
    return [reason("not/route-no-gateway", { name, gateway, ...hint }, key)]
  }
  const entry = route.status?.parents?.find(
    ({ parentRef }) => targetKey(route, parentRef) === gateway && parentRef.sectionName === parent.sectionName,
  )
  const ofGateway = ctx.blockersOf(gatewayKey(gateway))
  if (!entry) return [reason("not/route-unseen", { name, gateway }, key, { reasons: ofGateway })]
  const own = problemsIn(entry.conditions).map(({ type, reason: cause, message, lastTransitionTime = "" }) =>
    reason(
      type === "Accepted" ? "not/route-rejected" : "not/route-backend",
      { name, cause, message, ...(explained.includes(cause) ? { context: cause } : {}) },
      key,
      { since: sinceOf(ctx, lastTransitionTime) },
    ),
  )
  return [...own, ...ofGateway]
}
