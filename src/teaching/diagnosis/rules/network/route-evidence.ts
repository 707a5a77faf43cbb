// An HTTPRoute beside the Gateway that has not accepted it.
import { fromObject, selectorText, type Labels, type SelectorObject } from "../../../../core/api/selectors.ts"
import { listAt, nameOf, textAt, textsAt, valueAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import { gatewayGroup, type Condition } from "../../../../kubernetes/addons/gateway/types.ts"
import {
  alone,
  cardOf,
  describe,
  fact,
  fieldOf,
  labelTexts,
  listed,
  pair,
  scopeCard,
  type Evidence,
} from "../../evidence.ts"
import { words } from "../../phrases.ts"
import type { DiagnosisContext } from "../../rule.ts"

/** The Gateway in the route's first reference, and the listeners that the reference means. */
function parentOf(
  route: JsonObject,
  ctx: DiagnosisContext,
): { readonly gateway: JsonObject | undefined; readonly listeners: readonly JsonObject[] } {
  const [parent] = listAt(route, "spec", "parentRefs")
  const namespace = textAt(parent, "namespace") || textAt(route, "metadata", "namespace")
  const gateway = ctx.object(`gateways.${gatewayGroup}/${namespace}/${textAt(parent, "name")}`)
  const section = textAt(parent, "sectionName")
  const listeners = listAt(gateway, "spec", "listeners").filter((each) => section === "" || each["name"] === section)
  return { gateway, listeners }
}

/** The route's host names, beside those that its Gateway's listeners take. */
export function hostnameEvidence(route: JsonObject, ctx: DiagnosisContext): Evidence | undefined {
  const { gateway, listeners } = parentOf(route, ctx)
  const taken = listeners.flatMap((listener) => textAt(listener, "hostname") || [])
  if (!gateway || taken.length === 0) return undefined
  const own = textsAt(route, "spec", "hostnames")
  return {
    cards: [cardOf(route), cardOf(gateway)],
    rows: [pair(fact("hostnames", listed(own)), fact("hostname", listed([...new Set(taken)])), false)],
    field: fieldOf(route, "spec.hostnames"),
    command: describe(route),
  }
}

/** The route's namespace, beside the namespaces from which its Gateway's listener takes routes. */
export function allowedRoutesEvidence(route: JsonObject, ctx: DiagnosisContext): Evidence | undefined {
  const namespace = textAt(route, "metadata", "namespace")
  const { gateway, listeners } = parentOf(route, ctx)
  const [listener] = listeners
  const from = textAt(listener, "allowedRoutes", "namespaces", "from") || "Same"
  if (!gateway || from === "All") return undefined
  const selector = fromObject((valueAt(listener, ["allowedRoutes", "namespaces", "selector"]) ?? {}) as SelectorObject)
  const labels = valueAt(ctx.object(`namespaces/${namespace}`), ["metadata", "labels"]) as Labels | undefined
  const row =
    from === "Selector" && selector.ok
      ? pair(
          fact(words("labels-of", { nodes: namespace }), listed(labelTexts(labels))),
          fact("allowedRoutes", selectorText(selector.value)),
          false,
        )
      : pair(
          fact("namespace", namespace),
          fact("allowedRoutes", `${from} (${textAt(gateway, "metadata", "namespace")})`),
          false,
        )
  return {
    cards: [cardOf(route), cardOf(gateway)],
    rows: [row],
    field: fieldOf(gateway, `spec.listeners[${textAt(listener, "name")}].allowedRoutes`),
    command: describe(route),
  }
}

export function missingGatewayEvidence(route: JsonObject, requested: string, ctx: DiagnosisContext): Evidence {
  const gateways = ctx
    .list(`gateways.${gatewayGroup}`)
    .map((each) => `${textAt(each, "metadata", "namespace")}/${nameOf(each)}`)
  // Unless namespaces differ, only the name is shown, because that is what `parentRefs` needs.
  const ownPrefix = `${textAt(route, "metadata", "namespace")}/`
  const isOneNamespace = [requested, ...gateways].every((key) => key.startsWith(ownPrefix))
  const shown = (key: string): string => (isOneNamespace ? key.slice(ownPrefix.length) : key)
  const existing = fact(words("all-of", { kind: "Gateway" }), listed(gateways.map(shown)))
  return {
    cards: [cardOf(route), scopeCard()],
    rows: [pair(fact("parentRefs", shown(requested)), existing, false)],
    field: fieldOf(route, "spec.parentRefs"),
    command: describe(route),
  }
}

/** What the controller has written into the status of a route or a Gateway. */
export const conditionEvidence = (object: JsonObject, condition: Condition, path?: string): Evidence => ({
  cards: [cardOf(object)],
  rows: [alone(fact("reason", condition.reason), true), alone(fact("message", condition.message), true)],
  field: path === undefined ? undefined : fieldOf(object, path),
  command: describe(object),
})
