import type { Text } from "../../../../messages/format.ts"
import { diagramParts, type DiagramPart } from "../../../../world/scenarios/direction.ts"
import { isPartDrawn, isSubject, type Display } from "../direction.ts"
import type { Rect, Size } from "../../../widgets/rect.ts"
import type { Card } from "./content.ts"
import type { Density } from "./density.ts"
import { lineHeightOf, phraseGap, rowWidth, spanWidth, typeset, type Line } from "./typeset.ts"
import type { Link } from "./wire.ts"

export interface Padding {
  readonly left: number
  readonly right: number
  readonly y: number
}

/** A card or a group in its place. Each becomes one React Flow node. */
export interface Box extends Omit<Card, "rows"> {
  /** In the diagram's coordinates, also for a box in a group. */
  readonly rect: Rect
  readonly lines: readonly Line[]
  readonly padding: Padding
  /** The id of the group that it is in. */
  readonly parent?: string | undefined
  /** Set on a group: the key of what it stands for, which is also the id of its heading. */
  readonly subject?: string | undefined
}

/** Sizes and places of the previous layout, by names that each view chooses. */
export type Memory = ReadonlyMap<string, number>

export interface SheetOptions {
  readonly t: Text
  readonly pane: Size
  readonly display: Display
  readonly density: Density
  /** One of `fold`. */
  readonly fold?: number | undefined
  readonly previous: Memory
  /** How many more Pods should fit into each node without moving anything. */
  readonly reserve: number
  /** Whether the view is the inside of an open card. */
  readonly isInset?: boolean
}

export const groupId = (subject: string): string => `group:${subject}`

/** What covers a place without being a box: a control, or the painted squares of a large cluster's Pods. */
export const solidsIn = (rects: ReadonlyMap<string, Rect>): readonly Rect[] =>
  [...rects].flatMap(([id, rect]) => (/^(control|grid):/.test(id) ? rect : []))

/** A card with a problem, or the frame of a machine that has failed. */
export const isFault = ({ marks = [], subject }: Box): boolean =>
  marks.some((mark) => mark === "problem" || mark === "cause" || (mark === "alert" && subject !== undefined))

const unusedMax = 36
const stripeWidth = 3
/** A heading always shows the button of its menu, and that which closes it. */
const buttonWidth = 24

/** Collects the boxes of one layout, and what the next layout needs to leave them in place. */
export class Sheet {
  readonly t: Text
  readonly pane: Size
  readonly display: Display
  readonly density: Density
  readonly fold: number
  readonly reserve: number
  readonly isInset: boolean
  readonly boxes: Box[] = []
  /** Where wires and messages start and end, by id. A group's rectangle replaces that of its heading. */
  readonly rects = new Map<string, Rect>()
  /** Those inside open cards, which are drawn with the view's own. */
  readonly links: Link[] = []
  /** By the key of an object that is folded into another card, the ID of that card. */
  readonly folded = new Map<string, string>()
  readonly memory = new Map<string, number>()
  readonly #previous: Memory

  constructor({ t, pane, display, density, fold = 0, previous, reserve, isInset = false }: SheetOptions) {
    this.isInset = isInset
    this.t = t
    this.pane = pane
    this.display = display
    this.density = density
    this.fold = fold
    this.reserve = reserve
    this.#previous = previous
  }

  shows(part: DiagramPart): boolean {
    return isPartDrawn(this.display, part)
  }

  /** Whether a lesson or the user has picked this part, rather than showing everything. */
  isPicked(part: DiagramPart): boolean {
    return this.display.parts.includes(part) && this.display.parts.length < diagramParts.length
  }

  isSubject(part: DiagramPart): boolean {
    return isSubject(this.display, part)
  }

  /** Whether to draw a detail of this part. Unless the part was picked, it is dropped after `lastLevel`. */
  showsDetail(part: DiagramPart, lastLevel: number): boolean {
    return this.isPicked(part) || (this.shows(part) && this.density.level <= lastLevel)
  }

  recall(name: string): number | undefined {
    return this.#previous.get(name)
  }

  remember(name: string, value: number): number {
    this.memory.set(name, value)
    return value
  }

