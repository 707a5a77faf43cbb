// A card of two lines: a name, and one line of state. Its size does not depend on that state.
import type { Slot } from "../../../../worker/protocol/diagram.ts"
import type { CardFault } from "../../../../worker/protocol/map.ts"
import type { Appearance } from "../cards/appearance.ts"
import { slotsSpan } from "../cards/slots.ts"
import type { Block } from "../layout/block.ts"
import { atEnd, icon, phrase, present, row, status, text } from "../layout/content.ts"
import type { Card, IconName, Mark, Row, Span, Tone } from "../layout/content.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { lineHeightOf, rowWidth } from "../layout/typeset.ts"
import { factText } from "../scene.ts"
import { mapText } from "./text.ts"

export interface Brief {
  readonly card: Omit<Card, "rows" | "frame" | "marks">
  readonly name: string
  readonly icons?: readonly IconName[]
  /** The slots or the shape before the words. They give way to the words of a fault. */
  readonly lead?: Span | undefined
  /** The first that fits is drawn. */
  readonly words: readonly string[]
  readonly role?: CardFault["role"] | "receded" | undefined
  readonly isDashed?: boolean
}

const slotHeight = 12
const slotsWidthMax = 58
const slotPitchMin = 6
/** A longer name loses its middle. The card's tooltip has all of it. */
const nameLengthMax = 30

const looks = {
  cause: { mark: "cause", name: "problemName", state: "problem" },
  suspect: { mark: "suspect", name: "name", state: "affected" },
  affected: { mark: "affected", name: "name", state: "affected" },
  receded: { mark: undefined, name: "recededName", state: "muted" },
  healthy: { mark: "strong", name: "name", state: "muted" },
} as const satisfies Record<string, { mark: Mark | undefined; name: Tone; state: Tone }>

const shortened = (name: string): string =>
  name.length > nameLengthMax ? `${name.slice(0, nameLengthMax / 2 - 1)}…${name.slice(-nameLengthMax / 2)}` : name

function clipped(words: string, size: number, room: number): string {
  let end = words.length
  while (end > 1 && textWidth(`${words.slice(0, end)}…`, size, "bold") > room) end--
  return `${words.slice(0, end).trimEnd()}…`
}

function stateRow({ density: { small } }: Sheet, { lead, words, role }: Brief, room: number): Row {
  const { state } = looks[role ?? "healthy"]
  const formOf = (before: Span | undefined, each: string): Row => row(phrase(before, text(each, state, small)))
  const forms = words.flatMap((each) => [formOf(lead, each), ...(state === "muted" ? [] : [formOf(undefined, each)])])
  const last = words.at(-1) ?? " "
  return (
    [...forms, formOf(undefined, last)].find((form) => rowWidth(form) <= room) ??
    formOf(undefined, clipped(last, small, room))
  )
}

export function briefBlock(sheet: Sheet, brief: Brief, widthMin: number): Block {
  const { card, name, icons = [], role, isDashed } = brief
  const look = looks[role ?? "healthy"]
  const title = row(
    phrase(text(shortened(name), look.name, sheet.density.body)),
    atEnd(phrase(...icons.map((each) => icon(each, 14)))),
  )
  const frame: Card = { ...card, frame: "card", marks: present<Mark>(look.mark, isDashed && "dashed"), rows: [title] }
  const cardAt = (width: number): Card => ({
    ...frame,
    rows: [title, stateRow(sheet, brief, width - sheet.insetOf(frame))],
  })
  const { padY, body, small } = sheet.density
  return {
    width: Math.max(widthMin, sheet.naturalWidth(frame)),
    height: 2 * padY + lineHeightOf(body) + lineHeightOf(small),
    stretches: true,
    place(rect, parent) {
      sheet.place(cardAt(rect.width), rect, parent)
      return []
    },
  }
}

/** A slot for each Pod, or else the shape of the status. */
export function leadOf(sheet: Sheet, { object }: Appearance, fault: CardFault | undefined): Span | undefined {
  const colourOf = ({ look }: Slot): string =>
    look !== "ready" && fault?.role === "cause" ? "var(--problem)" : "var(--ready)"
  const slots = slotsSpan(sheet, { object, slotColours: object.slots?.map(colourOf) })
  const pitch = slots ? Math.min(slotHeight + 4, Math.floor(slotsWidthMax / slots.slots.length)) : 0
  if (slots && pitch >= slotPitchMin) return { ...slots, height: slotHeight, pitch }
  return object.wanted === 0 ? undefined : status(object.look)
}

/** What a workload's card says while nothing is wrong with it, or while causes are hidden. */
export function usualWords({ t }: Sheet, { object }: Appearance): readonly string[] {
  const { kind, wanted, slots, count, look } = object
  if (look === "terminating") return [t("status>terminating")]
  if (wanted === 0 && !slots?.length) return [mapText("state>scaledToZero")]
  // Its status is its schedule, which needs a label.
  if (kind === "CronJob") return [`${kind} ${factText(t, object.status)}`, kind]
  if (wanted === undefined || !slots) return present(factText(t, object.status), count)
  const ready = slots.filter((slot) => slot.look === "ready").length
  if (slots.length > wanted) return [mapText("state>updating")]
  if (ready === wanted) return [t("views>slots>ready", { number: ready }), `${ready}/${wanted}`]
  const isStarting = ready === 0 && slots.length > 0 && slots.every((slot) => slot.look === "starting")
  return isStarting ? [mapText("state>starting")] : [mapText("state>readyOf", { ready, wanted }), `${ready}/${wanted}`]
}

/** What a card says of its fault, from the longest form to the shortest. */
export function faultWords({ say, about }: CardFault): readonly string[] {
  const brief = mapText(`state>${say}`, about)
  if (say === "podsFail" || say === "somePodsFail") return present(String(about["status"] ?? ""), brief)
  if (say === "policy" || say === "entrancePolicy")
    return [mapText("state>policyNamed", about), mapText("state>byPolicy"), brief]
  return say === "dnsPolicy" || say === "nodeLost" ? [mapText(`state>${say}Named`, about), brief] : [brief]
}
