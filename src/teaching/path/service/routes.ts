// The rules of Ingresses and HTTPRoutes in one form, and the gates from a rule to its Pods.
import { listAt, nameOf, numberAt, textAt, textsAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { gatewayGroup, type HttpRoute } from "../../../kubernetes/addons/gateway/types.ts"
import type { Ingress } from "../../../kubernetes/addons/ingress-nginx/ingress.ts"
import { evidenceOf, sentencesOf } from "../../diagnosis/cause.ts"
import {
  cardOf,
  fact,
  fieldOf,
  kubectl,
  listed,
  namesakeEvidence,
  pair,
  scopeCard,
  type Evidence,
} from "../../diagnosis/evidence.ts"
import { serviceAt } from "../../diagnosis/facts/pods.ts"
import { words, wordsOf } from "../../diagnosis/phrases.ts"
import { rootCauses } from "../../diagnosis/root-causes.ts"
import type { DiagnosisContext } from "../../diagnosis/rule.ts"
import type { Gate } from "../contract.ts"
import { gateAt, unreached } from "../tracks.ts"
import { backendGates } from "./service-gates.ts"
import type { Match } from "../../../machine/containers/programs/gateway/config.ts"

export interface RouteRule {
  readonly route: JsonObject
  /** The route's own key. */
  readonly key: string
  /** "" for any. */
  readonly host: string
  readonly path: string
  readonly pathType: string
  /** An HTTPRoute's match, which may ask for more than a path. */
  readonly match?: Match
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
        match: match as Match,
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

/** Undefined if a proxy serves the rule's route. */
export function unservedRoute({ key }: RouteRule, ctx: DiagnosisContext): Gate | undefined {
  const problem = ctx.blockersOf(key).find(({ gate }) => gate === "route")
  if (!problem) return undefined
  const causes = rootCauses(problem.reasons).slice(0, 1)
  return {
    ...gateAt("route", problem),
    state: "stopped",
    word: words("not-served"),
    sentences: [...sentencesOf(problem), ...causes.map(wordsOf)],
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
  const denied = ctx.blockersOf(key).find(({ gate, subject }) => gate === "service" && subject === key)
  const evidence = evidenceOf(denied)
  if (denied && evidence && namespace !== textAt(route, "metadata", "namespace"))
    return [
      { ...gateAt("service", denied), evidence: { ...evidence, field: fieldOf(route, fields.service) } },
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
