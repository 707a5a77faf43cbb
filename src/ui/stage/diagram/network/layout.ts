// Who may reach whom, drawn as the map draws calls: one workload, and an allowed or blocked line to each of the others.
import type { Text } from "../../../../messages/format.ts"
import type { NetworkFacts, Peer } from "../../../../worker/protocol/network.ts"
import type { Appearance } from "../cards/appearance.ts"
import { arranged } from "../layered/arrangements.ts"
import type { DrawnLink, Graph } from "../layered/graph.ts"
import { cardBlock, fittedBlock, stacked, type Block } from "../layout/block.ts"
import type { Drawing, Subject } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import { headingCard, noteCard, peerCard, subjectCard } from "./cards.ts"
import { fansOf, type Choice, type Connection, type Fan } from "./fans.ts"

type Appearances = ReadonlyMap<string, Appearance>

const cardWidthMax = 280
const gaps = [44, 150] as const
/** Each line meets the subject at a point of its own, so that a bar blocks one line only. */
const linePitch = 20

function graphOf(fan: Fan, subjectId: string): Graph {
  const areaOf = ({ namespace }: Peer): string => `${fan.prefix}${namespace}`
  const linkOf = ({ peer, reach: { verdict, isolatedBy } }: Connection): DrawnLink => {
    const [from, to] = fan.side === "incoming" ? [fan.prefix + peer.key, subjectId] : [subjectId, fan.prefix + peer.key]
    const isBlocked = verdict === "blocked"
    // The sender's node applies the egress rules, before the receiver's node sees a packet.
    const isBlockedAtStart = isBlocked && isolatedBy.some(({ direction }) => direction === "egress")
    const state = isBlocked ? "broken" : verdict === "mixed" ? "inactive" : "active"
    return { from, to, wire: { from, to, state, isBlocked, isBlockedAtStart, colour: "var(--ready)" } }
  }
  return {
    nodes: [
      { id: subjectId, area: areaOf(fan.subject) },
      ...fan.connections.map(({ peer }) => ({ id: fan.prefix + peer.key, area: areaOf(peer) })),
    ],
    links: fan.connections.map(linkOf),
    keepsOrder: true,
  }
}

function fanBlock(sheet: Sheet, fan: Fan, appearances: Appearances, width: number): Block {
  const cardWidth = Math.min(cardWidthMax, Math.floor((width - gaps[0] - 24) / 2))
  const subject = subjectCard(sheet, fan, appearances, cardWidth)
  const own = cardBlock(sheet, () => subject, cardWidth)
  const blocks = new Map<string, Block>([
    [subject.id, { ...own, height: Math.max(own.height, linePitch * fan.connections.length) }],
    ...fan.connections.map(
      (each) =>
        [fan.prefix + each.peer.key, fittedBlock(sheet, peerCard(sheet, fan, each, appearances), cardWidth)] as const,
    ),
  ])
  const titleOf = (area: string): ReturnType<typeof headingCard> =>
    headingCard(sheet, area, area.slice(fan.prefix.length))
  const spacing = Math.max(4, sheet.density.cardGap)
  const fitting = { room: { width, height: Infinity }, effort: "plain", gaps, spacings: [spacing, spacing] } as const
  return arranged(sheet, graphOf(fan, subject.id), { blocks, titleOf }, fitting)
}

export function networkSubject(facts: NetworkFacts, appearances: Appearances, choice: Choice): Subject {
  const fans = fansOf(facts, choice)
  return {
    key: fans.map(({ subject, side }) => `${side} ${subject.key}`).join(),
    comfortableWidth: () => 520,
    load: facts.destinations.length,
    draw(sheet): Drawing {
      const { margin, gap } = sheet.density
      const width = sheet.pane.width - 2 * margin
      const note = noteOf(sheet.t, facts, fans.length === 0 ? choice.workload : undefined)
      const blocks = fans.map((fan) => fanBlock(sheet, fan, appearances, width))
      const whole = stacked(note ? [...blocks, fittedBlock(sheet, noteCard(sheet, note), width)] : blocks, 2 * gap)
      const links = whole.place({ ...whole, x: margin, y: margin }, undefined)
      return { width: whole.width + 2 * margin, height: whole.height + 2 * margin, links }
    },
  }
}

/** What the picture lacks: the workload that was asked for, or the workloads that did not fit. */
function noteOf(t: Text, { omitted }: NetworkFacts, absent: string | undefined): string | undefined {
  if (absent) return t(omitted > 0 ? "views>network>noPodsOrOmitted" : "views>network>noPods", { workload: absent })
  return omitted > 0 ? t("views>network>omitted", { count: omitted }) : undefined
}
