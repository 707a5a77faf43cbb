// The links along which requests travel in the Cluster view, down from row to row.
import { groupBy } from "../../../../core/base/group.ts"
import { centre } from "../../../widgets/rect.ts"
import { groupId, type Sheet } from "../layout/sheet.ts"
import type { Link } from "../layout/wire.ts"
import { isNamed } from "../named.ts"
import { drawnLinks, type FlowLink } from "../visits/flow-links.ts"
import type { ClusterFacts } from "./facts.ts"
import type { Flow } from "./flow.ts"
import { isSlotsCard } from "./folded-pods.ts"

/** The box of the empty band above the nodes, in which wires fan out. */
export const channelId = "channel"
/** The line below the nodes. */
export const floorId = "floor"

/** The wires of more Services than this can be followed by eye only if they lead to few Pods. */
const wiredMax = { services: 2, pods: 8 }

const isPod = (id: string): boolean => id.startsWith("pods/") || isSlotsCard(id)

/**
 * Cards with the same several targets share a junction, which stands for the hidden Service. The wires of `stranded`
 * sources end at one, because their Service has no Pod to send to.
 */
function withJunctions(sheet: Sheet, links: readonly FlowLink[], stranded: readonly string[]): readonly FlowLink[] {
  const channel = sheet.rects.get(channelId)
  const isAbove = ({ from, to }: FlowLink): boolean =>
    channel !== undefined && isPod(to) && !from.startsWith("services/") && !from.startsWith("tunnel:")
  const targets = [...groupBy(links.filter(isAbove), ({ from }) => from), ...stranded.map((id) => [id, []] as const)]
  const alike = groupBy(targets, ([, own]) => own.map(({ to }) => to).join(" "))
  const joined = [...alike.values()].flatMap((members): readonly FlowLink[] => {
    const [first, own] = members[0] ?? ["", []]
    if ((members.length < 2 && own.length > 0) || !channel) return members.flatMap(([, each]) => each)
    const id = `junction:${first}`
    const place = { x: centre(sheet.rects.get(first) ?? channel).x, y: channel.y + channel.height * 0.45, width: 1 }
    sheet.place({ id, frame: "none", rows: [], isOverlay: true }, { ...place, height: 1 })
    // Its wires meet in one point.
    sheet.rects.set(id, { x: Math.floor(place.x), y: Math.round(place.y), width: 0, height: 0 })
    return [
      ...members.map(([from]): FlowLink => ({ from, to: id, state: "active" })),
      ...own.map((link) => ({ ...link, from: id })),
    ]
  })
  return [...links.filter((link) => !isAbove(link)), ...joined]
}

/** The Services whose wires to their Pods are always drawn: all, if there are few, or else those that matter most. */
function wiredServices(links: readonly FlowLink[], { named }: ClusterFacts, { reached }: Flow): ReadonlySet<string> {
  const toPods = links.filter(({ from, to }) => from.startsWith("services/") && isPod(to))
  const servicesOf = (some: readonly FlowLink[]): readonly string[] => [...new Set(some.map(({ from }) => from))]
  const areFew = (some: readonly FlowLink[]): boolean =>
    servicesOf(some).length <= wiredMax.services || some.length <= wiredMax.pods
  const few = [toPods, toPods.filter(({ from }) => reached.has(from))].find(areFew) ?? []
  return new Set(servicesOf([...few, ...toPods.filter(({ from }) => isNamed(named, from))]))
}

export function requestLinks(sheet: Sheet, facts: ClusterFacts, flow: Flow): readonly Link[] {
  const { rects, folded } = sheet
  const boxes = new Map(sheet.boxes.map((box) => [box.id, box]))
  // Of the links to Pods that share a card, an active one is drawn.
  const toCards = flow.links
    .map((link) => ({ ...link, to: folded.get(link.to) ?? link.to }))
    .toSorted((a, b) => Number(a.state === "active") - Number(b.state === "active"))
  // A Pod that has no node is out of the requests' way.
  const drawn = drawnLinks(folded.size > 0 ? toCards : flow.links, (id) => boxes.has(id)).filter(
    ({ to }) => boxes.get(to)?.parent !== groupId("tray"),
  )
  const stranded = facts.visits.sources
    .filter(({ id, way }) => boxes.has(id) && facts.appearances.get(way.at(-1)?.[0] ?? "")?.object.role === "service")
    .flatMap(({ id }) => (drawn.some(({ from }) => from === id) ? [] : id))
  const links = withJunctions(sheet, drawn, stranded)
  const wired = wiredServices(links, facts, flow)
  const hasEndpoints = (service: string): boolean =>
    flow.links.some(({ from, state }) => from === service && state === "active")
  const controlTop = rects.get(floorId)?.y ?? Infinity
  return links.map((link) => {
    const { from, to } = link
    const isSpare = (from.startsWith("services/") && !wired.has(from)) || (rects.get(to)?.y ?? 0) >= controlTop
    // A proxy answers by itself if a route's Service has no Pod, so the lost request ends before this link.
    const [start, end] = [from, to].map((key) => facts.appearances.get(key)?.object)
    const leadsNowhere =
      start?.role === "route" && end?.role === "service" && end.look === "failed" && !hasEndpoints(to)
    return {
      ...link,
      ...(leadsNowhere && { state: "broken" }),
      purpose: "flow",
      heading: "down",
      isTunnel: from.startsWith("tunnel:"),
      isOnDemand: isPod(to) && isSpare,
    }
  })
}
