// The three ways in which views arrange cards.
import type { Rect } from "../../../widgets/rect.ts"
import type { Card } from "./content.ts"
import type { Sheet } from "./sheet.ts"

/** Where cards may go. It extends downwards as far as they need. */
export type Area = Omit<Rect, "height">

export interface Item {
  readonly width: number
}

/** Breaks items into lines, like words. */
export function wrap<T extends Item>(items: readonly T[], width: number, gap: number): readonly (readonly T[])[] {
  const lines: T[][] = []
  let used = Infinity
  for (const item of items) {
    if (used + gap + item.width > width) {
      lines.push([])
      used = -gap
    }
    lines.at(-1)?.push(item)
    used += gap + item.width
  }
  return lines
}

export const lineWidth = (items: readonly Item[], gap: number): number =>
  items.reduce((total, { width }) => total + width + gap, items.length > 0 ? -gap : 0)

/** The number of columns that fills the rows most evenly. Three items stand in one row or one column. */
export function columnsOf(count: number, columnsMax: number): number {
  if (count === 0 || columnsMax <= 1 || (count === 3 && columnsMax === 2)) return 1
  return Math.ceil(count / Math.ceil(count / columnsMax))
}

interface FlowOptions {
  readonly gap: number
  readonly parent?: string | undefined
  /** Whether the cards of a line share its spare width. */
  readonly fills?: boolean
  readonly isCentred?: boolean
  /** Spare width for each card, so that a longer status does not move its neighbours. */
  readonly slack?: number
}

/** Places cards from left to right, in as many lines as they need. Returns the height. */
export function flow(sheet: Sheet, cards: readonly Card[], area: Area, options: FlowOptions): number {
  const { gap, parent, fills = false, isCentred = false, slack = 0 } = options
  const items = cards.map((card) => ({
    card,
    width: Math.min(area.width, sheet.holdLoosely(`${card.id} width`, sheet.naturalWidth(card), slack)),
  }))
  let y = area.y
  for (const line of wrap(items, area.width, gap)) {
    const extra = fills ? Math.floor((area.width - lineWidth(line, gap)) / line.length) : 0
    const height = Math.max(...line.map(({ card, width }) => sheet.heightOf(card, width + extra)))
    let x = area.x + (isCentred ? Math.floor((area.width - lineWidth(line, gap)) / 2) : 0)
    for (const { card, width } of line)
      x += sheet.place(card, { x, y, width: width + extra, height }, parent).width + gap
    y += height + gap
  }
  return Math.max(0, y - gap - area.y)
}

/** Places cards below each other. Returns the height. */
export function column(sheet: Sheet, cards: readonly Card[], area: Area, gap: number, parent?: string): number {
  let y = area.y
  for (const card of cards) y += sheet.place(card, { ...area, y }, parent).height + gap
  return Math.max(0, y - gap - area.y)
}

export interface SlotItem extends Item {
  readonly card: Card
}

interface SlotOptions {
  /** Names the area in the layout's memory. */
  readonly name: string
  readonly parent: string | undefined
  /** The offsets at which a card may start. */
  readonly columns: readonly number[]
  readonly gap: number
  /** Whether the cards move up, into an empty top row and into gaps that are too small for a card. */
  readonly rises?: boolean
}

/**
 * Leaves each card where it was, unless one above it has grown into its place. A new card takes the first free place.
 * Returns the height.
 */
export function slots(sheet: Sheet, items: readonly SlotItem[], area: Area, options: SlotOptions): number {
  const { name, parent, columns, gap, rises = false } = options
  const taken: Rect[] = []
  const firstFreeY = (x: number, from: number, width: number, height: number): number => {
    let y = from
    for (const other of taken.toSorted((a, b) => a.y - b.y)) {
      const isBeside = other.x >= x + width || x >= other.x + other.width
      if (!isBeside && other.y < y + height + gap && y < other.y + other.height + gap) y = other.y + other.height + gap
    }
    return y
  }
  const recalled = items.map((item) => ({
    ...item,
    x: sheet.recall(`${name} ${item.card.id} x`),
    y: sheet.recall(`${name} ${item.card.id} y`),
  }))
  const lift = rises ? Math.min(...recalled.map(({ y }) => y ?? 0)) : 0
  /** By column, how far the last card has moved up. Those below it follow. */
  const risen = new Map<number, number>()
  const order = (y: number | undefined): number => y ?? Number.MAX_SAFE_INTEGER
  for (const { card, width, x, y } of recalled.toSorted((a, b) => order(a.y) - order(b.y))) {
    const height = sheet.heightOf(card, width)
    const offsets = columns.filter((offset) => offset === 0 || offset + width <= area.width)
    const yAt = (offset: number): number => {
      const kept = firstFreeY(offset, (y ?? 0) - lift, width, height)
      const above = taken.filter(
        (other) => other.x < offset + width && offset < other.x + other.width && other.y < kept,
      )
      const top = Math.max(0, ...above.map((other) => other.y + other.height + gap))
      // A card above that has become shorter leaves a gap which no other card could take.
      return rises && kept - top - (risen.get(offset) ?? 0) < height ? top : kept
    }
    const place = (x !== undefined && offsets.includes(x) ? [x] : offsets)
      .map((offset) => ({ x: offset, y: yAt(offset), width, height }))
      .reduce((best, each) => (each.y < best.y ? each : best))
    taken.push(place)
    risen.set(place.x, Math.max(0, (y ?? 0) - lift - place.y))
    sheet.remember(`${name} ${card.id} x`, place.x)
    sheet.remember(`${name} ${card.id} y`, place.y)
    sheet.place(card, { x: area.x + place.x, y: area.y + place.y, width }, parent)
  }
  return Math.max(0, ...taken.map(({ y, height }) => y + height))
}
