// The rules of Ingresses and HTTPRoutes in one form, and the gates from a rule to its Pods.
import { gatewayGroup, type HttpRoute } from "../../../kubernetes/addons/gateway/types.ts"
import type { Ingress } from "../../../kubernetes/addons/ingress-nginx/ingress.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { fromObject, selectorText, type Labels, type SelectorObject } from "../../../core/api/selectors.ts"
import { listAt, nameOf, numberAt, textAt, textsAt, valueAt } from "../../../core/base/json-path.ts"
import type { Reason } from "../../why/contract.ts"
import { rootCauses } from "../../diagnosis/root-causes.ts"
import type { DiagnosisContext } from "../../diagnosis/rule.ts"
import { serviceAt } from "../../diagnosis/facts/pods.ts"
import type { Evidence, Gate } from "../contract.ts"
import {
  alone,
  cardOf,
  describe,
  fact,
  fieldOf,
  kubectl,
  labelTexts,
  listed,
  pair,
  unreached,
  scopeCard,
  namesakeEvidence,
  words,
  wordsOf,
} from "../../diagnosis/evidence.ts"
import { backendGates } from "./service-gates.ts"

export interface RouteRule {
  readonly route: JsonObject
  /** The route's own key. */
  readonly key: string
  /** "" for any. */
  readonly host: string
  readonly path: string
  readonly pathType: string
  readonly service: { readonly namespace: string; readonly name: string; readonly port: number | string | undefined }
  readonly fields: Readonly<Record<"host" | "path" | "service" | "port", string>>
}

function ingressRules(route: Ingress): readonly RouteRule[] {
  const { name, namespace = "" } = route.metadata
  const { rules = [], defaultBackend } = route.spec ?? {}
  const places = [
    ...rules.flatMap(({ host = "", http }, i) =>
      (http?.paths ?? []).map(({ path = "/", pathType = "", backend }, k) => ({
        host,
        path,
        pathType,
        backend,
        rule: `spec.rules[${i}]`,
        at: `spec.rules[${i}].http.paths[${k}].backend`,
      })),
    ),
    ...(defaultBackend
      ? [{ host: "", path: "/", pathType: "Prefix", backend: defaultBackend, rule: "spec", at: "spec.defaultBackend" }]
      : []),
  ]
  return places.map(({ backend: { service }, rule, at, ...matched }) => ({
    ...matched,
    route,
    key: `ingresses/${namespace}/${name}`,
    service: { namespace, name: service?.name ?? "", port: service?.port?.number ?? service?.port?.name },
    fields: {
      host: `${rule}.host`,
      path: at.replace(/backend$/, "path"),
      service: `${at}.service.name`,
      port: `${at}.service.port`,
    },
  }))
}

function httpRouteRules(route: HttpRoute): readonly RouteRule[] {
  const { name, namespace = "" } = route.metadata
  // The route need not be valid.
  const hostnames = textsAt(route as JsonObject, "spec", "hostnames")
  const places = listAt(route as JsonObject, "spec", "rules").flatMap((rule, i) => {
    const matches = listAt(rule, "matches")
    return (matches.length > 0 ? matches : [{}]).flatMap((match, m) =>
      listAt(rule, "backendRefs").map((backend, k) => ({
        path: textAt(match, "path", "value") || "/",
        pathType: textAt(match, "path", "type"),
        service: {
          namespace: textAt(backend, "namespace") || namespace,
          name: textAt(backend, "name"),
          port: numberAt(backend, "port") || undefined,
        },
        fields: {
          host: "spec.hostnames",
          path: `spec.rules[${i}].matches[${m}].path.value`,
          service: `spec.rules[${i}].backendRefs[${k}].name`,
          port: `spec.rules[${i}].backendRefs[${k}].port`,
        },
      })),
    )
  })
  const key = `httproutes.${gatewayGroup}/${namespace}/${name}`
  return (hostnames.length > 0 ? hostnames : [""]).flatMap((host) =>
    places.map((place) => ({ ...place, route, key, host })),
  )
}

export const rulesOf = (route: JsonObject): readonly RouteRule[] =>
  route["kind"] === "Ingress" ? ingressRules(route as Ingress) : httpRouteRules(route as HttpRoute)

export const allRules = (kind: "Ingress" | "HTTPRoute", ctx: DiagnosisContext): readonly RouteRule[] =>
  ctx.list(kind === "Ingress" ? "ingresses" : `httproutes.${gatewayGroup}`).flatMap(rulesOf)

