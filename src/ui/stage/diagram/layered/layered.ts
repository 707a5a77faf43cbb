// Draws a graph in ranks, from the left or from the top. Its size follows from the ranks alone, so that many arrangements
// can be compared before one is ordered and placed.
import { derived } from "../../../../core/base/memo.ts"
import type { Block } from "../layout/block.ts"
import type { Card } from "../layout/content.ts"
import type { Sheet } from "../layout/sheet.ts"
import type { Link } from "../layout/wire.ts"
import type { Rect, Size } from "../../../widgets/rect.ts"
import type { Graph } from "./graph.ts"
import { centresOf, lengthOf, type Slot, type Strip } from "./offsets.ts"
import { hopsOf, orderedRanks } from "./order.ts"
import { rankingOf, type Item, type Ranking, type RankOptions } from "./ranks.ts"
import { withLanes, type Extent, type Placed } from "./lanes.ts"

export interface Arrangement extends RankOptions {
  readonly isVertical: boolean
  /** Between two ranks. */
  readonly gap: number
  /** Between two cards of a rank. */
  readonly spacing: number
}

export interface Contents {
  readonly blocks: ReadonlyMap<string, Block>
  /** The title of an area's frame. An area without one has no frame. */
  readonly titleOf?: (area: string) => Card | undefined
}

/** Between the frame of an area and its cards. */
const framePadding = 8
const laneWidth = 8
/** A lane gives way less readily than a card, so that long lines stay straight. */
const laneWeight = 2

const placeName = (id: string, rank: number): string => `place of ${id} in rank ${rank}`

const rankingsOf = derived<Graph, Map<string, Ranking>>(() => new Map())

export function cachedRanking(graph: Graph, options: RankOptions): Ranking {
  const [known, key] = [rankingsOf(graph), `${options.capacity} ${options.isBundled}`]
  const ranking = known.get(key) ?? rankingOf(graph, options)
  known.set(key, ranking)
  return ranking
}

/** An area's stretch across the ranks. */
interface Band extends Extent {
  readonly area: string
  readonly title: (Size & { readonly card: Card }) | undefined
  /** The ranks that its frame spans. */
  readonly firstRank: number
  readonly lastRank: number
}

