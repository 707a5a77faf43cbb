// Hands a view's links to the router.
import { equalJson, type Json } from "../../../../core/base/json.ts"
import type { Rect, Size } from "../../../widgets/rect.ts"
import { routesOf, type Route } from "../../../widgets/wires/router.ts"
import { segmentsAlong, type Connection, type Terrain } from "../../../widgets/wires/terrain.ts"
import { solidsIn, type Box } from "./sheet.ts"
import { textWidth } from "./text-width.ts"
import { phraseGap, rowWidth, spanWidth } from "./typeset.ts"
import { labelSize, type Link, type Wire } from "./wire.ts"

/** What the router was asked, and its answer. It keeps its identity while no card moves and no link changes its ends. */
export interface Routing {
  readonly terrain: Terrain
  readonly connections: readonly Connection[]
  readonly routes: readonly Route[]
}

export interface Wiring {
  readonly wires: readonly Wire[]
  readonly routing: Routing
}

interface Placed extends Size {
  readonly boxes: readonly Box[]
  readonly rects: ReadonlyMap<string, Rect>
  readonly links: readonly Link[]
}

const textGap = 6

/** What a box covers. A heading has no frame, so a wire may pass between its text and its buttons. */
export function inkOf({ rect, frame, lines, lead, padding, isCentred }: Box): readonly Rect[] {
  if (lines.length === 0) return []
  const isSpread = lines.some(({ phrases }) => phrases.some(({ align }) => align))
  if (frame !== "none" || isSpread) return [rect]
  const width =
    (lead ? spanWidth(lead) + phraseGap : 0) +
    Math.max(...lines.map(({ indent, phrases }) => indent + rowWidth(phrases)))
  const height = Math.max(
    lead ? spanWidth(lead) : 0,
    lines.reduce((sum, line) => sum + line.height, 0),
  )
  const text = {
    x: rect.x + (isCentred ? Math.floor((rect.width - width) / 2) : 0),
    y: rect.y + Math.floor((rect.height - height) / 2),
    width,
    height,
  }
  // Text without a frame needs more distance from a wire than a card does.
  const ink = { ...text, width: Math.min(width + textGap, rect.x + rect.width - text.x) }
  return padding.right > 0 ? [ink, { ...rect, x: rect.x + rect.width - padding.right, width: padding.right }] : [ink]
}

function terrainOf({ boxes, rects, width, height }: Placed): Terrain {
  const cards = boxes.flatMap(inkOf)
  const frames = boxes.filter(({ subject }) => subject !== undefined).map(({ rect }) => rect)
  return { width, height, obstacles: [...cards, ...solidsIn(rects)], frames }
}

function connectionOf(link: Link, rects: Placed["rects"]): Connection | undefined {
  const { from, to, anchor, heading, lane, label, purpose } = link
  const [start, end] = [rects.get(anchor ?? from), rects.get(to)]
  const size = label === undefined ? undefined : { width: textWidth(label, labelSize), height: labelSize }
  // The ways of requests are the picture. The cards also show calls and control.
  const isOptional = purpose === "call" || purpose === "control"
  return start && end && { from, to, start, end, heading, lane, isOptional, labelSize: size }
}

/** A link that has an end without a card is left out. */
export function wiringOf(placed: Placed, previous: Routing | undefined): Wiring {
  const links = placed.links.filter((link) => connectionOf(link, placed.rects))
  const permanent = links.filter(({ isOnDemand }) => !isOnDemand)
  const [terrain, connections] = [
    terrainOf(placed),
    permanent.flatMap((link) => connectionOf(link, placed.rects) ?? []),
  ]
  const isSame = (a: unknown, b: unknown): boolean => equalJson(a as Json, b as Json)
  const isUnchanged = previous && isSame(previous.terrain, terrain) && isSame(previous.connections, connections)
  const routing = isUnchanged ? previous : { terrain, connections, routes: routesOf(connections, terrain) }
  const wireOf = (link: Link): Wire => {
    const route = routing.routes[permanent.indexOf(link)]
    return route && !route.isCrowded ? { ...link, ...route } : { ...link, isOnDemand: true, points: [] }
  }
  return { routing, wires: links.map(wireOf) }
}

const laterRoutes = new WeakMap<Routing, Map<string, Route | undefined>>()

/** The route of a link that is not always drawn. It is found when it is first needed, around the wires that are. */
export function routeOf(link: Link, { rects, wires, routing }: Wiring & Pick<Placed, "rects">): Route {
  const known = laterRoutes.get(routing) ?? new Map<string, Route | undefined>()
  laterRoutes.set(routing, known)
  const connection = connectionOf(link, rects)
  const name = JSON.stringify(connection)
  if (connection && !known.has(name)) {
    const drawn = wires.flatMap((wire) => (wire.isOnDemand ? [] : { ...wire, segments: segmentsAlong(wire) }))
    const obstacles = [...routing.terrain.obstacles, ...drawn.flatMap(({ labelPlace }) => labelPlace ?? [])]
    known.set(name, routesOf([connection], { ...routing.terrain, obstacles }, drawn)[0])
  }
  return known.get(name) ?? { points: [] }
}

/** A wire that is on demand has no label, because the others of its card are routed without knowing of it. */
export const routed = (wire: Wire, wiring: Wiring & Pick<Placed, "rects">): Wire =>
  wire.isOnDemand ? { ...wire, ...routeOf({ ...wire, label: undefined }, wiring) } : wire
