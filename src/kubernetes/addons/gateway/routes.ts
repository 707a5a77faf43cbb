// Decides which listeners an HTTPRoute attaches to, and translates its rules for the proxy.
import { keyOf } from "../../../core/api/meta.ts"
import { fromObject, matches } from "../../../core/api/selectors.ts"
import { parseDuration } from "../../../core/base/duration.ts"
import { coversHost, type ProxyEndpoint, type ProxyRule } from "../../../machine/containers/programs/gateway/config.ts"
import { compiled } from "../../../machine/shell/commands/patterns.ts"
import { isProblem, resolveBackend } from "./references.ts"
import {
  gatewayGroup,
  named,
  type Gateway,
  type HttpRoute,
  type Listener,
  type Problem,
  type Reference,
  type RouteFilter,
  type RouteRule,
  type Snapshot,
} from "./types.ts"

export interface Attachment {
  readonly listener: Listener
  /** The hostnames that both the listener and the route cover. */
  readonly hostnames: readonly string[]
}

export const isHttp = ({ protocol }: Listener): boolean => protocol === "HTTP" || protocol === "HTTPS"

export const isHttpRouteKind = ({ group = gatewayGroup, kind }: { group?: string; kind: string }): boolean =>
  group === gatewayGroup && kind === "HTTPRoute"

export function takesHttpRoutes(listener: Listener): boolean {
  const kinds = listener.allowedRoutes?.kinds ?? []
  return isHttp(listener) && (kinds.length === 0 || kinds.some(isHttpRouteKind))
}

/** The listeners that one parent reference attaches to, or why there are none. */
export function attach(
  route: HttpRoute,
  { sectionName, port }: Reference,
  gateway: Gateway,
  snapshot: Snapshot,
): readonly Attachment[] | Problem {
  const meant = gateway.spec.listeners.filter(
    (listener) => (sectionName ?? listener.name) === listener.name && (port ?? listener.port) === listener.port,
  )
  if (meant.length === 0) {
    const desired = [sectionName && `named ${sectionName}`, port && `on port ${port}`].filter(Boolean).join(" ")
    return { reason: "NoMatchingParent", message: `Gateway ${keyOf(gateway)} has no listener ${desired}` }
  }
  const namespace = route.metadata.namespace ?? ""
  const allowing = meant.filter((each) => takesHttpRoutes(each) && allowsNamespace(each, gateway, namespace, snapshot))
  if (allowing.length === 0)
    return {
      reason: "NotAllowedByListeners",
      message: `No listener of Gateway ${keyOf(gateway)} allows HTTPRoutes from namespace ${namespace}`,
    }
  const attachments = allowing
    .map((listener) => ({ listener, hostnames: intersect(listener.hostname ?? "", route.spec.hostnames ?? []) }))
    .filter(({ hostnames }) => hostnames.length > 0)
  if (attachments.length === 0)
    return {
      reason: "NoMatchingListenerHostname",
      message: `No hostname of the route matches ${allowing.map(({ hostname }) => hostname).join(" or ")}`,
    }
  return unsupportedIn(route) ?? attachments
}

function allowsNamespace({ allowedRoutes }: Listener, gateway: Gateway, name: string, snapshot: Snapshot): boolean {
  const { from = "Same", selector } = allowedRoutes?.namespaces ?? {}
  if (from !== "Selector") return from === "All" || name === gateway.metadata.namespace
  const parsed = selector && fromObject(selector)
  return parsed?.ok === true && matches(parsed.value, named(snapshot.namespaces, name)?.metadata.labels)
}

function intersect(listener: string, hostnames: readonly string[]): readonly string[] {
  if (hostnames.length === 0) return [listener]
  return hostnames.flatMap((name) => (coversHost(listener, name) ? name : coversHost(name, listener) ? listener : []))
}

const simulatedFilters = [
  "RequestHeaderModifier",
  "ResponseHeaderModifier",
  "RequestRedirect",
  "URLRewrite",
  "RequestMirror",
]

function unsupportedIn({ spec: { rules = [] } }: HttpRoute): Problem | undefined {
  const unsupported = (message: string): Problem => ({ reason: "UnsupportedValue", message })
  const backendFilters = rules.flatMap(({ backendRefs = [] }) => backendRefs.flatMap(({ filters = [] }) => filters))
  const filter = [...rules.flatMap(({ filters = [] }) => filters), ...backendFilters].find(
    ({ type }) => !simulatedFilters.includes(type),
  )
  if (filter) return unsupported(`The ${filter.type} filter is not simulated`)
  if (backendFilters.some(({ requestMirror }) => requestMirror))
    return unsupported("The RequestMirror filter is not simulated inside backendRefs")
  const pattern = rules
    .flatMap((rule) => rule.matches ?? [])
    .flatMap(({ path = {}, headers = [], queryParams = [] }) => [path, ...headers, ...queryParams])
    .find(({ type, value = "" }) => type === "RegularExpression" && !compiled(value, 0))
  return pattern && unsupported(`${pattern.value} is not a valid regular expression`)
}

/** An invalid backend keeps its weight: its share of the requests gets status 500. */
export function translateRules(
  route: HttpRoute,
  snapshot: Snapshot,
): { readonly rules: readonly ProxyRule[]; readonly problems: readonly Problem[] } {
  const problems: Problem[] = []
  const endpointsOf = (reference: Reference): readonly ProxyEndpoint[] | undefined => {
    const resolved = resolveBackend(route, reference, snapshot)
    if (!isProblem(resolved)) return resolved
    problems.push(resolved)
    return undefined
  }
  const translate = ({ matches: own = [], filters = [], backendRefs = [], timeouts }: RouteRule): ProxyRule => {
    const timeoutMicros = timeoutOf(timeouts)
    return {
      matches: own.length > 0 ? own : [{}],
      filters,
      backends: backendRefs.map((backend) => {
        const endpoints = endpointsOf(backend)
        return { weight: backend.weight ?? 1, filters: backend.filters ?? [], ...(endpoints && { endpoints }) }
      }),
      mirrors: filters.flatMap(({ requestMirror: mirror }) =>
        mirror ? { share: shareOf(mirror), endpoints: endpointsOf(mirror.backendRef) ?? [] } : [],
      ),
      ...(timeoutMicros === undefined ? {} : { timeoutMicros }),
    }
  }
  return { rules: (route.spec.rules ?? []).map(translate), problems }
}

/** Without retries both timeouts cover the same time, so the shorter one applies. Zero turns a timeout off. */
function timeoutOf({ request, backendRequest }: RouteRule["timeouts"] = {}): number | undefined {
  const given = [request, backendRequest].flatMap((text) => parseDuration(text ?? "") ?? [])
  const enabled = given.filter((micros) => micros > 0)
  return enabled.length > 0 ? Math.min(...enabled) : given[0]
}

const shareOf = ({ percent = 100, fraction }: NonNullable<RouteFilter["requestMirror"]>): number =>
  fraction ? fraction.numerator / (fraction.denominator ?? 100) : percent / 100