/** The reasons for which no proxy has a route's rules. Those about its backends belong to later gates. */
const isAboutRoute = ({ say }: Reason): boolean =>
  /^not\/(ingress-(no-controller|class|foreign|controller)|gateway-|route-(no-|unseen|rejected))/.test(say)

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
function hostnameEvidence(route: JsonObject, ctx: DiagnosisContext): Evidence | undefined {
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
function allowedRoutesEvidence(route: JsonObject, ctx: DiagnosisContext): Evidence | undefined {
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

function routeEvidence(route: JsonObject, { say, about }: Reason, ctx: DiagnosisContext): Evidence {
  const command = describe(route)
  const cluster = scopeCard()
  if (say.startsWith("not/ingress-")) {
    const classes = ctx.list("ingressclasses").map(nameOf)
    const own = textAt(route, "spec", "ingressClassName")
    const row = pair(
      fact("ingressClassName", own),
      fact(words("all-of", { kind: "IngressClass" }), listed(classes)),
      classes.includes(own),
    )
    return {
      cards: [cardOf(route), cluster],
      rows: [row],
      field: row.isWrong ? fieldOf(route, "spec.ingressClassName") : undefined,
      command: kubectl("get ingressclass"),
    }
  }
  if (say === "not/route-no-gateway") {
    const requested = textAt(about, "gateway")
    const gateways = ctx
      .list(`gateways.${gatewayGroup}`)
      .map((each) => `${textAt(each, "metadata", "namespace")}/${nameOf(each)}`)
    // Unless namespaces differ, only the name is shown, because that is what `parentRefs` needs.
    const ownPrefix = `${textAt(route, "metadata", "namespace")}/`
    const isOneNamespace = [requested, ...gateways].every((key) => key.startsWith(ownPrefix))
    const shown = (key: string): string => (isOneNamespace ? key.slice(ownPrefix.length) : key)
    const row = pair(
      fact("parentRefs", shown(requested)),
      fact(words("all-of", { kind: "Gateway" }), listed(gateways.map(shown))),
      false,
    )
    return { cards: [cardOf(route), cluster], rows: [row], field: fieldOf(route, "spec.parentRefs"), command }
  }
  const admission = about["cause"] === "NotAllowedByListeners" ? allowedRoutesEvidence(route, ctx) : undefined
  if (admission) return admission
  const hostnames = about["cause"] === "NoMatchingListenerHostname" ? hostnameEvidence(route, ctx) : undefined
  if (hostnames) return hostnames
  const path = about["cause"] === "NoMatchingListenerHostname" ? "spec.hostnames" : "spec.parentRefs"
  const rows = Object.entries({ reason: textAt(about, "cause"), message: textAt(about, "message") }).filter(
    ([, value]) => value !== "",
  )
  return {
    cards: [cardOf(route)],
    rows: rows.map(([label, value]) => alone(fact(label, value), true)),
    field: say.startsWith("not/route-") ? fieldOf(route, path) : undefined,
    command,
  }
}

/** Undefined if a proxy serves the rule's route. */
export function unservedRoute({ route, key }: RouteRule, ctx: DiagnosisContext): Gate | undefined {
  const problem = ctx.blockersOf(key).find(isAboutRoute)
  if (!problem) return undefined
  const causes = rootCauses([problem], [], ctx).filter(({ say }) => say !== problem.say)
  const evidence = routeEvidence(route, problem, ctx)
  return {
    name: "route",
    state: "stopped",
    word: words("not-served"),
    sentences: [problem, ...causes.slice(0, 1)].map(wordsOf),
    evidence: evidence.rows.length > 0 ? evidence : undefined,
  }
}

/** From the rule's Service to the port of its Pods. */
export function gatesBehind(
  { route, key, service: { namespace, name, port }, fields }: RouteRule,
  ctx: DiagnosisContext,
): readonly Gate[] {
  const service = serviceAt(ctx, `services/${namespace}/${name}`)
  const later = [unreached("pods"), unreached("port")]
  if (!service) {
    const existing = ctx.list("services", namespace).map(nameOf)
    const namesake = namesakeEvidence(cardOf(route), namespace, name, ctx.list("services"))
    const evidence: Evidence = namesake
      ? {
          ...namesake,
          field: fieldOf(
            route,
            route["kind"] === "Ingress" ? "metadata.namespace" : fields.service.replace(/name$/, "namespace"),
          ),
        }
      : {
          cards: [cardOf(route), scopeCard(namespace)],
          rows: [
            pair(
              fact(words("backend"), name),
              fact(words("all-of", { kind: "Service" }), listed(existing, name)),
              false,
            ),
          ],
          field: fieldOf(route, fields.service),
          command: kubectl("get services", namespace),
        }
    return [
      {
        name: "service",
        state: "stopped",
        word: words("not-found"),
        sentences: [words("no-backend", { route: nameOf(route), name, namespace })],
        evidence,
      },
      ...later,
    ]
  }
  const denied = ctx
    .blockersOf(key)
    .find(({ say, about }) => say === "not/route-backend" && about["cause"] === "RefNotPermitted")
  if (denied && namespace !== textAt(route, "metadata", "namespace"))
    return [
      {
        name: "service",
        state: "stopped",
        word: words("refused"),
        sentences: [wordsOf(denied)],
        evidence: { ...routeEvidence(route, denied, ctx), field: fieldOf(route, fields.service) },
      },
      ...later,
    ]
  // A port that the Service lacks is the route's mistake.
  return backendGates(service, port, cardOf(route), ctx).map((gate) =>
    gate.name === "service" && gate.evidence
      ? { ...gate, evidence: { ...gate.evidence, field: fieldOf(route, fields.port) } }
      : gate,
  )
}

export const matchedRoute = ({ route, host, path }: RouteRule): Gate => ({
  name: "route",
  state: "passed",
  word: nameOf(route),
  sentences: [words("route-passed", { kind: textAt(route, "kind"), name: nameOf(route), address: host + path })],
})
