import type { Block } from "../layout/block.ts"
import type { Drawing } from "../layout/layout.ts"
import type { Sheet } from "../layout/sheet.ts"
import { overlaps, segmentsOf, type Point } from "../../../widgets/rect.ts"

const gridStep = 8
const clearance = 8

/** Adds a card in the first place that the map has free, or else below it. No other card moves. */
export function withAside(sheet: Sheet, drawing: Drawing, card: Block): Drawing {
  const { margin } = sheet.density
  const { width, height } = card
  const taken = [
    ...sheet.boxes.map(({ rect }) => rect),
    ...drawing.links.flatMap(({ lane }) => segmentsOf(lane?.points ?? [])),
  ]
  const isFree = ({ x, y }: Point): boolean => {
    const around = { x: x - clearance, y: y - clearance, width: width + 2 * clearance, height: height + 2 * clearance }
    return !taken.some((each) => overlaps(each, around))
  }
  for (let x = margin; x + width + margin <= drawing.width; x += gridStep)
    for (let y = margin; y + height + margin <= drawing.height; y += gridStep)
      if (isFree({ x, y })) {
        card.place({ x, y, width, height }, undefined)
        return drawing
      }
  card.place({ x: margin, y: drawing.height, width, height }, undefined)
  return { ...drawing, width: Math.max(drawing.width, width + 2 * margin), height: drawing.height + height + margin }
}
