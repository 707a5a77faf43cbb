import type { Text } from "../../../../messages/format.ts"
import type { Display } from "../direction.ts"
import type { Rect, Size } from "../../../widgets/rect.ts"
import { densities, level, scales, type Scale } from "./density.ts"
import { groupId, isFault, Sheet, type Box, type Memory } from "./sheet.ts"
import type { Link } from "./wire.ts"
import { wiringOf, type Wiring } from "./wiring.ts"

/** What a view reports after it has placed its boxes. */
export interface Drawing extends Size {
  readonly links: readonly Link[]
}

/** One view of one state of the cluster. */
export interface Subject {
  /** Places the boxes at the sheet's level of detail. */
  readonly draw: (sheet: Sheet) => Drawing
  /** How much there is to draw, in any unit. When it falls, detail that was dropped may return. */
  readonly load: number
  /** The previous layout is kept only while this stays the same. */
  readonly key?: string
  /** The most detail that the view has, if not all. */
  readonly firstLevel?: (pane: Size) => number
  /** Its own steps of detail and zoom, if not the usual ones. */
  readonly scales?: readonly Scale[]
  /** Whether those fill a projector, and so replace the zoom of presentation mode. Such a view keeps no places free. */
  readonly fillsPane?: boolean
  /** What it draws at one of the steps of `fold`. */
  readonly displayAt?: (fold: number, display: Display) => Display
  /** The cards that matter more than its faults where it does not fit, the most important first. */
  readonly keptInView?: readonly string[]
  /** What the narrator and the Outline say before the cards. */
  readonly summary?: string | undefined
  /** Whether its cards are read in the order in which it places them, and not from the top left. */
  readonly isPlacedInOrder?: boolean
  /** The view is enlarged only while it keeps this width. */
  readonly comfortableWidth: (pane: Size) => number
}

/** A view whose boxes have their places. */
interface Placement extends Drawing, Scale {
  /** Groups come before their cards. */
  readonly boxes: readonly Box[]
  readonly rects: ReadonlyMap<string, Rect>
  /** See `Sheet`. */
  readonly folded: ReadonlyMap<string, string>
  readonly fits: boolean
  readonly memory: Memory
  readonly key: string
  readonly load: number
  readonly pane: Size
}

export type Layout = Placement & Wiring

export interface Viewport {
  readonly t: Text
  readonly pane: Size
  readonly display: Display
}

/** How much height a view that the user must pan may spend on keeping its cards in place. */
const wasteMax = 60
/** What a further fold must save in a view that it does not make fit. */
const foldGainMin = 20
/** A pane that grows by more than this, as when the terminal closes, is laid out again. */
export const growthMax = 60
const noMemory: Memory = new Map()

/**
 * A pure function of the facts, the previous layout and the viewport. Cards stay in place while everything fits. If it
 * does not, the view drops detail and then folds; if it never fits, it is larger than its pane and the user pans.
 */
export function layOut(subject: Subject, previous: Layout | undefined, viewport: Viewport): Layout {
  const placement = placeBoxes(subject, previous, viewport)
  return { ...placement, ...wiringOf(placement, previous?.routing) }
}

/** What the camera shows of a view that does not fit, after what a lesson names: its own choice, its faults, its visitors. */
export function essentialsOf({ keptInView = [] }: Subject, { boxes, fits }: Layout): readonly string[] {
  if (fits) return keptInView
  const faults = boxes.filter(isFault).map(({ id, subject }) => subject ?? id)
  return [...keptInView, ...faults, ...boxes.flatMap(({ id, frame }) => (frame === "pill" ? id : []))]
}

/** The height of the pane in which a view would leave nothing out. */
export function heightNeeded(subject: Subject, viewport: Viewport): number {
  const density = densities[level.tight] ?? densities[0]
  return subject.draw(new Sheet({ ...viewport, density, previous: noMemory, reserve: 0 })).height
}

