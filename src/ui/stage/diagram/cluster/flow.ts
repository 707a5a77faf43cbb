// Decides which parts of the requests' way a layout draws.
import type { Entrance, NodePort } from "../../../../worker/protocol/visits.ts"
import type { Sheet } from "../layout/sheet.ts"
import { portsId } from "../visits/entrance-cards.ts"
import { allLinks, noVisits, reachedBy, type FlowLink } from "../visits/flow-links.ts"
import { podServices, withRole, type ClusterFacts } from "./facts.ts"

export interface Flow {
  readonly links: readonly FlowLink[]
  /** The stops that the drawn sources' requests can reach. */
  readonly reached: ReadonlySet<string>
  /** Those that get a card. */
  readonly entrances: readonly Entrance[]
  /** The Service that is drawn as a band across the nodes, if any. */
  readonly band: string | undefined
  /** False where the Services stand in areas, beside their Pods. */
  readonly hasServiceRow: boolean
}

interface Shape {
  readonly hasOneRowOfNodes: boolean
  readonly hasAreas: boolean
}

export function flowOf(sheet: Sheet, facts: ClusterFacts, { hasOneRowOfNodes, hasAreas }: Shape): Flow {
  const visits = { ...facts.visits, ...(!sheet.shows("users") && { sources: noVisits.sources }) }
  const links = allLinks(visits, facts.graph)
  const reached = reachedBy(visits, links)
  const ports = visits.entrances.filter((entrance): entrance is NodePort => entrance.type === "node-port")
  const isEntered = (port: NodePort): boolean => visits.sources.some(({ way }) => way[0]?.includes(port.id))
  const isInUse = ({ service }: NodePort): boolean =>
    ports.some((each) => each.service === service && reached.has(each.id))

  // Wires to a band would have to cross any other Service or route.
  const [service, ...others] = podServices(facts)
  const hasRoutes = sheet.shows("routes") && withRole(facts, "route").length > 0
  const canBand = hasOneRowOfNodes && sheet.shows("services") && others.length === 0 && !hasRoutes
  const hasPorts = sheet.shows("entrances") && ports.some((port) => port.service === service && isInUse(port))
  const knocksAtNode =
    sheet.isSubject("entrances") && facts.hosts.some(({ name, role }) => role === "worker" && reached.has(name))
  const band = canBand && (hasPorts || knocksAtNode || sheet.isSubject("agents")) ? service : undefined

  const isShown = (entrance: Entrance): boolean => {
    if (entrance.type === "tunnel") return true
    if (entrance.type === "balancer")
      return reached.has(entrance.id) || (sheet.isSubject("entrances") && facts.appearances.has(entrance.service))
    return band ? entrance.service === band : isEntered(entrance)
  }
  const entrances = sheet.shows("entrances") ? visits.entrances.filter(isShown) : []
  // Without a band, one card stands for a port on all nodes.
  const cardOf = (id: string): string => {
    const port = band
      ? undefined
      : entrances.find((each): each is NodePort => each.type === "node-port" && each.id === id)
    return port ? portsId(port) : id
  }
  return {
    links: links
      // A load balancer that nobody uses would seem to lead to the one port below it.
      .filter(({ from, to }) => to !== band || reached.has(from))
      .map((link) => ({ ...link, from: cardOf(link.from), to: cardOf(link.to) })),
    reached,
    entrances,
    band,
    hasServiceRow: !hasAreas,
  }
}
