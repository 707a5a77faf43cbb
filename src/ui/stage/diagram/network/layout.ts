import { groupBy } from "../../../../core/base/group.ts"
import type { NetworkFacts, Peer, Reach } from "../../../../worker/protocol/network.ts"
import { detailRow, statusOf } from "../cards/object-card.ts"
import { column } from "../layout/arrange.ts"
import { phrase, present, row, text, type Card } from "../layout/content.ts"
import type { Drawing, Subject } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import { across, type Wire } from "../layout/wire.ts"

export const verdictLooks = { allowed: "ready", ports: "ready", mixed: "notReady", blocked: "failed" } as const

interface Connection {
  readonly peer: Peer
  readonly reach: Reach
}

const columnGap = 30
const widthMax = 620

/** The connections into and out of one workload: the selected one, or else the one that policies restrict most. */
export function networkSubject({ rows, destinations }: NetworkFacts, selection: string | undefined): Subject {
  const connectionsOf = ({
    key,
  }: Peer): { readonly into: readonly Connection[]; readonly outOf: readonly Connection[] } => {
    const index = destinations.findIndex((peer) => peer.key === key)
    const cells = rows.find(({ source }) => source.key === key)?.cells ?? []
    const others = (pairs: readonly (readonly [Peer, Reach | undefined])[]): readonly Connection[] =>
      pairs.flatMap(([peer, reach]) => (reach && peer.key !== key ? [{ peer, reach }] : []))
    return {
      into: others(rows.map(({ source, cells: own }) => [source, own[index]])),
      outOf: others(destinations.map((peer, i) => [peer, cells[i]])),
    }
  }
  const restrictions = (peer: Peer): number =>
    Object.values(connectionsOf(peer))
      .flat()
      .filter(({ reach }) => reach.verdict !== "allowed").length
  const sources = rows.map(({ source }) => source)
  const chosen =
    destinations.find(({ key }) => key === selection) ??
    sources.toSorted((a, b) => restrictions(b) - restrictions(a))[0]
  return {
    key: chosen?.key ?? "",
    comfortableWidth: () => 520,
    load: destinations.length,
    draw: (sheet) =>
      chosen ? drawConnections(sheet, chosen, connectionsOf(chosen)) : { width: 0, height: 0, wires: [] },
  }
}

function drawConnections(
  sheet: Sheet,
  chosen: Peer,
  { into, outOf }: { readonly into: readonly Connection[]; readonly outOf: readonly Connection[] },
): Drawing {
  const { t, density, pane } = sheet
  const { margin, cardGap } = density
  const width = Math.min(widthMax, pane.width)
  const cell = Math.floor((width - 2 * margin - 2 * columnGap) / 3)
  const nameOf = ({ name }: Peer) => phrase(text(name, "name", density.body))
  const sides = [
    { side: "from", connections: into, x: margin },
    { side: "to", connections: outOf, x: margin + 2 * (cell + columnGap) },
  ] as const
  const hasNamespaces = [...into, ...outOf].some(({ peer }) => peer.namespace !== chosen.namespace)
  const cardsOf = ({ side, connections }: (typeof sides)[number]): readonly Card[] =>
    [...groupBy(connections, ({ peer }) => peer.namespace)].flatMap(([namespace, own]): readonly Card[] => {
      const rows = [detailRow(sheet, namespace && t("views>application>namespace", { namespace }))]
      const heading: Card = { id: `${side}:namespace:${namespace}`, frame: "none", rows }
      return [...(hasNamespaces && namespace !== "" ? [heading] : []), ...peerCards(side, own)]
    })
  const peerCards = (side: "from" | "to", connections: readonly Connection[]): readonly Card[] =>
    connections.flatMap(({ peer, reach: { verdict, ports } }): Card[] => {
      if (verdict === "self") return []
      const words = t(`views>network>verdict>${verdict}`, { ports })
      const [from, to] = side === "from" ? [peer.name, chosen.name] : [chosen.name, peer.name]
      return [
        {
          id: `${side}:${peer.key}`,
          frame: "card",
          marks: verdict === "blocked" ? ["problem", "dashed"] : [],
          selects: peer.key,
          description: t("views>network>connection", { from, to, verdict: words }),
          rows: [row(nameOf(peer), statusOf(sheet, verdictLooks[verdict], words))],
        },
      ]
    })
  const headings = sides.map(({ side, x, connections }) => {
    if (connections.length === 0) return 0
    const rows = [row(phrase(text(t(`views>network>side>${side}`), "label", density.small)))]
    return sheet.place({ id: `side:${side}`, frame: "none", rows }, { x, y: margin, width: cell }).height
  })
  const top = margin + Math.max(...headings) + 4
  const centre: Card = {
    id: `workload:${chosen.key}`,
    frame: "card",
    marks: ["leader"],
    isCentred: true,
    selects: chosen.key,
    description: chosen.name,
    rows: [row(nameOf(chosen)), detailRow(sheet, chosen.namespace || t("views>network>outside"))],
  }
  const heights = sides.map((side) =>
    column(sheet, cardsOf(side), { x: side.x, y: top, width: cell }, Math.max(4, cardGap)),
  )
  const centreHeight = sheet.heightOf(centre, cell)
  const height = Math.max(centreHeight, ...heights)
  const middle = sheet.place(centre, {
    x: margin + cell + columnGap,
    y: top + (height - centreHeight) / 2,
    width: cell,
  })
  const wires = sides.flatMap(({ side, connections }) =>
    present(
      ...connections.map(({ peer, reach: { verdict } }): Wire | undefined => {
        const id = `${side}:${peer.key}`
        const rect = sheet.rects.get(id)
        const state = verdict === "blocked" ? "broken" : verdict === "mixed" ? "inactive" : "active"
        const ends = side === "from" ? { from: id, to: centre.id } : { from: centre.id, to: id }
        if (!rect) return undefined
        const points = side === "from" ? across(rect, middle, true) : across(middle, rect, true)
        // The wires into the chosen workload share their end, where a bar would seem to block them all.
        return { ...ends, state, points, isBlocked: verdict === "blocked" && side === "to" }
      }),
    ),
  )
  return { width, height: top + height + margin, wires }
}