function placeBoxes(subject: Subject, previous: Placement | undefined, viewport: Viewport): Placement {
  const { pane, display } = viewport
  const { load } = subject
  const firstLevel = subject.firstLevel?.(pane) ?? level.spacious
  const comfortableWidth = subject.comfortableWidth(pane)
  const key = [subject.key, pane.width, display.parts, display.facts].join(" ")
  const draw = ({ level: detail, zoom, fold }: Scale, memory: Memory, reserve: number): Placement => {
    const room = { width: Math.floor(pane.width / zoom), height: Math.floor(pane.height / zoom) }
    const density = densities[detail] ?? densities[0]
    const shown = subject.displayAt?.(fold ?? 0, display) ?? display
    const sheet = new Sheet({ ...viewport, display: shown, pane: room, density, fold, previous: memory, reserve })
    const drawing = subject.draw(sheet)
    return {
      ...drawing,
      boxes: inReadingOrder(sheet.boxes, subject),
      rects: withFolded(sheet),
      folded: sheet.folded,
      level: detail,
      fold,
      zoom,
      fits: drawing.height <= room.height && drawing.width <= room.width,
      memory: sheet.memory,
      key,
      load,
      pane,
    }
  }
  // Where nothing fits, several of the ways below end at the most compact scale.
  const attempts = new Map<string, Placement>()
  const attempt = (scale: Scale, memory: Memory, reserve: number): Placement => {
    if (memory.size > 0) return draw(scale, memory, reserve)
    const name = `${scale.level} ${scale.zoom} ${scale.fold} ${reserve}`
    const layout = attempts.get(name) ?? draw(scale, memory, reserve)
    attempts.set(name, layout)
    return layout
  }
  const firstThatFits = (candidates: readonly Scale[], reserve: number): Placement | undefined => {
    for (const scale of candidates) {
      // At the two most compact levels, a free place is not worth the detail that it costs.
      const layout = attempt(scale, noMemory, scale.level >= level.dense ? reserve - 1 : reserve)
      if (layout.fits) return layout
    }
    return undefined
  }
  const isCurrent = (scale: Scale): boolean =>
    previous?.key === key &&
    scale.level === previous.level &&
    scale.zoom === previous.zoom &&
    scale.fold === previous.fold
  const isWideEnough = ({ zoom }: Scale): boolean => zoom === 1 || pane.width / zoom >= comfortableWidth
  const usable = (subject.scales ?? scales).filter(
    (scale) => isCurrent(scale) || (scale.level >= firstLevel && isWideEnough(scale)),
  )
  const fresh = (from = 0): Placement | undefined => firstThatFits(usable.slice(from), 1)
  // A later fold is not always lower.
  const overflowing = (): Placement =>
    usable
      .filter((scale) => scale.level === level.packed)
      .map((scale) => attempt(scale, noMemory, 0))
      .reduce((best, each) => (!best.fits && (each.fits || each.height < best.height - foldGainMin) ? each : best))

  const current = usable.findIndex(isCurrent)
  if (previous?.key !== key || pane.height > previous.pane.height + growthMax) return fresh() ?? overflowing()
  const hasMoreSpace = load < previous.load || pane.height > previous.pane.height
  // Detail returns only with room to spare, so that the view does not flip while one Pod replaces another.
  const roomier = hasMoreSpace ? firstThatFits(usable.slice(0, current), 2) : undefined
  if (roomier) return roomier
  const unchanged = attempt(previous, previous.memory, 0)
  if (unchanged.fits) return unchanged
  if (previous.fits) return fresh(current) ?? overflowing()
  const isAsBefore = load === previous.load && (unchanged.height === previous.height || subject.fillsPane)
  if (!hasMoreSpace && isAsBefore) return unchanged
  // The places that were kept free may be all that makes the view too high.
  const compact = overflowing()
  if (compact.fits || hasMoreSpace) return fresh() ?? compact
  return compact.height < unchanged.height - wasteMax ? compact : unchanged
}

/** What is folded into a card has that card's place. */
function withFolded({ rects, folded }: Sheet): ReadonlyMap<string, Rect> {
  for (const [key, id] of folded) {
    const rect = rects.get(id)
    if (rect) rects.set(key, rect)
  }
  return rects
}

/** Groups first, as React Flow requires. Then the cards, group by group, each group's heading before the rest. */
function inReadingOrder(boxes: readonly Box[], { isPlacedInOrder }: Subject): readonly Box[] {
  const groups = new Map(boxes.filter(({ subject }) => subject !== undefined).map((group) => [group.id, group]))
  const placeOf = (box: Box): Rect => (groups.get(box.parent ?? "") ?? box).rect
  const isHeading = ({ id, parent }: Box): number => Number(parent === groupId(id))
  const cards = boxes.filter(({ subject }) => subject === undefined)
  if (!isPlacedInOrder)
    cards.sort((a, b) => placeOf(a).y - placeOf(b).y || placeOf(a).x - placeOf(b).x || isHeading(b) - isHeading(a))
  return [...groups.values(), ...cards]
}
