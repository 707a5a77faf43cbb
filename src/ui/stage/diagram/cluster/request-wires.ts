// The wires along which requests travel in the Cluster view. They curve down from row to row, and enter a Pod from
// above. If another card is in the way, they descend in a lane at the left of its node.
import { groupBy } from "../../../../core/base/group.ts"
import { groupId, type Box, type Sheet } from "../layout/sheet.ts"
import { arrowLength, type Wire } from "../layout/wire.ts"
import { isNamed } from "../named.ts"
import { centre, overlaps, type Point, type Rect } from "../rect.ts"
import { drawnLinks, type FlowLink } from "../visits/flow-links.ts"
import { podAreaId, type ClusterFacts } from "./facts.ts"
import type { Flow } from "./flow.ts"
import { hasTags } from "./membership.ts"

/** The box of the empty band above the nodes, in which wires fan out. */
export const channelId = "channel"
/** The line below the nodes. */
export const floorId = "floor"

const laneGap = 6
/** From a Pod to a wire that descends between two columns. */
const innerLaneGap = 3
/** Between a wire and a card that it passes. */
const detourGap = 12
/** The wires of more Services than this cannot be followed by eye. */
const wiredMax = 2

const bottomOf = (rect: Rect): Point => ({ x: centre(rect).x, y: rect.y + rect.height })

export const isPod = (id: string): boolean => id.startsWith("pods/")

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
    return [
      ...members.map(([from]): FlowLink => ({ from, to: id, state: "active" })),
      ...own.map((link) => ({ ...link, from: id })),
    ]
  })
  return [...links.filter((link) => !isAbove(link)), ...joined]
}

export function requestWires(sheet: Sheet, facts: ClusterFacts, flow: Flow): readonly Wire[] {
  const { rects } = sheet
  const boxes = new Map(sheet.boxes.map((box) => [box.id, box]))
  // A Pod that has no node, or has it in the control plane's row, is out of the requests' way.
  const drawn = drawnLinks(flow.links, (id) => boxes.has(id)).filter(
    ({ to }) => boxes.get(to)?.parent !== groupId("tray"),
  )
  const stranded = facts.visits.sources
    .filter(({ id, way }) => boxes.has(id) && facts.appearances.get(way.at(-1)?.[0] ?? "")?.object.role === "service")
    .flatMap(({ id }) => (drawn.some(({ from }) => from === id) ? [] : id))
  const links = withJunctions(sheet, drawn, stranded)
  const isTagged = sheet.shows("services") && hasTags(facts) && flow.hasServiceRow
  const visited = new Set(links.filter(({ from, to }) => isPod(to) && flow.reached.has(from)).map(({ from }) => from))
  const keepsWires = (from: string): boolean =>
    !isTagged ||
    !from.startsWith("services/") ||
    isNamed(facts.named, from) ||
    (visited.size <= wiredMax && visited.has(from))
  const senders = [...new Set(links.filter(({ from, to }) => isPod(to) && keepsWires(from)).map(({ from }) => from))]
  const controlTop = rects.get(floorId)?.y ?? Infinity
  return links.flatMap((link): Wire | [] => {
    const [from, to, pod] = [rects.get(link.from), rects.get(link.to), boxes.get(link.to)]
    if (!from || !to) return []
    const isBand = link.from === flow.band
    const wire = { ...link, purpose: "flow", isVertical: true, isTunnel: link.from.startsWith("tunnel:") } as const
    if (!isPod(link.to) || !pod) {
      const start = bottomOf(from)
      const end = { x: link.to === flow.band ? start.x : centre(to).x, y: to.y }
      return { ...wire, points: [start, ...detour(sheet, start, end), end] }
    }
    const siblings = senders.filter((sender) =>
      links.some((each) => each.from === sender && boxes.get(each.to)?.parent === pod.parent),
    )
    const lane = Math.min(wiredMax - 1, Math.max(0, siblings.indexOf(link.from)))
    const sharing = links.filter((each) => each.to === link.to && senders.includes(each.from))
    const shift = 22 * (Math.max(0, sharing.indexOf(link)) - Math.max(0, sharing.length - 1) / 2)
    const descent = descentTo(sheet, pod, bottomOf(from).y, lane, shift)
    const start = isBand ? { x: descent[0]?.x ?? 0, y: bottomOf(from).y } : bottomOf(from)
    return {
      ...wire,
      points: [start, ...(isBand ? [] : detour(sheet, start, descent[0] ?? start)), ...descent],
      colour: senders.length > 1 || isTagged ? facts.appearances.get(link.from)?.colour : undefined,
      isOnDemand: !keepsWires(link.from) || to.y >= controlTop,
    }
  })
}

