// Places the machines of one connection side by side, with the Pods at the top of each and its interface at the bottom.
import type { PathHop, PathPlace } from "../../../worker/protocol/request-path.ts"
import type { Rect } from "../../widgets/rect.ts"

export interface PathLayout {
  readonly machines: ReadonlyMap<string, Rect>
  readonly cards: ReadonlyMap<string, Rect & { readonly place: PathPlace }>
  /** Where the names of the machines are written. */
  readonly titles: readonly Rect[]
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

export function layOut(hops: readonly Pick<PathHop, "through" | "place">[]): PathLayout {
  const places = new Map(hops.flatMap(({ through, place }) => [...through, place]).map((place) => [place.id, place]))
  const machines = new Map<string, Rect>()
  const cards = new Map<string, Rect & { readonly place: PathPlace }>()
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
  const titles = [...machines].map(([host, { x, y }]) => ({
    x,
    y,
    width: host.length * characterWidth + padding,
    height: headerHeight,
  }))
  return { machines, cards, titles, width: left - machineGap, height: machineHeight }
}
