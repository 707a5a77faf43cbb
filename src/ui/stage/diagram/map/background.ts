// A map of calls leaves out what only runs the system: CoreDNS, controllers, proxies, and the tools that deliver it.
import type { GraphObject } from "../../../../worker/protocol/diagram.ts"
import { cardOfStop } from "../../../../worker/protocol/map.ts"
import { isDelivery } from "./delivery-card.ts"
import type { MapFacts } from "./facts.ts"
import { isNamedKey, type Unit } from "./units.ts"

const dnsService = "services/kube-system/kube-dns"

/** By convention, a controller's namespace ends in "-system". Users see kube-system only if they ask for it. */
const isOfController = (namespace: string): boolean => namespace.endsWith("-system") && namespace !== "kube-system"

/** A Gateway's card stands for the Deployment that it owns, and an Ingress's for its controller. */
function proxiesIn({ graph: { objects, edges } }: MapFacts): ReadonlySet<string> {
  const gateways = new Set(objects.flatMap(({ key, role }) => (role === "gateway" ? key : [])))
  const hasIngress = objects.some(({ kind }) => kind === "Ingress")
  return new Set([
    ...edges.flatMap(({ from, to, type }) => (type === "owns" && gateways.has(from) ? to : [])),
    ...objects.flatMap(({ key, namespace }) => (hasIngress && namespace === "ingress-nginx" ? key : [])),
  ])
}

export function backgroundOf(
  facts: MapFacts,
  units: readonly Unit[],
  isDetailed: boolean,
): (object: GraphObject) => boolean {
  const { system, display } = facts
  const isAboutCalls = !isDetailed && display.parts.includes("users") && system.calls.length > 0
  const proxies = proxiesIn(facts)
  const stated = system.calls.filter(({ kind, from }) => kind !== "seen" && !proxies.has(from))
  const ends = [...stated.map(({ to = "" }) => to), ...system.entrances.map(({ key }) => key)]
  const used = new Set(ends.map((key) => cardOfStop(key, system.backends)))
  const usedNamespaces = new Set(units.flatMap(({ key, object }) => (used.has(key) ? object.namespace : [])))
  return (object) => {
    const { key, namespace } = object
    if (isNamedKey(facts, key) || display.include.includes(key)) return false
    if (key === dnsService) return true
    return (
      isAboutCalls &&
      (isDelivery(object) || proxies.has(key) || (isOfController(namespace) && !usedNamespaces.has(namespace)))
    )
  }
}
