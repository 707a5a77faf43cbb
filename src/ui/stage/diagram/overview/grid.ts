import type { Point, Rect } from "../../../widgets/rect.ts"

/** The squares for the Pods of one node, or of the tray: rows of equal cells, filled from the left. */
export interface Grid extends Rect {
  readonly cell: number
}

const columnsOf = ({ width, cell }: Grid): number => Math.max(1, Math.floor(width / cell))

export const capacityOf = (grid: Grid): number => columnsOf(grid) * Math.floor(grid.height / grid.cell)

/** Where a slot's cell lies; undefined if the grid ends before it. */
export function cellOf(grid: Grid, slot: number): Rect | undefined {
  const { x, y, cell } = grid
  const columns = columnsOf(grid)
  if (slot >= capacityOf(grid)) return undefined
  return { x: x + (slot % columns) * cell, y: y + Math.floor(slot / columns) * cell, width: cell, height: cell }
}

/** The slot at a point of the diagram. */
export function slotAt(grid: Grid, point: Point): number | undefined {
  const [column, row] = [Math.floor((point.x - grid.x) / grid.cell), Math.floor((point.y - grid.y) / grid.cell)]
  const slot = row * columnsOf(grid) + column
  return column < 0 || row < 0 || column >= columnsOf(grid) || slot >= capacityOf(grid) ? undefined : slot
}
