// The ways into a system, and how simulated visitors would take each.
import { listAt, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { rulesOf } from "../../../teaching/path/service/routes.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import type { MapCall, MapEntrance, MapWorkload } from "../../protocol/map.ts"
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

function throughService(service: Service): MapEntrance {
  const type = service.spec?.type ?? "ClusterIP"
  return {
    key: serviceKeyOf(service.metadata),
    type: type === "ClusterIP" && isExposed(service) ? "externalIPs" : type,
    isExposed: isExposed(service),
    target: targetOf(service),
  }
}

/** Visitors send no host name. If a route needs one, or has no controller, they are offered at its first Service. */
function throughRoute({ key, kind }: GraphObject, { index, graph }: System): readonly MapEntrance[] {
  const object = index.all.get(key) as JsonObject | undefined
  const address = textAt(listAt(object, "status", "loadBalancer", "ingress")[0], "ip")
  const takesAnyHost = listAt(object, "spec", "rules").some((rule) => textAt(rule, "host") === "")
  const route = { key, type: kind, isExposed: true }
  if (takesAnyHost && address) return [{ ...route, target: `${address}:80` }]
  const attached = graph.edges.filter(({ from, type }) => from === key && type === "routes").map(({ to }) => to)
  const [service] = [key, ...attached]
    .filter((each) => !each.startsWith("services/") && index.all.has(each))
    .flatMap((each) => rulesOf(index.all.get(each) as JsonObject))
    .flatMap((rule): Service | [] => index.all.get(serviceKeyOf(rule.service)) ?? [])
  return [{ ...route, target: undefined }, ...(service && !isExposed(service) ? [throughService(service)] : [])]
}

/** How many workloads the calls of a card lead to. */
function reachOf(card: string, calls: readonly MapCall[], { cardOf }: System): number {
  const reached = new Set([card])
  for (const key of reached)
    for (const { from, to, kind } of calls) if (from === key && to && kind === "needed") reached.add(cardOf(to))
  return reached.size - 1
}

/** The Service whose calls lead to the most workloads, if any has calls. */
function frontOf(system: System, workloads: readonly MapWorkload[], calls: readonly MapCall[]): Service | undefined {
  const [front] = workloads
    .flatMap(({ key, service, isStore }) =>
      service && !isStore ? { service, reach: reachOf(key, calls, system) } : [],
    )
    .toSorted((a, b) => b.reach - a.reach)
  return front?.reach ? system.index.all.get(serviceKeyOf(front.service)) : undefined
}

/** The likeliest come first. A system that exposes nothing is entered at its front, from inside the cluster. */
export function entrancesOf(
  system: System,
  workloads: readonly MapWorkload[],
  calls: readonly MapCall[],
): readonly MapEntrance[] {
  const routes = [...system.drawn.values()].filter(({ kind }) => kind === "Ingress" || kind === "Gateway")
  const isBalanced = ({ type }: MapEntrance): number => Number(type === "LoadBalancer")
  const reach = ({ key }: MapEntrance): number => reachOf(system.cardOf(key), calls, system)
  const entrances = [
    ...routes.flatMap((route) => throughRoute(route, system)),
    ...system.services
      .filter(isExposed)
      .map(throughService)
      .toSorted((a, b) => isBalanced(b) - isBalanced(a) || reach(b) - reach(a)),
  ]
  const front = entrances.some(({ target }) => target) ? undefined : frontOf(system, workloads, calls)
  return front ? [...entrances, throughService(front)] : entrances
}