/** The corners that lead past a row which the wire skips. Behind a card of that row, it would seem to go through it. */
function detour({ boxes, pane }: Sheet, start: Point, end: Point): readonly Point[] {
  const skipped = boxes
    .filter(({ parent, isOverlay, lines, rect }) => !parent && !isOverlay && lines.length > 0 && rect.y > start.y)
    .map(({ rect }) => rect)
    .filter(({ y, height }) => y + height < end.y)
  const touches = (left: number, right: number): boolean =>
    skipped.some(({ x, width }) => x - detourGap < right && left < x + width + detourGap)
  if (!touches(Math.min(start.x, end.x), Math.max(start.x, end.x))) return []
  const lengthVia = (x: number): number => Math.abs(x - start.x) + Math.abs(x - end.x)
  const [x] = [end.x, start.x, ...skipped.flatMap((card) => [card.x - detourGap, card.x + card.width + detourGap])]
    .filter((each) => each > 0 && each < pane.width && !touches(each, each))
    .toSorted((a, b) => lengthVia(a) - lengthVia(b))
  if (x === undefined) return []
  return [
    { x, y: Math.min(...skipped.map(({ y }) => y)) },
    { x, y: Math.max(...skipped.map(({ y, height }) => y + height)) },
  ]
}

const subjectOfParent = ({ parent = "" }: Box): string => parent.slice(groupId("").length)

/** The corners from the level at which a wire has fanned out, to a Pod. `top` is where the wire starts. */
function descentTo(sheet: Sheet, pod: Box, top: number, lane: number, shift: number): readonly Point[] {
  const { rect } = pod
  const podArea = sheet.rects.get(podAreaId(subjectOfParent(pod))) ?? rect
  const channel = sheet.rects.get(channelId)
  const fannedOut = channel && top <= channel.y + channel.height ? channel.y + channel.height : podArea.y - 6
  const y = Math.max(top, Math.min(fannedOut, rect.y - arrowLength))
  const x = centre(rect).x + shift
  const isClearAt = (middle: number): boolean => {
    const above = { x: middle - 1, y, width: 2, height: rect.y - y }
    return !sheet.boxes.some((box) => box.subject === undefined && !box.isOverlay && overlaps(box.rect, above))
  }
  if (isClearAt(x))
    return [
      { x, y },
      { x, y: rect.y },
    ]
  const isInnerGapClear = rect.x > podArea.x + 1 && isClearAt(rect.x - innerLaneGap)
  const laneX = isInnerGapClear ? rect.x - innerLaneGap : podArea.x - arrowLength - laneGap * lane
  return [{ x: laneX, y }, ...fromLane(rect, laneX, podArea.x)]
}

/** A Pod that is not first in its row is reached from above: an arrow from the left would seem to leave its neighbour. */
function fromLane(pod: Rect, laneX: number, podsLeft: number): readonly Point[] {
  const y = pod.y + Math.min(16, pod.height / 2)
  if (pod.x <= podsLeft + 1)
    return [
      { x: laneX, y },
      { x: pod.x, y },
    ]
  const gap = { x: pod.x + arrowLength, y: pod.y - 3 }
  return [{ x: laneX, y: gap.y }, gap, { x: gap.x, y: pod.y + 4 }]
}
