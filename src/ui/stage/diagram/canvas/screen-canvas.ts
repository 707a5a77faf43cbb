import type { ViewportStore } from "reactflow"
import type { Rect } from "../../../widgets/rect.ts"

type View = Pick<ViewportStore, "width" | "height" | "transform">

/** Clears a canvas that covers the pane, and sets it to the diagram's coordinates. Returns the part that is on screen. */
export function resetCanvas(context: CanvasRenderingContext2D, { width, height, transform: [x, y, zoom] }: View): Rect {
  const { canvas } = context
  const ratio = devicePixelRatio
  const [pixelsX, pixelsY] = [Math.round(width * ratio), Math.round(height * ratio)]
  if (canvas.width !== pixelsX || canvas.height !== pixelsY) [canvas.width, canvas.height] = [pixelsX, pixelsY]
  context.resetTransform()
  context.clearRect(0, 0, pixelsX, pixelsY)
  context.setTransform(zoom * ratio, 0, 0, zoom * ratio, x * ratio, y * ratio)
  return { x: -x / zoom, y: -y / zoom, width: width / zoom, height: height / zoom }
}

/**
 * Like {@link resetCanvas}, but first shrinks the canvas to an area of the diagram, because the browser redraws all that
 * a canvas covers. Without an area, it covers the pane.
 */
export function resetCanvasOver(context: CanvasRenderingContext2D, view: View, area: Rect | undefined): Rect {
  const [x, y, zoom] = view.transform
  const within = (size: number, position: number): number => Math.min(size, Math.max(0, Math.round(position)))
  const left = area ? within(view.width - 1, x + area.x * zoom) : 0
  const top = area ? within(view.height - 1, y + area.y * zoom) : 0
  const width = within(view.width - left, area ? area.width * zoom : Infinity)
  const height = within(view.height - top, area ? area.height * zoom : Infinity)
  Object.assign(context.canvas.style, {
    left: `${left}px`,
    top: `${top}px`,
    width: `${width}px`,
    height: `${height}px`,
  })
  return resetCanvas(context, { width, height, transform: [x - left, y - top, zoom] })
}

/** Whether the user has panned or zoomed, or the pane has changed its size. */
export const hasViewChanged = (state: ViewportStore, before: ViewportStore): boolean =>
  state.transform !== before.transform || state.width !== before.width || state.height !== before.height
