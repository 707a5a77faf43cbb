// The rows above the nodes, in the order in which a request passes them: who sends it, the way in, routes and Services.
import type { Entrance } from "../../../../worker/protocol/visits.ts"
import { objectCard } from "../cards/object-card.ts"
import { lineWidth, wrap, type Area } from "../layout/arrange.ts"
import type { Card } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { centre } from "../../../widgets/rect.ts"
import { cloudBalancerCard, portsCard, tunnelCard } from "../visits/entrance-cards.ts"
import { drawnLinks, type FlowLink } from "../visits/flow-links.ts"
import { sourceCards } from "../visits/source-card.ts"
import { summarise, withRole, type ClusterFacts } from "./facts.ts"
import type { Flow } from "./flow.ts"
import { serviceCards } from "./service-cards.ts"

const cardGap = 10
const cardWidthMax = 360
/** Between two rows, by level of detail. Wires need this much to be told apart. */
const rowGaps = [30, 26, 20, 16, 14]

interface Item {
  readonly card: Card
  readonly width: number
  /** Its left edge. */
  readonly x: number
}

/** A card, and where it would like its centre to be. */
interface Preference extends Omit<Item, "x"> {
  readonly middle: number
}

type Line = readonly Item[]

function entranceCards(sheet: Sheet, { entrances }: Flow, type: Entrance["type"]): readonly Card[] {
  const cards = entrances
    .filter((entrance) => entrance.type === type)
    .map((entrance) => {
      if (entrance.type === "node-port") return portsCard(sheet, entrance)
      return entrance.type === "tunnel" ? tunnelCard(sheet, entrance) : cloudBalancerCard(sheet, entrance)
    })
  return [...new Map(cards.map((card) => [card.id, card])).values()]
}

/** The cards of each row, from the top. A tunnel stands beside the Services, because it passes through none of them. */
function rowsOf(sheet: Sheet, facts: ClusterFacts, flow: Flow, width: number): readonly (readonly Card[])[] {
  const routeCards = (role: "gateway" | "route"): readonly Card[] =>
    sheet.shows("routes")
      ? summarise(facts, withRole(facts, role)).shown.map((each) =>
          objectCard(sheet, each, {
            isBrief: role === "gateway" && sheet.density.level >= level.dense,
            canWiden: true,
          }),
        )
      : []
  return [
    sourceCards(sheet, { ...facts, sources: facts.visits.sources }, width),
    [...entranceCards(sheet, flow, "balancer"), ...(flow.band ? [] : entranceCards(sheet, flow, "node-port"))],
    routeCards("gateway"),
    routeCards("route"),
    [...(flow.hasServiceRow ? serviceCards(sheet, facts, flow, width) : []), ...entranceCards(sheet, flow, "tunnel")],
  ].filter(({ length }) => length > 0)
}

/** Moves the cards of a line as little as it must from the centres that they would like. They keep their order. */
function settle(preferences: readonly Preference[], area: Omit<Area, "y">): Line {
  // Cards that touch form a block, which is centred on the mean of their preferences.
  const blocks: (typeof preferences)[] = []
  const leftOf = (block: typeof preferences): number => {
    const offsets = block.map((item, i) => item.middle - item.width / 2 - lineWidth(block.slice(0, i), cardGap))
    const preferred = offsets.reduce((sum, each, i) => sum + each - (i > 0 ? cardGap : 0), 0) / block.length
    return Math.max(area.x, Math.min(preferred, area.x + area.width - lineWidth(block, cardGap)))
  }
  for (const preference of preferences) {
    let block = [preference]
    for (
      let last = blocks.at(-1);
      last && leftOf(last) + lineWidth(last, cardGap) + cardGap > leftOf(block);
      last = blocks.at(-1)
    )
      block = [...(blocks.pop() ?? []), ...block]
    blocks.push(block)
  }
  return blocks.flatMap((block) =>
    block.map(({ card, width }, i) => ({
      card,
      width,
      x: Math.floor(leftOf(block) + lineWidth(block.slice(0, i), cardGap) + (i > 0 ? cardGap : 0)),
    })),
  )
}

