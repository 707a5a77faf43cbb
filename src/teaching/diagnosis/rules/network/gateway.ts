import { keyOf } from "../../../../core/api/meta.ts"
import { nameOf, numberAt, textAt } from "../../../../core/base/json-path.ts"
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
import { defineCause, type Details, type Reason } from "../../cause.ts"
import type { Evidence } from "../../evidence.ts"
import { words } from "../../phrases.ts"
import { isDeleting, sinceOf, type DiagnosisContext, type Rule, type Subject } from "../../rule.ts"
import { allowedRoutesEvidence, conditionEvidence, hostnameEvidence, missingGatewayEvidence } from "./route-evidence.ts"

const unknownClass = defineCause("not/gateway-class", {
  text: "{{name}} names the GatewayClass {{className}}, which does not exist, so no controller acts on it.",
  gate: "route",
})
const foreignClass = defineCause("not/gateway-foreign", {
  text: "GatewayClass {{className}} belongs to the controller {{controller}}, which is not simulated. Use the class orrery.",
  gate: "route",
})
const noController = defineCause("not/gateway-controller", {
  text: "The Gateway controller is not running. Proxies keep their last configuration, and statuses are out of date.",
  gate: "route",
})
const unmetCondition = defineCause("not/gateway-condition", {
  text: "{{name}} has {{type}}=False ({{cause}}): {{message}}.",
  gate: "route",
})
const listenerFails = defineCause("not/gateway-listener", {
  text: "Listener {{listener}} of {{name}}: {{message}}.",
  gate: "route",
})
const noParent = defineCause("not/route-no-parent", {
  text: "{{name}} names no Gateway in parentRefs, so it gets no requests.",
  gate: "route",
})
const missingGateway = defineCause("not/route-no-gateway", {
  text: {
    default: "{{name}} refers to Gateway {{gateway}}, which does not exist.",
    elsewhere:
      "{{name}} refers to Gateway {{gateway}}, which does not exist. To attach to {{other}}, set namespace in parentRefs.",
  },
  gate: "route",
})
const routeUnseen = defineCause("not/route-unseen", {
  text: "No controller has reported on {{name}} for Gateway {{gateway}}.",
  gate: "route",
})
const routeRejected = defineCause("not/route-rejected", {
  text: {
    default: "{{name}} is not accepted ({{cause}}): {{message}}.",
    NotAllowedByListeners:
      "{{name}} is not accepted ({{cause}}): {{message}}. Check allowedRoutes, which by default admits only the Gateway's own namespace.",
    NoMatchingListenerHostname:
      "{{name}} is not accepted ({{cause}}): {{message}}. Change the route's hostnames or the listener's hostname.",
    NoMatchingParent: "{{name}} is not accepted ({{cause}}): {{message}}. Check sectionName and port in parentRefs.",
  },
  gate: "route",
})
const invalidBackend = defineCause("not/route-backend", {
  text: {
    default: "A backend of {{name}} is invalid ({{cause}}): {{message}}. Its share of requests gets status 500.",
    RefNotPermitted:
      "A backend of {{name}} is not permitted ({{cause}}): {{message}}. Its share of requests gets status 500 until that grant exists.",
  },
})

const gatewayKey = (key: string): string => `gateways.${gatewayGroup}/${key}`
const isOfGatewayApi = (subject: Subject): boolean => subject.kind.group === gatewayGroup && !isDeleting(subject)
const problemsIn = (conditions: readonly Condition[] = []): readonly Condition[] =>
  conditions.filter(({ type, status }) => status === "False" && type !== "Conflicted")

