// The map: what depends on what, and where it breaks.
import type { GraphObject } from "../../../../worker/protocol/diagram.ts"
import { detailRow } from "../cards/object-card.ts"
import { arranged, bestOf, fits, type Effort } from "../layered/arrangements.ts"
import { fittedBlock, stacked, type Block } from "../layout/block.ts"
import { present, type Card } from "../layout/content.ts"
import { fold, level, type Scale } from "../layout/density.ts"
import type { Drawing, Subject } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import { sentences } from "../scene.ts"
import { withAside } from "./aside.ts"
import { entranceBlock } from "./entrance-card.ts"
import { faultSentence, otherFaultsText } from "./fault-text.ts"
import type { MapModel } from "./model.ts"
import { areaTitle, blockOf } from "./node-blocks.ts"
import type { Widths } from "./open-card.ts"
import { mapText } from "./text.ts"

const enlargements = [2.2, 2, 1.8, 1.65, 1.5, 1.35, 1.2, 1.1]

/** The map fills a projector by itself. It is first made smaller, then tighter, and only then arranged another way. At last, open cards lose their details and most of their Pods. */
const scales: readonly Scale[] = [
  ...enlargements.map((zoom) => ({ level: level.snug, zoom })),
  ...[level.snug, level.tight, level.dense, level.packed].map((each) => ({ level: each, zoom: 1 })),
  ...[fold.extras, fold.pods, fold.controllers].map((each) => ({ level: level.packed, zoom: 1, fold: each })),
]

/** A fault, or a state in words, takes lines of its own. */
const loadOf = ({ look, problem }: GraphObject): number => 1 + Number(look !== "ready") + Number(problem !== undefined)

export function mapSubject(model: MapModel): Subject {
  const { facts, graph, insides, nodeOf } = model
  const [cause] = facts.system.faults
  const opened = [...facts.toggled].findLast(([, isOpen]) => isOpen)?.[0]
  return {
    // The user has opened a card for its details.
    scales: opened || facts.openPod || insides.size === 0 ? scales.filter((scale) => !scale.fold) : scales,
    fillsPane: true,
    summary: cause && sentences(faultSentence(cause, cause.reachesVisitors), otherFaultsText(facts.system.faults)),
    isPlacedInOrder: true,
    key: [...insides.keys(), facts.openPod?.object.key].join(),
    comfortableWidth: () => 700,
    load:
      graph.nodes.length +
      graph.links.length +
      [...insides.values()].flatMap(({ objects }) => objects).reduce((sum, object) => sum + loadOf(object), 0),
    keptInView: present(facts.openPod?.object.key, opened, cause && (nodeOf.get(cause.key) ?? cause.key)),
    draw: (sheet) => drawMap(sheet, model),
  }
}

const widest = { closed: 140, card: 260 }
const widthChoices: readonly Omit<Widths, "open">[] = [
  widest,
  { closed: 126, card: 205 },
  { closed: 114, card: 155 },
  { closed: 108, card: 124 },
]
/** A narrower pane is as likely to suit a map from the top. */
const landscapeWidthMin = 700
/** A card that is opened beside closed ones takes half the pane, or this. */
const openWidthMin = 440

function effortAt({ density, pane }: Sheet): Effort {
  if (density.level === level.packed) return "wrapped"
  return density.level > level.tight || pane.width < landscapeWidthMin ? "turned" : "plain"
}

/** The closed cards that no line leads to or from. */
function looseIn({ nodes, graph: { links } }: MapModel): ReadonlySet<string> {
  const linked = new Set(links.flatMap(({ from, to }) => [from, to]))
  return new Set(nodes.flatMap(({ id, type }) => (type === "closed" && !linked.has(id) ? id : [])))
}

type Blocks = readonly (readonly [id: string, block: Block])[]

/** Loose cards are packed in rows. With one width, they form a grid. */
function withLooseOnesEven(blocks: Blocks, loose: ReadonlySet<string>): Blocks {
  const width = Math.max(...blocks.flatMap(([id, block]) => (loose.has(id) ? block.width : [])))
  return blocks.map(([id, block]) => [id, loose.has(id) ? { ...block, width } : block])
}

function drawMap(sheet: Sheet, model: MapModel): Drawing {
  const { density, pane } = sheet
  const { margin } = density
  const { omitted } = model.facts.graph
  const note: Card = {
    id: "omitted",
    frame: "none",
    rows: [detailRow(sheet, omitted > 0 ? mapText("omitted", { count: omitted }) : "")],
  }
  const noteBlock = fittedBlock(sheet, note, pane.width - 2 * margin)
  const room = {
    width: pane.width - 2 * margin,
    height: pane.height - 2 * margin - (omitted > 0 ? noteBlock.height + density.gap : 0),
  }
  const effort = effortAt(sheet)
  // A card that is opened on a large map gets its room, and the map pans. Turning it would move every other card.
  const isLookingInside = !model.isDetailed && model.insides.size > 0 && pane.width >= landscapeWidthMin
  const titleOf = (area: string): Card | undefined => (area === "" ? undefined : areaTitle(sheet, model, area))
  const gaps = [density.level < level.dense ? 44 : 34, 84] as const
  const entrances = model.entrances.map((node) => [node.id, entranceBlock(sheet, node)] as const)
  const loose = looseIn(model)
  const blockAt = (choice: Omit<Widths, "open">): Block => {
    const widths = {
      ...choice,
      open: isLookingInside && !model.facts.openPod ? Math.max(openWidthMin, room.width / 2) : room.width,
    }
    const cards = model.nodes.map(
      (node) => [node.id, blockOf(sheet, model, node, widths, isLookingInside ? "wrapped" : effort)] as const,
    )
    const blocks = new Map([...entrances, ...withLooseOnesEven(cards, loose)])
    return arranged(
      sheet,
      model.graph,
      { blocks, titleOf },
      { room, effort: isLookingInside ? "plain" : effort, gaps, spacings: [Math.max(6, density.cardGap), 26] },
    )
  }
  const choices = isLookingInside ? widthChoices.slice(1, 2) : widthChoices.slice(0, density.level + 1)
  const [, block = noteBlock] = bestOf(choices, blockAt, room) ?? []
  const whole = stacked([block, noteBlock], density.gap)
  const size = { width: whole.width + 2 * margin, height: whole.height + 2 * margin }
  // Finding the order is the costly part. An attempt that does not fit is dropped, unless it is the last.
  if (!fits(block, room) && density.level < level.packed) return { ...size, links: [] }
  const drawing = { ...size, links: whole.place({ ...whole, x: margin, y: margin }, undefined) }
  const widths = { ...widest, open: room.width }
  const asides = model.asides.map((node) => blockOf(sheet, model, node, widths, effort))
  return asides.reduce((before, aside) => withAside(sheet, before, aside), drawing)
}
