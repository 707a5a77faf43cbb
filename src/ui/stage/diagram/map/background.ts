// A map of calls leaves out what only runs the system: CoreDNS, the proxies of routes, and the tools that deliver it.
import type { GraphObject } from "../../../../worker/protocol/diagram.ts"
import { cardOfStop } from "../../../../worker/protocol/map.ts"
import { proxiesIn } from "../../../../worker/protocol/proxies.ts"
import { dnsService } from "../../../tools/actions/offered-traffic.ts"
import { isDelivery } from "./delivery-card.ts"
import { isIncluded } from "../direction.ts"
import type { MapFacts } from "./facts.ts"
import { isNamedKey } from "./units.ts"

export function backgroundOf(facts: MapFacts, isDetailed: boolean): (object: GraphObject) => boolean {
  const { graph, system, display } = facts
  const isAboutCalls = !isDetailed && display.parts.includes("users") && system.calls.length > 0
  const proxies = proxiesIn(graph)
  // A proxy's manifest names its controller. The backends of its routes are only seen.
  const controllers = system.calls.flatMap(({ from, to, kind }) =>
    proxies.has(from) && kind !== "seen" && to ? cardOfStop(to, system.backends) : [],
  )
  return (object) => {
    const { key } = object
    if (isNamedKey(facts, key) || isIncluded(display, key)) return false
    return key === dnsService || (isAboutCalls && (isDelivery(object) || proxies.has(key) || controllers.includes(key)))
  }
}
