import type { Text } from "../../../../messages/format.ts"
import type { Peer, Reach } from "../../../../worker/protocol/network.ts"
import type { Appearance } from "../cards/appearance.ts"
import { detailRow, statusOf } from "../cards/object-card.ts"
import { podCard } from "../cards/pod-card.ts"
import { atEnd, badge, phrase, row, text, type Card } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import type { Connection, Fan } from "./fans.ts"

type Appearances = ReadonlyMap<string, Appearance>

export const verdictLooks = {
  allowed: "ready",
  ports: "ready",
  mixed: "notReady",
  blocked: "failed",
  self: "none",
} as const

const verdictText = (t: Text, { verdict, ports }: Reach): string => t(`views>network>verdict>${verdict}`, { ports })

const podsOf = (appearances: Appearances, { key }: Peer): readonly Appearance[] =>
  [...appearances.values()].filter(({ object }) => object.pod && (object.workload === key || object.key === key))

export function headingCard({ t, density }: Sheet, area: string, namespace: string): Card {
  const kind = namespace === "" ? t("views>network>outside") : t("views>cluster>namespace")
  const title = phrase(text(kind, "muted", density.small), text(namespace, "name", density.small))
  return { id: `namespace:${area}`, frame: "none", rows: [row(title)] }
}

export const noteCard = (sheet: Sheet, words: string): Card => ({
  id: "note",
  frame: "none",
  description: words,
  rows: [detailRow(sheet, words)],
})

/** A workload on one line, with the labels by which a policy can select it. */
function workloadCard({ density, display }: Sheet, prefix: string, peer: Peer, appearances: Appearances): Card {
  const [pod] = podsOf(appearances, peer)
  const labels = (display.facts.includes("labels") && pod?.object.facts?.labels) || ""
  return {
    id: prefix + peer.key,
    frame: "card",
    marks: ["strong"],
    selects: peer.key,
    description: peer.name,
    rows: [row(phrase(text(peer.name, "name", density.body)), atEnd(phrase(text(labels, "muted", density.small))))],
  }
}

export function peerCard(sheet: Sheet, fan: Fan, { peer, reach }: Connection, appearances: Appearances): Card {
  const [from, to] = fan.side === "incoming" ? [peer.name, fan.subject.name] : [fan.subject.name, peer.name]
  const description = sheet.t("views>network>connection", { from, to, verdict: verdictText(sheet.t, reach) })
  const card = workloadCard(sheet, fan.prefix, peer, appearances)
  const verdict = row(statusOf(sheet, verdictLooks[reach.verdict], verdictText(sheet.t, reach)))
  const isOneLine = sheet.density.level >= level.tight
  return { ...card, description, rows: isOneLine ? [[...card.rows.flat(), ...verdict]] : [...card.rows, verdict] }
}

/** The subject, with the policies that isolate it. A single Pod is drawn as in the other views. */
export function subjectCard(sheet: Sheet, fan: Fan, appearances: Appearances, width: number): Card {
  const { subject, side, connections, prefix } = fan
  const direction = side === "incoming" ? "ingress" : "egress"
  const isolations = connections.flatMap(({ reach }) => reach.isolatedBy).filter((each) => each.direction === direction)
  const policies = [...new Set(isolations.flatMap((each) => each.policies))]
  const isolation = [
    detailRow(sheet, sheet.t(`views>network>isolated>${direction}`), "label"),
    row(...policies.map((name) => phrase(badge(name, "flag")))),
  ]
  const [pod, ...others] = podsOf(appearances, subject)
  const own =
    pod && others.length === 0 && prefix === ""
      ? podCard(sheet, pod, width)
      : workloadCard(sheet, prefix, subject, appearances)
  return policies.length > 0 ? { ...own, rows: [...own.rows, ...isolation] } : own
}
