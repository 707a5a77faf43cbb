import {
  gatewayGroup,
  isGatewayRef,
  targetKey,
  type Condition,
  type Gateway,
  type HttpRoute,
  type ReferenceGrant,
} from "../../../../kubernetes/addons/gateway/types.ts"
import type { GraphKind, Reference } from "../contract.ts"

const failing = (conditions: readonly Condition[] = []): Condition | undefined =>
  conditions.find(({ type, status }) => status === "False" && type !== "Conflicted")

export const gateway: GraphKind<Gateway> = {
  kind: "Gateway",
  plural: `gateways.${gatewayGroup}`,
  role: "gateway",
  describe({ spec, status }) {
    const isProgrammed = status?.conditions?.some((each) => each.type === "Programmed" && each.status === "True")
    const problem = failing([
      ...(status?.listeners ?? []).flatMap(({ conditions }) => conditions),
      ...(status?.conditions ?? []),
    ])
    return {
      look: problem ? "notReady" : isProgrammed ? "ready" : "starting",
      status: status?.addresses?.[0]?.value ?? { say: problem ? "noAddress" : "noController" },
      detail: (spec?.listeners ?? []).map(({ protocol, port }) => `${protocol} :${port}`).join(", "),
      problem: problem?.message,
    }
  },
}

export const httpRoute: GraphKind<HttpRoute> = {
  kind: "HTTPRoute",
  plural: `httproutes.${gatewayGroup}`,
  role: "route",
  describe(route) {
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
    const toServices = rules
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .filter(({ kind = "Service" }) => kind === "Service")
      .map((backend): Reference => ({ key: `services/${targetKey(route, backend)}`, type: "routes" }))
    const split = rules.find(({ backendRefs = [] }) => backendRefs.length > 1)?.backendRefs ?? []
    const total = split.reduce((sum, { weight = 1 }) => sum + weight, 0) || 1
    const shares = split.map(({ name, weight = 1 }) => `${name} ${Math.round((100 * weight) / total)}%`).join(", ")
    return {
      look: problem ? "failed" : parents.length > 0 ? "ready" : "starting",
      status: hostnames.join(", ") || { say: "anyHost" },
      detail: parents.length > 0 ? shares || undefined : { say: "notAttached" },
      problem: problem?.message,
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
