import type { Look, PodView } from "../../../../worker/protocol/protocol.ts"
import type { World } from "../../../cluster/engine/world.ts"
import type { Layout } from "../layout/layout.ts"
import type { Palette } from "../packets/palette.ts"
import { drawnPod, podSlots } from "../placement.ts"
import { overlaps, type Rect } from "../../../widgets/rect.ts"
import { cellOf } from "./grid.ts"
import { gridOf } from "./layout.ts"
import { bareTiles } from "./painted.ts"
import { podLabel } from "./pod-label.ts"
import { drawShapes, looks } from "./pod-shapes.ts"

export interface Painting extends Pick<World, "hosts" | "nodes"> {
  readonly layout: Layout
  readonly palette: Palette
  /** The part of the diagram that is on screen. */
  readonly visible: Rect
  readonly zoom: number
  /** The others are dimmed: they do not match the search, or do not belong to the selected object. */
  readonly isBright: (pod: PodView) => boolean
}

/** From this many screen pixels, a square shows the shape of its status. */
const shapePixelsMin = 8.5
/** From this many screen pixels, a cell also holds the Pod's suffix. */
const namePixelsMin = 40
const letterPixels = 7.25
const dimmedAlpha = 0.22

/** Paints the visible Pods, and the nodes that have no card. The context is in the diagram's coordinates. */
export function paintOverview(context: CanvasRenderingContext2D, painting: Painting): void {
  const { layout, palette, visible, zoom, isBright } = painting
  context.font = `${12 / zoom}px 'JetBrains Mono Variable', ui-monospace, monospace`
  context.textAlign = "center"
  context.textBaseline = "middle"
  paintTiles(context, painting)
  // Squares of one status, brightness and size are drawn as one path.
  const batches = new Map<string, { readonly look: Look; readonly isBright: boolean; readonly squares: Rect[] }>()
  context.fillStyle = palette.muted
  for (const [owner, keys] of podSlots.byOwner) {
    const grid = gridOf(layout, owner)
    if (!grid || !overlaps(grid, visible)) continue
    const isNamed = grid.cell * zoom >= namePixelsMin
    for (const [slot, key] of keys.entries()) {
      const cell = cellOf(grid, slot)
      if (!cell) break
      const pod = key === undefined ? undefined : drawnPod(key)
      if (!pod) continue
      const batch = { look: pod.look, isBright: isBright(pod), squares: [] }
      const name = `${batch.look} ${batch.isBright} ${grid.cell}`
      if (!batches.has(name)) batches.set(name, batch)
      const side = isNamed ? cell.width - 15 / zoom : cell.width
      batches.get(name)?.squares.push({ x: cell.x + (cell.width - side) / 2, y: cell.y, width: side, height: side })
      if (isNamed && overlaps(cell, visible)) {
        const label = podLabel(pod, Math.floor((cell.width * zoom - 2) / letterPixels))
        context.fillText(label, cell.x + cell.width / 2, cell.y + side + 6 / zoom)
      }
    }
  }
  for (const batch of [...batches.values()].toSorted((a, b) => looks.indexOf(a.look) - looks.indexOf(b.look))) {
    context.globalAlpha = batch.isBright ? 1 : dimmedAlpha
    drawShapes(context, batch.look, batch.squares, palette, (batch.squares[0]?.width ?? 0) * zoom >= shapePixelsMin)
  }
  context.globalAlpha = 1
}

/** A frame for each node, with a bar in the colour of its status. The bar holds its name once that fits. */
function paintTiles(
  context: CanvasRenderingContext2D,
  { layout, palette, visible, zoom, hosts, nodes }: Painting,
): void {
  const tiles = bareTiles(layout).filter(({ rect }) => overlaps(rect, visible))
  const barHeight = layout.memory.get("bar") ?? 0
  context.fillStyle = palette.track
  for (const { rect } of tiles) context.fillRect(rect.x, rect.y, rect.width, rect.height)
  for (const { id, rect } of tiles) {
    const host = hosts.get(id)
    const isFaulty = host !== undefined && (host.condition !== "up" || host.cut)
    const look = isFaulty ? "failed" : (nodes.get(id)?.status ?? "starting")
    context.fillStyle = look === "ready" ? palette.line : palette.status[look]
    context.fillRect(rect.x, rect.y, rect.width, barHeight)
    if (barHeight * zoom < 13 || rect.width * zoom < id.length * letterPixels) continue
    context.fillStyle = look === "ready" ? palette.text : palette.canvas
    context.fillText(id, rect.x + rect.width / 2, rect.y + barHeight / 2)
  }
}
