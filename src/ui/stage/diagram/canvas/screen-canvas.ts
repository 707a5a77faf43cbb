import type { ReactFlowState } from "reactflow"
import type { Rect } from "../rect.ts"

/** Clears a canvas that covers the pane, and sets it to the diagram's coordinates. Returns the part that is on screen. */
export function resetCanvas(
  context: CanvasRenderingContext2D,
  { width, height, transform: [x, y, zoom] }: Pick<ReactFlowState, "width" | "height" | "transform">,
): Rect {
  const { canvas } = context
  const ratio = devicePixelRatio
  const [pixelsX, pixelsY] = [Math.round(width * ratio), Math.round(height * ratio)]
  if (canvas.width !== pixelsX || canvas.height !== pixelsY) [canvas.width, canvas.height] = [pixelsX, pixelsY]
  context.resetTransform()
  context.clearRect(0, 0, pixelsX, pixelsY)
  context.setTransform(zoom * ratio, 0, 0, zoom * ratio, x * ratio, y * ratio)
  return { x: -x / zoom, y: -y / zoom, width: width / zoom, height: height / zoom }
}

/** Whether the user has panned or zoomed, or the pane has changed its size. */
export const hasViewChanged = (state: ReactFlowState, before: ReactFlowState): boolean =>
  state.transform !== before.transform || state.width !== before.width || state.height !== before.height