/** Where a source wants the same place as the first one, it steps aside, and leaves that one in the middle. */
function besideFirst(items: readonly Preference[]): readonly Preference[] {
  const [first] = items
  return items.map((item) => {
    const isRival = first !== undefined && item !== first && item.card.frame === "pill" && item.middle === first.middle
    return isRival ? { ...item, middle: first.middle + (first.width + item.width) / 2 + cardGap } : item
  })
}

/**
 * Arranges the rows from the bottom, so that each card stands over the cards that it leads to. `known` has the centres
 * of those that are placed elsewhere.
 */
function arrange(
  sheet: Sheet,
  rows: readonly (readonly Card[])[],
  links: readonly FlowLink[],
  known: ReadonlyMap<string, number>,
  area: Area,
): readonly (readonly Line[])[] {
  const centres = new Map(known)
  const ids = new Set([...known.keys(), ...rows.flat().map(({ id }) => id)])
  const between = drawnLinks(links, (id) => ids.has(id))
  const middle = centre({ ...area, height: 0 }).x
  const arranged = rows.toReversed().map((cards) => {
    const perLine = Math.min(cards.length, Math.max(1, Math.min(3, Math.floor(area.width / 190))))
    const widthMax = Math.floor((area.width + cardGap) / perLine - cardGap)
    const hasSpareWidth = cards.reduce((sum, card) => sum + sheet.naturalWidth(card) + 2 * cardGap, 0) <= area.width
    const items = cards.map((card, index) => {
      const natural = sheet.holdLoosely(`${card.id} width`, sheet.naturalWidth(card), 6)
      // A name is not wrapped to make room for a neighbour.
      const isFaulty = card.marks?.includes("problem") === true
      const title = sheet.naturalWidth({ ...card, rows: [card.rows[0]?.slice(0, isFaulty ? 1 : undefined) ?? []] })
      const usual = Math.min(area.width, Math.max(title, Math.min(cardWidthMax, widthMax)))
      // A fault takes the spare width of its row before it takes height from the rows below.
      const limit = isFaulty && hasSpareWidth ? natural : usual
      const below = between.flatMap(({ from, to }) => (from === card.id ? (centres.get(to) ?? []) : []))
      const isLowest = cards === rows.at(-1) && cards.every(({ frame }) => frame !== "pill")
      const evenly = isLowest ? area.x + (area.width * (index + 0.5)) / cards.length : middle
      // What does not exist yet, or is not in use, keeps out of the requests' way.
      const isUnused =
        card.id.startsWith("balancer:") && below.length === 0 && !between.some(({ to }) => to === card.id)
      if (card.frame === "tray" || isUnused)
        return { card, width: Math.min(limit, natural), middle: below[0] ?? area.x }
      const preferred = below.length > 0 ? below.reduce((sum, x) => sum + x, 0) / below.length : evenly
      return { card, width: Math.min(limit, natural), middle: preferred }
    })
    const wrapped = wrap(
      besideFirst(items).toSorted((a, b) => a.middle - b.middle),
      area.width,
      cardGap,
    )
    const lines = wrapped.map((line) =>
      settle(wrapped.length > 1 ? line.map((item) => ({ ...item, middle })) : line, area),
    )
    for (const { card, x, width } of lines.flat()) centres.set(card.id, x + width / 2)
    return lines
  })
  return arranged.toReversed()
}

interface RowOptions {
  readonly extraGap: number
  /** The centres of the cards below these rows, where they are known in advance. */
  readonly below?: ReadonlyMap<string, number>
}

/** Returns the height. */
export function placeRequestRows(
  sheet: Sheet,
  facts: ClusterFacts,
  flow: Flow,
  area: Area,
  { extraGap, below = new Map() }: RowOptions,
): number {
  const rows = arrange(sheet, rowsOf(sheet, facts, flow, area.width), flow.links, below, area)
  const rowGap = (rowGaps[sheet.density.level] ?? 0) + extraGap
  let bottom = area.y
  for (const [index, lines] of rows.entries())
    for (const [i, line] of lines.entries()) {
      const y = bottom + (i > 0 ? sheet.density.cardGap : index > 0 ? rowGap : 0)
      const heights = line.map(
        ({ card, x, width }) => sheet.place(card, { x, y, width, height: sheet.oneLineHeight }).height,
      )
      bottom = y + sheet.holdLoosely(`request row ${rows.length - index} ${i}`, Math.max(...heights))
    }
  return bottom - area.y
}
