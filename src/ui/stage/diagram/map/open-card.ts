// A workload's card when it is open: its Services, Pods and their owners, and below them what all its Pods use.
import type { CardFault } from "../../../../worker/protocol/map.ts"
import type { Appearance } from "../cards/appearance.ts"
import { detailRow, objectCard } from "../cards/object-card.ts"
import { podCard } from "../cards/pod-card.ts"
import { arranged, type Effort } from "../layered/arrangements.ts"
import type { Graph } from "../layered/graph.ts"
import { cardBlock, fittedBlock, nested, stacked, type Block } from "../layout/block.ts"
import { present, type Card, type Mark } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { podSubject } from "../pod/layout.ts"
import { factText, sentences } from "../scene.ts"
import type { MapFacts } from "./facts.ts"
import type { Inside } from "./inside.ts"
import { mapText } from "./text.ts"
import { isShown, type Unit } from "./units.ts"

/** How wide the parts of the map may be. */
export interface Widths {
  /** The least for a closed card. */
  readonly closed: number
  /** The most for the card of an object. */
  readonly card: number
  /** The most for an open card. */
  readonly open: number
}

/** A narrower Service, or a longer selector, would spread over many lines. */
const selectorLimits = { widthMin: 140, lengthMax: 30 }
/** In a narrower card, the sentence of a fault would be cut short. */
const problemWidthMin = 176
const openPodWidths = { min: 340, max: 640 }
/** A Pod's card has more on one line than the others. */
const podWidthShare = 1.2

function podBlock(sheet: Sheet, facts: MapFacts, { pods }: Unit, appearance: Appearance, widths: Widths): Block {
  const { object } = appearance
  if (facts.openPod?.object.key === object.key) {
    const desired = Math.max(openPodWidths.min, Math.min(openPodWidths.max, 3.2 * widths.card))
    const subject = podSubject({ detail: facts.openPod, appearance, services: [] })
    return nested(sheet, subject, Math.min(desired, widths.open - 4 * sheet.density.padX))
  }
  // Siblings state a common problem once.
  const problem = factText(sheet.t, object.problem)
  const showsProblem = pods.find((each) => factText(sheet.t, each.problem) === problem) === object
  const cardAt = (width: number): Card => ({
    ...podCard(sheet, appearance, width, { showsNode: true, showsProblem }),
    disclosure: object.seen ? undefined : "closed",
  })
  return cardBlock(sheet, cardAt, Math.round(widths.card * podWidthShare))
}

/** A Service keeps its selector where that is short, or is asked for. */
function withFittingDetail({ display }: Sheet, appearance: Appearance, width: number): Appearance {
  const { object } = appearance
  const { ports, selector } =
    (typeof object.detail === "object" && object.detail.say === "selector" && object.detail.about) || {}
  const fits = width >= selectorLimits.widthMin && String(selector).length <= selectorLimits.lengthMax
  if (selector === undefined || fits || display.facts.includes("labels")) return appearance
  return { ...appearance, object: { ...object, detail: String(ports) } }
}

export function objectBlock(sheet: Sheet, appearance: Appearance, widths: Widths, showsNamespace: boolean): Block {
  const width = Math.max(widths.card, appearance.object.problem ? problemWidthMin : 0)
  const isBrief = sheet.density.level === level.packed && appearance.object.role === "revision"
  const card = objectCard(sheet, withFittingDetail(sheet, appearance, width), { isBrief, showsNamespace, width })
  return fittedBlock(sheet, card, width)
}

function headingOf(sheet: Sheet, appearance: Appearance, spoken: string): Card {
  const card = objectCard(sheet, appearance, { showsNamespace: false })
  return { ...card, description: sentences(card.description, spoken), frame: "none", marks: [], disclosure: "open" }
}

interface OpenOptions {
  readonly widths: Widths
  readonly effort: Effort
  readonly fault: CardFault | undefined
  /** Its calls and its fault, in words. */
  readonly spoken: string
}

function bodyOf(sheet: Sheet, facts: MapFacts, inside: Inside, { widths, effort }: OpenOptions, room: number): Block {
  const { unit, objects, omitted } = inside
  const blocks = new Map(
    objects.flatMap(({ key, role, namespace }) => {
      const appearance = facts.appearances.get(key)
      if (!appearance) return []
      const isElsewhere = namespace !== unit.object.namespace
      const block =
        role === "pod"
          ? podBlock(sheet, facts, unit, appearance, widths)
          : objectBlock(sheet, appearance, widths, isElsewhere)
      return [[key, block] as const]
    }),
  )
  const spacing = Math.max(4, sheet.density.cardGap)
  // Cards that no line joins would otherwise stand in one long row.
  const within = (graph: Graph, looseWidth: number): Block => {
    const width = graph.links.length > 0 ? room : Math.min(room, looseWidth)
    return arranged(
      sheet,
      graph,
      { blocks },
      { room: { width, height: Infinity }, effort, gaps: [28, 28], spacings: [spacing, spacing] },
    )
  }
  const main = within(inside.main, 2.6 * widths.card)
  const common = within(inside.common, Math.max(main.width, 2.2 * widths.card))
  const note =
    omitted > 0
      ? mapText("morePods", { count: omitted })
      : unit.pods.length === 0
        ? mapText("noPods", { name: unit.object.name })
        : ""
  const noteBlock = fittedBlock(sheet, { id: `note:${unit.key}`, frame: "none", rows: [detailRow(sheet, note)] }, room)
  return stacked([main, noteBlock, common], sheet.density.gap)
}

export function openBlock(sheet: Sheet, facts: MapFacts, inside: Inside, options: OpenOptions): Block {
  const { density } = sheet
  const { widths, effort, fault, spoken } = options
  const { key, object } = inside.unit
  const padding = Math.min(10, density.padX)
  const room = widths.open - 2 * padding
  const body = bodyOf(sheet, facts, inside, options, room)
  const appearance = facts.appearances.get(key)
  if (object.role === "pod" || !appearance) return body
  // Where a lesson leaves workloads out, a frame would suggest an owner. Arrows still need a node to start at.
  if (!isShown(facts, object) && !facts.toggled.has(key))
    return {
      ...body,
      place(rect, parent) {
        sheet.rects.set(key, rect)
        sheet.place(
          { id: key, frame: "none", rows: [], isOverlay: true },
          { ...rect, x: rect.x - 1, width: 1, height: 1 },
          parent,
        )
        return body.place(rect, parent)
      },
    }

  const heading = headingOf(sheet, appearance, spoken)
  const headingWidth = Math.min(room, sheet.naturalWidth(heading), 1.5 * widths.card)
  // The frame keeps its size while one Pod replaces another, so that the cards around it stay.
  const name = `${key} without ${inside.omitted} in ${widths.card} ${widths.open} ${effort}`
  const width = sheet.holdLoosely(`${name} width`, Math.max(body.width, headingWidth))
  const top = density.padY + sheet.holdLoosely(`${name} heading`, sheet.heightOf(heading, width)) + 4
  const marks = present<Mark>(fault && (fault.role === "cause" ? "alert" : "affected"))
  return {
    width: width + 2 * padding,
    height: top + sheet.holdLoosely(`${name} height`, body.height) + padding,
    place(rect, parent) {
      sheet.group(key, rect, { frame: "group", marks }, parent)
      sheet.place(heading, { x: rect.x + padding, y: rect.y + density.padY, width }, key)
      return body.place({ ...body, x: rect.x + padding, y: rect.y + top }, key)
    },
  }
}