  /** A size that never shrinks. When it must grow, it takes `slack` more, so that the next small change fits. */
  hold(name: string, needed: number, slack = 0): number {
    const before = this.recall(name) ?? -1
    return this.remember(name, before >= needed ? before : needed + slack)
  }

  /** Like `hold`, but shrinks when much of the size is unused, as after a long message has gone. */
  holdLoosely(name: string, needed: number, slack = 0): number {
    const unused = (this.recall(name) ?? -1) - needed
    return this.remember(name, unused >= 0 && unused <= unusedMax ? needed + unused : needed + slack)
  }

  paddingOf({ frame, marks, description, isFlat, disclosure }: Card): Padding {
    const buttons = Number(description !== undefined) + Number(disclosure === "open")
    if (frame === "none") return { left: 0, right: buttons * buttonWidth, y: 0 }
    const { padX, padY } = this.density
    if (frame === "pill") return { left: padX + 4, right: padX + 4, y: padY + 1 }
    return { left: padX + (marks?.includes("identity") ? stripeWidth : 0), right: padX, y: isFlat ? 2 : padY }
  }

  /** The part of a card's width that its lines cannot use. */
  insetOf(card: Card): number {
    const { left, right } = this.paddingOf(card)
    return left + right + (card.lead ? spanWidth(card.lead) + phraseGap : 0)
  }

  /** The width at which no row wraps. */
  naturalWidth(card: Card): number {
    return this.insetOf(card) + Math.max(0, ...card.rows.map(rowWidth))
  }

  /** The height of a card with one line of text. */
  get oneLineHeight(): number {
    return 2 * this.density.padY + lineHeightOf(this.density.body)
  }

  heightOf(card: Card, width: number): number {
    return this.#heightOf(card, typeset(card.rows, width - this.insetOf(card)))
  }

  #heightOf(card: Card, lines: readonly Line[]): number {
    const linesHeight = lines.reduce((total, { height }) => total + height, 0)
    return 2 * this.paddingOf(card).y + Math.max(linesHeight, card.lead ? spanWidth(card.lead) : 0)
  }

  /** Places a card. It is as high as its lines, or as `area` if that is higher. */
  place(card: Card, area: Omit<Rect, "height"> & { readonly height?: number }, parent?: string): Rect {
    const { rows, ...rest } = card
    const width = Math.floor(area.width)
    const lines = typeset(rows, width - this.insetOf(card))
    const height = Math.max(Math.floor(area.height ?? 0), this.#heightOf(card, lines))
    const rect = { x: Math.round(area.x), y: Math.round(area.y), width, height }
    const padding = this.paddingOf(card)
    this.boxes.push({ ...rest, rect, lines, padding, parent: parent && groupId(parent) })
    if (!this.rects.has(card.id)) this.rects.set(card.id, rect)
    let y = rect.y + (height - lines.reduce((total, line) => total + line.height, 0)) / 2
    for (const line of lines) {
      for (const { anchor } of line.phrases) if (anchor) this.rects.set(anchor, { ...rect, y, height: line.height })
      y += line.height
    }
    return rect
  }

  /** Places the frame around the cards that name `subject` as their parent. */
  group(
    subject: string,
    area: Rect,
    style: Pick<Card, "frame" | "marks" | "colour" | "description">,
    parent?: string,
  ): void {
    const rect = { ...area, x: Math.round(area.x), y: Math.round(area.y), width: Math.ceil(area.width) }
    const padding = { left: 0, right: 0, y: 0 }
    this.boxes.push({
      ...style,
      id: groupId(subject),
      subject,
      rect,
      lines: [],
      padding,
      parent: parent && groupId(parent),
    })
    this.rects.set(subject, rect)
  }

  /** An empty sheet of this width without a margin, for a view that is drawn inside a card. */
  inset(width: number): Sheet {
    const { t, pane, display, density } = this
    return new Sheet({
      t,
      pane: { ...pane, width },
      display,
      density: { ...density, margin: 0 },
      reserve: 0,
      previous: new Map(),
      isInset: true,
    })
  }

  /** The height that `draw` needs, without placing anything. */
  measure(draw: (sheet: Sheet) => number): number {
    const { t, pane, display, density, fold, reserve, isInset } = this
    return draw(new Sheet({ t, pane, display, density, fold, reserve, isInset, previous: this.#previous }))
  }
}
