import {
  gatewayGroup,
  isGatewayRef,
  targetKey,
  type Condition,
  type Gateway,
  type HttpRoute,
  type ReferenceGrant,
  type RouteRule,
} from "../../../../kubernetes/addons/gateway/types.ts"
import { listAt, numberAt } from "../../../../core/base/json-path.ts"
import type { JsonObject } from "../../../../core/base/json.ts"
import type { Match } from "../../../../machine/containers/programs/gateway/config.ts"
import type { GraphKind, Reference } from "../contract.ts"

const failing = (conditions: readonly Condition[] = []): Condition | undefined =>
  conditions.find(({ type, status }) => status === "False" && type !== "Conflicted")

export const gateway: GraphKind<Gateway> = {
  kind: "Gateway",
  plural: `gateways.${gatewayGroup}`,
  role: "gateway",
  describe({ spec, status }) {
    const isProgrammed = status?.conditions?.some((each) => each.type === "Programmed" && each.status === "True")
    const unmet = failing([
      ...(status?.listeners ?? []).flatMap(({ conditions }) => conditions),
      ...(status?.conditions ?? []),
    ])
    // Every new Gateway waits for its load balancer, as a new Service does. That is no fault.
    const problem = unmet?.reason === "AddressNotAssigned" ? undefined : unmet
    return {
      look: problem ? "notReady" : isProgrammed ? "ready" : "starting",
      status: status?.addresses?.[0]?.value ?? { say: unmet ? "noAddress" : "noController" },
      detail: (spec?.listeners ?? [])
        .map(({ protocol, hostname = "", port }) => `${protocol} ${hostname}:${port}`)
        .join(", "),
    }
  },
}

/** "/search", or "POST /cart x-beta=on" for a match with a method and a header. */
function matchText({ path, method, headers = [], queryParams = [] }: Match): string {
  const values = [...headers, ...queryParams].map(({ name, value }) => `${name}=${value}`)
  return [method ?? [], path?.value ?? "/", values].flat().join(" ")
}

/** "web", or "web 90%, canary 10%" if the backends share the requests. */
function backendsText({ backendRefs = [] }: RouteRule): string {
  const total = backendRefs.reduce((sum, { weight = 1 }) => sum + weight, 0) || 1
  return backendRefs
    .map(({ name, weight = 1 }) => (backendRefs.length > 1 ? `${name} ${Math.round((100 * weight) / total)}%` : name))
    .join(", ")
}

const rulesShownMax = 4

/** How a route divides its requests: "/ → web · /search → search". Empty if all go to one Service, as its line shows. */
function divisionText(rules: readonly RouteRule[]): string {
  const forwarding = rules.filter(({ backendRefs = [] }) => backendRefs.length > 0)
  const matched = forwarding.map(({ matches = [{}] }) => matches.map(matchText).join(", "))
  const [first] = forwarding
  if (first && matched.join() === "/") return first.backendRefs?.length === 1 ? "" : backendsText(first)
  const texts = forwarding.map((rule, i) => `${matched[i]} → ${backendsText(rule)}`)
  return (texts.length > rulesShownMax ? [...texts.slice(0, rulesShownMax - 1), "…"] : texts).join(" · ")
}

export const httpRoute: GraphKind<HttpRoute> = {
  kind: "HTTPRoute",
  plural: `httproutes.${gatewayGroup}`,
  role: "route",
  describe(route, index) {
    const { hostnames = [], parentRefs = [], rules = [] } = route.spec ?? {}
    const parents = route.status?.parents ?? []
    const problem = failing(parents.flatMap(({ conditions }) => conditions))
    const isAcceptedBy = (key: string): boolean =>
      parents.some(
        ({ parentRef, conditions }) =>
          targetKey(route, parentRef) === key &&
          conditions.some(({ type, status }) => type === "Accepted" && status === "True"),
      )
    const toGateways = parentRefs.filter(isGatewayRef).map((parent): Reference => {
      const key = targetKey(route, parent)
      return { key: `${gateway.plural}/${key}`, type: "routes", reversed: true, inactive: !isAcceptedBy(key) }
    })
    const backends = rules
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .filter(({ kind = "Service" }) => kind === "Service")
      .map((backend) => ({ key: `services/${targetKey(route, backend)}`, port: backend.port }))
    const hasPort = ({ key, port }: (typeof backends)[number]): boolean => {
      const service = index.all.get(key) as JsonObject | undefined
      return !service || listAt(service, "spec", "ports").some((each) => numberAt(each, "port") === port)
    }
    const reached = new Set(backends.filter(hasPort).map(({ key }) => key))
    const toServices = backends.map(({ key }): Reference => ({ key, type: "routes", inactive: !reached.has(key) }))
    return {
      look: problem ? "failed" : parents.length > 0 ? "ready" : "starting",
      status: hostnames.join(", ") || { say: "anyHost" },
      detail: parents.length > 0 ? divisionText(rules) || undefined : { say: "notAttached" },
      references: [...toGateways, ...toServices],
    }
  },
}

export const referenceGrant: GraphKind<ReferenceGrant> = {
  kind: "ReferenceGrant",
  plural: `referencegrants.${gatewayGroup}`,
  role: "attachment",
  describe: ({ spec }) => ({
    status: { say: "grantsTo", about: { namespaces: (spec?.from ?? []).map(({ namespace }) => namespace).join(", ") } },
  }),
}