export function layered(sheet: Sheet, graph: Graph, { blocks, titleOf }: Contents, arrangement: Arrangement): Block {
  const { isVertical, gap, spacing } = arrangement
  const ranking = cachedRanking(graph, arrangement)
  const along = (size: Size | undefined): number => (isVertical ? size?.height : size?.width) ?? 0
  const across = (size: Size | undefined): number => (isVertical ? size?.width : size?.height) ?? 0
  const rectOf = (from: Extent, to: Extent): Rect => {
    const [x, y] = isVertical ? [to, from] : [from, to]
    return { x: x.start, y: y.start, width: x.end - x.start, height: y.end - y.start }
  }
  const slotsIn = (rank: readonly Item[], area: string): readonly Slot[] =>
    rank
      .filter((item) => item.area === area)
      // A lane takes the same room wherever it stands, so that the order does not change the size.
      .map(({ id, node }) => ({
        id,
        size: node ? across(blocks.get(id)) + spacing : laneWidth,
        weight: node ? 1 : laneWeight,
      }))
  const titleRoom = ({ title, firstRank }: Pick<Band, "title" | "firstRank">, rank: number): number =>
    title && rank === firstRank ? across(title) + 4 : 0

  // Without a frame, the free room of the outermost cards lies outside the band.
  const insetOf = (title: Band["title"]): number => (title ? framePadding / 2 : -spacing / 2)

  const areas = [...new Set(graph.nodes.map((node) => node.area ?? ""))]
  const bands: Band[] = []
  for (const area of areas) {
    const isMember = ({ node }: Item): boolean => (node?.area ?? "") === area && node !== undefined && !node.isEntrance
    const [firstRank, lastRank] = [
      ranking.ranks.findIndex((rank) => rank.some(isMember)),
      ranking.ranks.findLastIndex((rank) => rank.some(isMember)),
    ]
    const card = firstRank < 0 ? undefined : titleOf?.(area)
    const title = card && { card, width: sheet.naturalWidth(card), height: sheet.heightOf(card, Infinity) }
    const needs = ranking.ranks.map((rank, i) => lengthOf(slotsIn(rank, area)) + titleRoom({ title, firstRank }, i))
    const start = bands.length > 0 ? (bands.at(-1)?.end ?? 0) + Math.max(spacing, framePadding) : 0
    bands.push({
      area,
      title,
      firstRank,
      lastRank,
      start,
      end: start + Math.max(0, Math.max(...needs) + 2 * insetOf(title)),
    })
  }
  const margin = bands.some(({ title }) => title) ? framePadding : 0
  const extents: Extent[] = []
  for (const [i, rank] of ranking.ranks.entries()) {
    const titles = bands.flatMap(({ title, firstRank }) => (firstRank === i ? along(title) : []))
    const start = i > 0 ? (extents.at(-1)?.end ?? 0) + gap + margin : margin
    extents.push({ start, end: start + Math.max(...titles, ...rank.map(({ id }) => along(blocks.get(id)))) })
  }
  const whole = rectOf(
    { start: 0, end: (extents.at(-1)?.end ?? 0) + margin },
    { start: 0, end: bands.at(-1)?.end ?? 0 },
  )

  function place(origin: Rect, parent: string | undefined): readonly Link[] {
    const [alongOrigin, acrossOrigin] = isVertical ? [origin.y, origin.x] : [origin.x, origin.y]
    const shifted = ({ start, end }: Extent, by: number): Extent => ({ start: start + by, end: end + by })
    const ranks = orderedRanks(ranking, {
      areas,
      keepsOrder: graph.keepsOrder,
      placeBefore: (id, rank) => sheet.recall(placeName(id, rank)),
    })
    const strips = ranks.flatMap((rank, i) =>
      bands.map((band): Strip => {
        const inset = insetOf(band.title)
        return {
          slots: slotsIn(rank, band.area),
          start: band.start + inset + titleRoom(band, i),
          end: band.end - inset,
        }
      }),
    )
    const centres = centresOf(strips, hopsOf(ranking))
    if (!graph.keepsOrder)
      for (const [i, rank] of ranks.entries())
        for (const [place, { id }] of rank.entries()) sheet.remember(placeName(id, i), place)
    const subjectOf = (area: string): string => `namespace:${area}`
    for (const { area, title, firstRank, lastRank, ...band } of bands) {
      if (!title) continue
      const span = {
        start: (extents[firstRank]?.start ?? 0) - framePadding,
        end: (extents[lastRank]?.end ?? 0) + framePadding,
      }
      const frame = rectOf(shifted(span, alongOrigin), shifted(band, acrossOrigin))
      sheet.group(subjectOf(area), frame, { frame: "group" })
      sheet.place(
        title.card,
        { x: frame.x + framePadding, y: frame.y + framePadding - 2, width: title.width },
        subjectOf(area),
      )
    }
    const placed = new Map<string, Placed>()
    const inner = ranks.flatMap((items, i) => {
      const rank = shifted(extents[i] ?? { start: 0, end: 0 }, alongOrigin)
      const widest = Math.max(0, ...items.map(({ id }) => (blocks.get(id)?.stretches ? along(blocks.get(id)) : 0)))
      return items.flatMap(({ id, area, node }) => {
        const block = blocks.get(id)
        const size = across(block)
        const start = Math.round(acrossOrigin + (centres.get(id) ?? 0) - size / 2)
        const own = { start: rank.start, end: rank.start + (block?.stretches && !isVertical ? widest : along(block)) }
        placed.set(id, { along: own, centre: start + size / 2, size, rank })
        const isFramed = !node?.isEntrance && bands.some((band) => band.area === area && band.title)
        return block?.place(rectOf(own, { start, end: start + size }), isFramed ? subjectOf(area) : parent) ?? []
      })
    })
    return [...inner, ...withLanes(graph.links, ranking.routes, { placed, rects: sheet.rects, isVertical })]
  }

  return { width: whole.width, height: whole.height, place }
}
