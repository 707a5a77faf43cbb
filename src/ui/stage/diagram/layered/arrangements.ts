// Chooses how a graph is arranged in the room that it has.
import { derived, memoised } from "../../../../core/base/memo.ts"
import { packed, type Block } from "../layout/block.ts"
import type { Sheet } from "../layout/sheet.ts"
import type { Size } from "../../../widgets/rect.ts"
import { componentsOf, type Graph } from "./graph.ts"
import { cachedRanking, layered, type Arrangement, type Contents } from "./layered.ts"
import { fullestOf } from "./ranks.ts"

/** How far a layout may go in order to fit: from the left only, also from the top, or also with full ranks split. */
export type Effort = "plain" | "turned" | "wrapped"

export interface Fitting {
  readonly room: Size
  readonly effort: Effort
  /** The least and the most room between ranks, and between the cards of one. */
  readonly gaps: readonly [min: number, max: number]
  readonly spacings: readonly [min: number, max: number]
}

const cachedComponents = derived((graph: Graph) => componentsOf(graph))

/** From the top, a rank is only as deep as a card is high, and its lines need less room. */
const verticalGapShare = 0.7
/** With more lanes than this in one rank, the lines from one card share theirs. */
const lanesMax = 7
const capacitiesMax = 8

function arrangementsOf(graph: Graph, { effort, gaps: [gap], spacings: [spacing] }: Fitting): readonly Arrangement[] {
  const rankings = cachedComponents(graph).map((each) => cachedRanking(each, { capacity: Infinity, isBundled: false }))
  const fullest = Math.max(1, ...rankings.map(fullestOf))
  const lanes = Math.max(
    0,
    ...rankings.flatMap(({ ranks }) => ranks.map((rank) => rank.filter(({ node }) => !node).length)),
  )
  const lower = Array.from({ length: Math.min(capacitiesMax, fullest - 1) }, (_, i) => i + 1).toReversed()
  return (effort === "wrapped" ? [Infinity, ...lower] : [Infinity]).flatMap((capacity) =>
    (effort === "plain" ? [false] : [false, true]).map((isVertical) => ({
      capacity,
      isVertical,
      isBundled: capacity < Infinity || lanes > lanesMax,
      gap: isVertical ? Math.round(gap * verticalGapShare) : gap,
      spacing,
    })),
  )
}

export const fits = ({ width, height }: Size, room: Size): boolean => width <= room.width && height <= room.height

/** Panning up and down is easier than panning sideways. */
const excessOf = ({ width, height }: Size, room: Size): number =>
  Math.max(1, width / room.width) ** 4 * Math.max(1, height / room.height)

/** The first that fits, or else the one that exceeds the room least. */
export function bestOf<T>(
  choices: readonly T[],
  blockOf: (choice: T) => Block,
  room: Size,
): readonly [T, Block] | undefined {
  let best: readonly [T, Block] | undefined
  for (const choice of choices) {
    const block = blockOf(choice)
    if (fits(block, room)) return [choice, block]
    if (!best || excessOf(block, room) < excessOf(best[1], room)) best = [choice, block]
  }
  return best
}

const step = 4

/** The arrangement that fits best, with the room that is left between its cards. */
function bestArrangement(
  graph: Graph,
  fitting: Fitting,
  blockOf: (arrangement: Arrangement) => Block,
): Arrangement | undefined {
  const { room, gaps, spacings } = fitting
  const [tightest, block] = bestOf(arrangementsOf(graph, fitting), blockOf, room) ?? []
  if (!tightest || !block) return undefined
  const limit = { width: Math.max(room.width, block.width), height: Math.max(room.height, block.height) }
  let roomiest = tightest
  const gapMax = tightest.isVertical ? gaps[1] * verticalGapShare : gaps[1]
  // The two grow in turn, so that neither takes all the room.
  for (let canGrow = true; canGrow;) {
    canGrow = false
    for (const [name, max, by] of [
      ["gap", gapMax, 2 * step],
      ["spacing", spacings[1], step],
    ] as const) {
      const arrangement = { ...roomiest, [name]: roomiest[name] + by }
      const wider = arrangement[name] <= max ? blockOf(arrangement) : undefined
      if (!wider || !fits(wider, limit)) continue
      roomiest = arrangement
      canGrow = true
    }
  }
  return roomiest
}

const structureOf = derived(({ nodes, links }: Graph): string =>
  JSON.stringify([
    nodes.map(({ id, area, isEntrance }) => [id, area, isEntrance]),
    links.map(({ from, to, isReversed }) => [from, to, isReversed]),
  ]),
)

/** By the structure of a graph, and then by its sizes. A change of health alters neither, so it needs no search. */
const knownArrangements = memoised(() => new Map<string, Arrangement | undefined>(), 200, Infinity)
const sizesMax = 200

/** The graph's parts side by side. */
export function arranged(sheet: Sheet, graph: Graph, contents: Contents, fitting: Fitting): Block {
  const blockOf = (arrangement: Arrangement): Block =>
    packed(
      cachedComponents(graph).map((component) => layered(sheet, component, contents, arrangement)),
      fitting.room.width,
      arrangement.spacing + step,
    )
  const titles = [...new Set(graph.nodes.map(({ area = "" }) => area))].flatMap(
    (area) => contents.titleOf?.(area) ?? [],
  )
  const sizes = JSON.stringify([
    fitting,
    graph.nodes.map(({ id }) => [contents.blocks.get(id)?.width, contents.blocks.get(id)?.height]),
    titles.map((title) => [sheet.naturalWidth(title), sheet.heightOf(title, Infinity)]),
  ])
  const known = knownArrangements(structureOf(graph))
  if (known.size > sizesMax) known.clear()
  if (!known.has(sizes)) known.set(sizes, bestArrangement(graph, fitting, blockOf))
  const arrangement = known.get(sizes)
  return arrangement ? blockOf(arrangement) : packed([], 0, 0)
}
