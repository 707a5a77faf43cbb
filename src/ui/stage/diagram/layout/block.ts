// Parts of a picture whose size is known before they have a place, so that a layout can compare arrangements.
import type { Point, Rect, Size } from "../../../widgets/rect.ts"
import type { Card } from "./content.ts"
import type { Subject } from "./layout.ts"
import { groupId, type Sheet } from "./sheet.ts"
import type { Link } from "./wire.ts"

export interface Block extends Size {
  /** Whether it takes the width of its widest neighbour in a column. */
  readonly stretches?: boolean
  /** Places its boxes, and returns its links. `parent` is the subject of the group around it. */
  readonly place: (rect: Rect, parent: string | undefined) => readonly Link[]
}

/** `cardAt` gives the card for a width, which may be more than was asked for. */
export function cardBlock(sheet: Sheet, cardAt: (width: number) => Card, width: number): Block {
  return {
    width,
    height: sheet.heightOf(cardAt(width), width),
    stretches: true,
    place(rect, parent) {
      sheet.place(cardAt(rect.width), rect, parent)
      return []
    },
  }
}

/** A card at the width that it needs, up to `widthMax`. */
export const fittedBlock = (sheet: Sheet, card: Card, widthMax: number): Block =>
  cardBlock(sheet, () => card, Math.min(widthMax, sheet.naturalWidth(card)))

/** Each block takes the highest free place, and of those the leftmost. */
export function packed(blocks: readonly Block[], widthMax: number, gap: number): Block {
  const taken: Rect[] = []
  for (const { width, height } of blocks) {
    const below = (x: number): number =>
      Math.max(
        0,
        ...taken.flatMap((each) =>
          x < each.x + each.width + gap && each.x < x + width + gap ? each.y + each.height + gap : [],
        ),
      )
    const starts = [0, ...taken.flatMap((each) => [each.x, each.x + each.width + gap])].filter(
      (x) => x === 0 || x + width <= widthMax,
    )
    const places = starts.map((x) => ({ x, y: below(x), width, height }))
    taken.push(places.reduce((best, each) => (each.y < best.y || (each.y === best.y && each.x < best.x) ? each : best)))
  }
  return {
    width: Math.max(0, ...taken.map(({ x, width }) => x + width)),
    height: Math.max(0, ...taken.map(({ y, height }) => y + height)),
    place: (origin, parent) => taken.flatMap((rect, i) => blocks[i]?.place(moved(rect, origin), parent) ?? []),
  }
}

/** Blocks below each other. */
export const stacked = (blocks: readonly Block[], gap: number): Block =>
  packed(
    blocks.filter(({ height }) => height > 0),
    0,
    gap,
  )

const moved = <T extends Point>(point: T, by: Point): T => ({ ...point, x: point.x + by.x, y: point.y + by.y })

/** Another view's drawing at this width, as a part of this one. */
export function nested(sheet: Sheet, subject: Subject, width: number): Block {
  const inner = sheet.inset(width)
  const drawing = subject.draw(inner)
  return {
    width: drawing.width,
    height: drawing.height,
    place(origin, parent) {
      const outer = parent === undefined ? undefined : groupId(parent)
      for (const box of inner.boxes)
        sheet.boxes.push({ ...box, rect: moved(box.rect, origin), parent: box.parent ?? outer })
      for (const [id, rect] of inner.rects) sheet.rects.set(id, moved(rect, origin))
      return drawing.links.map(({ lane, ...link }) => ({
        ...link,
        lane: lane && { ...lane, points: lane.points.map((point) => moved(point, origin)) },
      }))
    },
  }
}
