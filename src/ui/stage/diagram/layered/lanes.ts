// The last step of a layered layout: a lane for each line. Lanes curve only between two ranks, where no card stands.
import { groupBy } from "../../../../core/base/group.ts"
import type { Link } from "../layout/wire.ts"
import type { Point, Rect } from "../../../widgets/rect.ts"
import type { DrawnLink } from "./graph.ts"

/** A stretch in the direction of the ranks. */
export interface Extent {
  readonly start: number
  readonly end: number
}

/** Where an item stands. `along` follows the ranks, and `across` is at right angles to them. */
export interface Placed {
  readonly along: Extent
  readonly centre: number
  readonly size: number
  readonly rank: Extent
}

interface Scene {
  readonly placed: ReadonlyMap<string, Placed>
  readonly rects: ReadonlyMap<string, Rect>
  readonly isVertical: boolean
}

/** A line meets a card no nearer than this to a corner. */
const cornerGap = 9
const pitchMax = { horizontal: 9, vertical: 16, besideBar: 20 }
/** A card inside a frame that is no further in than this has nothing before it. */
const insetMax = 16
/** A line runs straight for this long at its ends, so that its arrowhead or cross lies on it. */
const stub = 7

/** The card inside an open one at which a line ends, if the line can reach it. */
function innerEnd({ wire, to }: DrawnLink, outer: Placed, { rects, isVertical }: Scene): Placed | undefined {
  const rect = wire.to === to || isVertical ? undefined : rects.get(wire.to)
  if (!rect || rect.x - outer.along.start > insetMax) return undefined
  return { ...outer, along: { ...outer.along, start: rect.x }, centre: rect.y + rect.height / 2, size: rect.height }
}

/** `routes` has the items that each link passes. */
export function withLanes(
  links: readonly DrawnLink[],
  routes: readonly (readonly string[])[],
  scene: Scene,
): readonly Link[] {
  const { placed, isVertical } = scene
  const lines = links.flatMap((link, i) => {
    const route = routes[i] ?? []
    const stops = route.flatMap((id) => placed.get(id) ?? [])
    const [first, last] = [stops[0], stops.at(-1)]
    if (!first || !last) return []
    const isForward = route[0] === link.from
    const inner = isForward ? innerEnd(link, last, scene) : undefined
    return {
      link,
      route,
      isForward,
      first,
      lanes: stops.slice(1, -1),
      last: inner ?? last,
      lastId: inner ? link.wire.to : route.at(-1),
    }
  })
  type Line = (typeof lines)[number]
  /** Each line has a point of its own on a card's side, in the order of where the lines go. Those that share a lane share it. */
  const portsOn = (
    card: (line: Line) => Placed,
    cardId: (line: Line) => unknown,
    next: (line: Line) => Placed,
  ): ReadonlyMap<Line, number> =>
    new Map(
      [...groupBy(lines, (line) => String(cardId(line))).values()].flatMap((own) => {
        const keyOf = (line: Line): string => `${next(line).centre} ${line.isForward}`
        const keys = [...new Set(own.toSorted((a, b) => next(a).centre - next(b).centre).map(keyOf))]
        const hasBar = own.some(({ link }) => link.wire.isBlocked)
        return own.map((line) => {
          const { centre, size } = card(line)
          const pitch = Math.min(
            pitchMax[hasBar ? "besideBar" : isVertical ? "vertical" : "horizontal"],
            Math.max(0, size - 2 * cornerGap) / Math.max(1, keys.length - 1),
          )
          return [line, Math.round(centre + (keys.indexOf(keyOf(line)) - (keys.length - 1) / 2) * pitch)] as const
        })
      }),
    )
  const exits = portsOn(
    ({ first }) => first,
    ({ route }) => route[0],
    ({ lanes, last }) => lanes[0] ?? last,
  )
  const entries = portsOn(
    ({ last }) => last,
    ({ lastId }) => lastId,
    ({ lanes, first }) => lanes.at(-1) ?? first,
  )
  const at = (along: number, across: number): Point =>
    isVertical ? { x: Math.round(across), y: Math.round(along) } : { x: Math.round(along), y: Math.round(across) }
  return lines.map((line) => {
    const { link, first, lanes, last, isForward } = line
    const [exit = 0, entry = 0] = [exits.get(line), entries.get(line)]
    // A lane that is almost level with its end is moved there, so that the line has no kink.
    const levelled = (centre: number): number => (Math.abs(centre - entry) <= 2 ? entry : centre)
    const points = [
      at(first.along.end, exit),
      at(first.rank.end + (isForward ? 0 : stub), exit),
      ...lanes.flatMap(({ rank, centre }) => [at(rank.start, levelled(centre)), at(rank.end, levelled(centre))]),
      at(last.rank.start - (isForward ? stub : 0), entry),
      at(last.along.start, entry),
    ]
    const distinct = points.filter(({ x, y }, i) => x !== points[i - 1]?.x || y !== points[i - 1]?.y)
    return { ...link.wire, lane: { isVertical, points: isForward ? distinct : distinct.toReversed() } }
  })
}
