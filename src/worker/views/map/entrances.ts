// The ways into a system from outside, and how simulated visitors would take each.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { rulesOf } from "../../../teaching/path/service/routes.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import type { MapEntrance } from "../../protocol/map.ts"
import { isExposed, serviceKeyOf, type Service } from "../calls/workloads.ts"
import type { System } from "./system.ts"

/** Visitors send HTTP, which a port for metrics or TLS would not answer as a page. */
function webPortOf({ spec }: Service): { readonly port: number; readonly nodePort?: number } | undefined {
  const ports = (spec?.ports ?? []).filter(({ protocol = "TCP" }) => protocol === "TCP")
  return ports.find(({ port, name }) => port === 80 || name === "http") ?? ports[0]
}

function targetOf(service: Service): string | undefined {
  const { metadata, spec, status } = service
  const { port, nodePort } = webPortOf(service) ?? {}
  const balancer = status?.loadBalancer?.ingress?.[0]?.ip
  if (port === undefined) return undefined
  if (balancer) return `${balancer}:${port}`
  return nodePort && spec?.type === "NodePort" ? `node:${nodePort}` : `${metadata.name}.${metadata.namespace}:${port}`
}

/** Visitors send no host name. If a route needs one, or has no controller, they go straight to its first Service. */
function targetOfRoute({ key }: GraphObject, { index, graph }: System): string | undefined {
  const object = index.all.get(key) as JsonObject | undefined
  const [published] = listAt(object, "status", "loadBalancer", "ingress")
  const takesAnyHost = listAt(object, "spec", "rules").some((rule) => textAt(rule, "host") === "")
  if (takesAnyHost && textAt(published, "ip")) return `${textAt(published, "ip")}:80`
  const attached = graph.edges.filter(({ from, type }) => from === key && type === "routes").map(({ to }) => to)
  const [service] = [key, ...attached]
    .filter((each) => !each.startsWith("services/") && index.all.has(each))
    .flatMap((route) => rulesOf(index.all.get(route) as JsonObject))
    .flatMap((rule): Service | [] => index.all.get(serviceKeyOf(rule.service)) ?? [])
  return service && targetOf(service)
}

export function entrancesOf(system: System): readonly MapEntrance[] {
  const routes = [...system.drawn.values()].filter(({ kind }) => kind === "Ingress" || kind === "Gateway")
  return [
    ...routes.map((route) => ({ key: route.key, type: route.kind, target: targetOfRoute(route, system) })),
    ...system.services.filter(isExposed).map((service) => ({
      key: serviceKeyOf(service.metadata),
      type: service.spec?.type === "ClusterIP" ? "externalIPs" : (service.spec?.type ?? ""),
      target: targetOf(service),
    })),
  ]
}
