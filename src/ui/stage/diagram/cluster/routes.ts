import type { GraphEdge, ObjectGraph } from "../../../../worker/protocol/diagram.ts"
import type { Sheet } from "../layout/sheet.ts"
import { across, alongLeft, arrowLength, type Wire } from "../layout/wire.ts"
import { isNamed } from "../named.ts"
import { centre, overlaps, type Point, type Rect } from "../rect.ts"
import type { ClusterFacts } from "./facts.ts"
import { hasTags } from "./membership.ts"

// A Service's wire rises to its own track in the channel below the nodes, runs along it,
// and climbs its own lane at the left edge of each node to the Pods.

/** The box of the empty band between the nodes and the Services. */
export const channelId = "channel"

const laneGap = 7

/** Edges from a Service to a Pod that is on a node. */
function endpointEdges({ objects, edges }: ObjectGraph): readonly (GraphEdge & { readonly node: string })[] {
  const nodeOf = new Map(objects.map(({ key, pod }) => [key, pod?.node]))
  return edges.flatMap((edge) => {
    const node = nodeOf.get(edge.to)
    return edge.type === "selects" && node ? [{ ...edge, node }] : []
  })
}

const servicesOf = (edges: readonly GraphEdge[]): readonly string[] => [...new Set(edges.map(({ from }) => from))]

/** The wires of the Cluster view: users and Ingresses to Services, and Services to Pods. */
export function clusterWires(facts: ClusterFacts, { rects: boxes, boxes: all }: Sheet): readonly Wire[] {
  const { graph, appearances, requests, named } = facts
  const isTagged = hasTags(facts)
  const keepsWires = (service: string): boolean =>
    isNamed(named, service) || (requests.byService.size === 1 && requests.byService.has(service))
  const cards = all.map(({ rect }) => rect)
  const entries: readonly Omit<Wire, "points">[] = [
    ...graph.edges.filter(({ type }) => type === "routes").map((edge) => ({ ...edge, requests: requests.along(edge) })),
    ...[...requests.byService].map(
      ([to, { answered, failed }]) =>
        ({
          from: "users",
          to,
          state: "active",
          requests: answered === 0 && failed > 0 ? "failing" : "succeeding",
        }) as const,
    ),
  ]
  const toServices = entries.flatMap((wire) => {
    const [from, to] = [boxes.get(wire.from), boxes.get(wire.to)]
    return from && to
      ? [{ ...wire, colour: appearances.get(wire.to)?.colour, points: entryRoute(from, to, cards) }]
      : []
  })
  const toPods = endpointWires(graph, boxes, isTagged).map((wire) => ({
    ...wire,
    isOnDemand: isTagged && !keepsWires(wire.from),
    colour: appearances.get(wire.from)?.colour,
    requests: requests.along(wire),
  }))
  return [...toServices, ...toPods]
}

/** Services whose wires are drawn one at a time share a track and a lane. */
function endpointWires(graph: ObjectGraph, boxes: ReadonlyMap<string, Rect>, sharesLanes: boolean): readonly Wire[] {
  const channel = boxes.get(channelId)
  if (!channel) return []
  const edges = endpointEdges(graph).flatMap((edge) => {
    const [service, pod, card] = [boxes.get(edge.from), boxes.get(edge.to), boxes.get(edge.node)]
    return service && pod && card ? [{ ...edge, service, pod, card }] : []
  })
  // The highest Pod gets the outermost lane, so that lanes cross as little as possible.
  const downwards = edges.toSorted((a, b) => a.pod.y - b.pod.y)
  return edges.map(({ from, to, state, node, service, pod, card }) => {
    const tracks = sharesLanes ? [from] : servicesOf(edges)
    const lanes = sharesLanes ? [from] : servicesOf(downwards.filter((edge) => edge.card.x === card.x))
    const podsLeft = boxes.get(podAreaId(node))?.x ?? pod.x
    const laneX = podsLeft - (sharesLanes ? arrowLength : 13) - laneGap * (lanes.length - 1 - lanes.indexOf(from))
    const trackY = Math.round(channel.y + (channel.height * (tracks.indexOf(from) + 1)) / (tracks.length + 1))
    return {
      from,
      to,
      state,
      points: [...toTrack(service, channel, trackY), { x: laneX, y: trackY }, ...toPod(pod, laneX, podsLeft)],
    }
  })
}

/** The box around the Pods of a node. */
export const podAreaId = (node: string): string => `pods-on:${node}`

/** A Service in a lower row leaves sideways and rises between the cards above it. */
function toTrack(service: Rect, channel: Rect, trackY: number): readonly Point[] {
  const { x, y } = centre(service)
  const depth = service.y - channel.y - channel.height
  if (depth < 8)
    return [
      { x, y: service.y },
      { x, y: trackY },
    ]
  const gapX = service.x - Math.min(9, 3 * Math.round(depth / (service.height + 6)))
  return [
    { x: service.x, y },
    { x: gapX, y },
    { x: gapX, y: trackY },
  ]
}

/** A Pod that is not first in its row is reached from above: an arrow from the left would seem to leave its neighbour. */
function toPod(pod: Rect, laneX: number, podsLeft: number): readonly Point[] {
  const { y } = centre(pod)
  if (pod.x <= podsLeft + 1)
    return [
      { x: laneX, y },
      { x: pod.x, y },
    ]
  const gap = { x: pod.x + arrowLength, y: pod.y - 2 }
  return [{ x: laneX, y: gap.y }, gap, { x: gap.x, y: pod.y + 4 }]
}

/** Straight across if no card is in the way, else underneath the cards in between. */
function entryRoute(from: Rect, to: Rect, cards: readonly Rect[]): readonly Point[] {
  const right = from.x + from.width
  if (to.x < right) return alongLeft(from, to)
  const between = { x: right + 2, y: to.y + 2, width: to.x - right - 4, height: to.height - 4 }
  const obstacles = cards.filter((card) => overlaps(card, between))
  if (obstacles.length === 0) return across(from, to)
  const below = Math.max(...obstacles.map(({ y, height }) => y + height)) + 3
  const [startY, endY] = [centre(from).y, to.y + to.height * 0.75]
  const [outX, inX] = [right + arrowLength, to.x - arrowLength]
  return [
    { x: right, y: startY },
    { x: outX, y: startY },
    { x: outX, y: below },
    { x: inX, y: below },
    { x: inX, y: endY },
    { x: to.x, y: endY },
  ]
}
