// Places the machines of one connection side by side, with the Pods at the top of each and its interface at the bottom.
import type { PathHop, PathPlace } from "../../../worker/protocol/request-path.ts"

export interface Box {
  readonly x: number
  readonly y: number
  readonly width: number
  readonly height: number
}

export interface PathLayout {
  readonly machines: ReadonlyMap<string, Box>
  readonly cards: ReadonlyMap<string, Box & { readonly place: PathPlace }>
  readonly width: number
  readonly height: number
}

const rowOf: Readonly<Record<PathPlace["kind"], number>> = {
  pod: 0,
  process: 0,
  veth: 1,
  bridge: 2,
  rules: 3,
  balancer: 3,
  route: 3,
  policy: 3,
  tunnel: 4,
  uplink: 4,
}
const rowHeights = [36, 22, 22, 22, 22]
const [headerHeight, padding, rowGap, cardGap, machineGap] = [24, 8, 16, 18, 28]
const rowTop = (row: number): number =>
  rowHeights.slice(0, row).reduce((top, height) => top + height + rowGap, headerHeight)
const machineHeight = rowTop(rowHeights.length) - rowGap + padding

const characterWidth = 7
const cardWidthMax = 200
/** The room for the word that names a kind of place, such as "iptables". */
const kindCharacters: Partial<Record<PathPlace["kind"], number>> = {
  rules: 7,
  route: 6,
  policy: 6,
  balancer: 12,
  bridge: 7,
  tunnel: 6,
}

function cardWidth({ kind, name, address }: PathPlace): number {
  const beside = name.length + (kindCharacters[kind] ?? 0) + (kind === "uplink" ? address.length + 1 : 0)
  const characters = rowOf[kind] === 0 ? Math.max(name.length, address.length + 4) : beside
  return Math.min(cardWidthMax, characters * characterWidth + 2 * padding)
}

const rowWidth = (row: readonly PathPlace[]): number =>
  row.reduce((width, place) => width + cardWidth(place) + cardGap, -cardGap)

export function layOut(hops: readonly PathHop[]): PathLayout {
  const places = new Map(hops.flatMap(({ through, place }) => [...through, place]).map((place) => [place.id, place]))
  const machines = new Map<string, Box>()
  const cards = new Map<string, Box & { readonly place: PathPlace }>()
  let left = 0
  for (const host of new Set([...places.values()].map((place) => place.host))) {
    const own = [...places.values()].filter((place) => place.host === host)
    const rows = rowHeights.map((_, row) => own.filter(({ kind }) => rowOf[kind] === row))
    const width = Math.max(host.length * characterWidth, ...rows.map(rowWidth)) + 2 * padding
    machines.set(host, { x: left, y: 0, width, height: machineHeight })
    rows.forEach((row, number) => {
      let x = left + (width - rowWidth(row)) / 2
      for (const place of row) {
        cards.set(place.id, { place, x, y: rowTop(number), width: cardWidth(place), height: rowHeights[number] ?? 0 })
        x += cardWidth(place) + cardGap
      }
    })
    left += width + machineGap
  }
  return { machines, cards, width: left - machineGap, height: machineHeight }
}

/**
 * The SVG path of a wire between two cards. The way back is shifted aside, so that both directions can be seen. A wire
 * that would cross a card of its own row bends below it.
 */
export function wireBetween(from: Box, to: Box, isReply: boolean, cards: Iterable<Box>): string {
  const shift = isReply ? 5 : -5
  const [fromX, toX] = [from.x + from.width / 2 + shift, to.x + to.width / 2 + shift]
  if (from.y !== to.y) {
    const [fromY, toY] = from.y < to.y ? [from.y + from.height, to.y] : [from.y, to.y + to.height]
    return `M ${fromX} ${fromY} L ${toX} ${toY}`
  }
  const [start, end] = from.x < to.x ? [from.x + from.width, to.x] : [from.x, to.x + to.width]
  const y = from.y + from.height / 2 + shift
  const isBetween = (card: Box): boolean => card.y === from.y && (card.x - from.x) * (card.x - to.x) < 0
  if (![...cards].some(isBetween)) return `M ${start} ${y} L ${end} ${y}`
  const bottom = from.y + from.height
  return `M ${fromX} ${bottom} C ${fromX} ${bottom + rowGap} ${toX} ${bottom + rowGap} ${toX} ${bottom}`
}