/** A Gateway that no controller has taken up, or whose listeners or proxy do not work. */
export const gatewayNotProgrammed: Rule = {
  kinds: ["Gateway"],
  reasons(subject, ctx) {
    if (!isOfGatewayApi(subject)) return []
    const { object, key, name, namespace } = subject
    const { spec, status } = object as unknown as Gateway
    const className = spec.gatewayClassName
    const controller = textAt(ctx.object(`gatewayclasses.${gatewayGroup}/${className}`), "spec", "controllerName")
    if (controller === "") return [unknownClass({ name, className }, key)]
    if (controller !== controllerName) return [foreignClass({ className, controller }, key)]
    const listeners = (status?.listeners ?? []).flatMap(({ name: listener, conditions }) =>
      problemsIn(conditions)
        .slice(0, 1)
        .map((condition) =>
          listenerFails({ name, listener, message: condition.message }, key, {
            card: condition.message,
            evidence: () => conditionEvidence(object, condition),
          }),
        ),
    )
    const own = problemsIn(status?.conditions)
      .slice(0, 1)
      .map((condition) => {
        const { type, reason: cause, message, lastTransitionTime = "" } = condition
        // Every new Gateway waits for its load balancer, as a new Service does.
        const isWaiting = cause === "AddressNotAssigned"
        return unmetCondition({ name, type, cause, message }, key, {
          since: sinceOf(ctx, lastTransitionTime),
          reasons: ctx.blockersOf(`${isWaiting ? "services" : "deployments"}/${namespace}/${proxyName(name)}`),
          isWaiting,
          // A listener's message is more exact.
          card: isWaiting || listeners.length > 0 ? undefined : message,
          evidence: () => conditionEvidence(object, condition),
        })
      })
    return [...controllerDown(ctx), ...own, ...listeners]
  },
}

function controllerDown(ctx: DiagnosisContext): readonly Reason[] {
  const key = `deployments/${controllerPlace.namespace}/${controllerPlace.name}`
  if (numberAt(ctx.object(key), "status", "availableReplicas") > 0) return []
  return [noController({}, key, { reasons: ctx.blockersOf(key) })]
}

/** An HTTPRoute that is not accepted, or whose Gateway or backends cannot serve it. */
export const routeNotAccepted: Rule = {
  kinds: ["HTTPRoute"],
  reasons(subject, ctx) {
    if (!isOfGatewayApi(subject)) return []
    const { parentRefs = [], rules = [] } = (subject.object as HttpRoute).spec
    const parents = parentRefs.filter(isGatewayRef)
    if (parents.length === 0) return [noParent({ name: subject.name }, subject.key)]
    const backends = rules
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .map((backend) => `services/${backend.namespace ?? subject.namespace}/${backend.name}`)
    return [
      ...parents.flatMap((parent) => parentProblems(subject, parent, ctx)),
      ...[...new Set(backends)].flatMap((key) => ctx.blockersOf(key)),
    ]
  },
}

function parentProblems(subject: Subject, parent: Reference, ctx: DiagnosisContext): readonly Reason[] {
  const { object, key, name } = subject
  const route = object as HttpRoute
  const gateway = targetKey(route, parent)
  if (!ctx.object(gatewayKey(gateway))) {
    const namesake = ctx.list(`gateways.${gatewayGroup}`).find((each) => nameOf(each) === parent.name)
    const hint = namesake ? { context: "elsewhere", other: keyOf(namesake as unknown as Gateway) } : {}
    return [
      missingGateway({ name, gateway, ...hint }, key, { evidence: () => missingGatewayEvidence(object, gateway, ctx) }),
    ]
  }
  const entry = route.status?.parents?.find(
    ({ parentRef }) => targetKey(route, parentRef) === gateway && parentRef.sectionName === parent.sectionName,
  )
  const ofGateway = ctx.blockersOf(gatewayKey(gateway))
  if (!entry) return [routeUnseen({ name, gateway }, key, { reasons: ofGateway })]
  return [...problemsIn(entry.conditions).map((condition) => unmetByRoute(subject, condition, ctx)), ...ofGateway]
}

function unmetByRoute({ object, key, name }: Subject, condition: Condition, ctx: DiagnosisContext): Reason {
  const { type, reason: cause, message, lastTransitionTime = "" } = condition
  const about = { name, cause, message, context: cause }
  const details = { since: sinceOf(ctx, lastTransitionTime), card: message }
  if (type !== "Accepted") {
    // A path finds any other fault of a backend by itself, for each rule.
    const onPath: Details = {
      gate: "service",
      word: words("refused"),
      evidence: () => conditionEvidence(object, condition),
    }
    return invalidBackend(about, key, { ...details, ...(cause === "RefNotPermitted" && onPath) })
  }
  function evidence(): Evidence {
    if (cause === "NoMatchingListenerHostname")
      return hostnameEvidence(object, ctx) ?? conditionEvidence(object, condition, "spec.hostnames")
    const admission = cause === "NotAllowedByListeners" ? allowedRoutesEvidence(object, ctx) : undefined
    return admission ?? conditionEvidence(object, condition, "spec.parentRefs")
  }
  return routeRejected(about, key, { ...details, evidence })
}
