// Asks the router for the wires between the places that a connection passes.
import type { PathHop } from "../../../worker/protocol/request-path.ts"
import type { Rect } from "../../widgets/rect.ts"
import { routesOf } from "../../widgets/wires/router.ts"
import type { Shape } from "../../widgets/wires/shape.ts"
import type { Connection } from "../../widgets/wires/terrain.ts"
import type { PathLayout } from "./layout.ts"

type Hop = Pick<PathHop, "through" | "place" | "isReply">

/** A packet's move from one card to the next, on its way to `hop`. */
export interface Step<Of extends Hop> {
  readonly source: string
  readonly target: string
  readonly hop: Of
  readonly shape: Shape
}

/** Between the way out and the way back. */
const laneGap = 10
/** A wire may pass this far under the machines. */
const roomBelow = 12

/** The way out meets the left or upper part of its cards, and the way back the other, so that both can be seen. */
function connectionOf(source: string, target: string, start: Rect, end: Rect, isReply: boolean): Connection {
  const shift = isReply ? laneGap : 0
  const isLevel = start.y === end.y
  const partOf = (card: Rect): Rect =>
    isLevel
      ? { ...card, y: card.y + shift, height: card.height - laneGap }
      : { ...card, x: card.x + shift, width: card.width - laneGap }
  return {
    from: `${source} ${isReply}`,
    to: `${target} ${isReply}`,
    start: partOf(start),
    end: partOf(end),
    heading: isLevel ? "across" : start.y < end.y ? "down" : "up",
  }
}

/** A packet that moves between two cards again in the same direction of the connection uses the same wire. */
export function stepsOf<Of extends Hop>(layout: PathLayout, hops: readonly Of[]): readonly Step<Of>[] {
  const { cards, titles, machines, width, height } = layout
  const stops = hops.flatMap((hop) => [...hop.through, hop.place].map(({ id }) => ({ id, hop })))
  const wires = new Map<string, { readonly index: number; readonly source: string; readonly connection: Connection }>()
  const moves = stops.flatMap(({ id: target, hop }, i) => {
    const source = stops[i - 1]?.id ?? target
    const [start, end] = [cards.get(source), cards.get(target)]
    if (!start || !end || start === end) return []
    const key = [...[source, target].toSorted(), hop.isReply].join(" ")
    const wire = wires.get(key) ?? {
      index: wires.size,
      source,
      connection: connectionOf(source, target, start, end, hop.isReply),
    }
    wires.set(key, wire)
    return [{ source, target, hop, wire }]
  })
  const routes = routesOf(
    [...wires.values()].map(({ connection }) => connection),
    { width, height: height + roomBelow, obstacles: [...cards.values(), ...titles], frames: [...machines.values()] },
  )
  return moves.map(({ wire, ...move }) => {
    const shape = routes[wire.index] ?? { points: [] }
    return { ...move, shape: wire.source === move.source ? shape : { ...shape, points: shape.points.toReversed() } }
  })
}
