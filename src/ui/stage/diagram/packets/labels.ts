import type { Hop } from "../../../../worker/protocol/protocol.ts"
import { freePlace } from "../layout/free-place.ts"
import { nearestPoint, overlaps, type Point, type Rect } from "../../../widgets/rect.ts"
import { laneOf, pointOn, progressOf, type Lanes } from "./lanes.ts"
import type { Palette } from "./palette.ts"

interface Labelling {
  readonly hops: readonly Hop[]
  readonly now: number
  readonly lanes: Lanes
  readonly palette: Palette
  /** The part of the diagram that is on screen. */
  readonly visible: Rect
  /** Empty for a message that gets no label. */
  readonly textOf: (hop: Hop) => string
}

const lettersMax = 44
const labelsMax = 6
const height = 18

/** Labels messages. A label stands still in a free place near its lane, with a line to the moving message. */
export class LabelPainter {
  readonly #obstacles: readonly Rect[]
  /** The places of the labels in the last frame, by text; null if there was none. */
  #places = new Map<string, Rect | null>()
  #visible = ""

  constructor(obstacles: readonly Rect[]) {
    this.#obstacles = obstacles
  }

  paint(context: CanvasRenderingContext2D, { hops, now, lanes, palette, visible, textOf }: Labelling): void {
    context.font = "12px 'JetBrains Mono Variable', ui-monospace, monospace"
    context.textBaseline = "middle"
    context.textAlign = "left"
    const before = JSON.stringify(visible) === this.#visible ? this.#places : new Map<string, Rect | null>()
    this.#visible = JSON.stringify(visible)
    this.#places = new Map()
    for (const hop of hops) {
      const [progress, lane, whole] = [progressOf(hop, now), laneOf(lanes, hop), textOf(hop)]
      const text = whole.length > lettersMax ? `${whole.slice(0, lettersMax - 1)}…` : whole
      if (!lane || progress === undefined || text === "" || this.#places.has(text)) continue
      if (this.#places.size >= labelsMax) return
      const taken = [...this.#places.values()].filter((rect) => rect !== null)
      const known = before.get(text)
      const isReusable = known === null || (known !== undefined && !taken.some((rect) => overlaps(rect, known)))
      const rect = isReusable
        ? known
        : this.#find(pointOn(lane, 0.5), context.measureText(text).width + 8, taken, visible)
      this.#places.set(text, rect)
      if (rect)
        drawLabel(context, text, rect, pointOn(lane, progress), hop.followed ? palette.accent : palette.muted, palette)
    }
  }

  #find(near: Point, width: number, taken: readonly Rect[], visible: Rect): Rect | null {
    const place = freePlace(
      { ...near, width: 0, height: 0 },
      { width, height },
      [...this.#obstacles, ...taken],
      visible,
    )
    return place ? { ...place, width, height } : null
  }
}

function drawLabel(
  context: CanvasRenderingContext2D,
  text: string,
  rect: Rect,
  message: Point,
  colour: string,
  palette: Palette,
): void {
  const start = nearestPoint(rect, message)
  context.strokeStyle = colour
  context.lineWidth = 1
  context.setLineDash([2, 2])
  context.beginPath()
  context.moveTo(start.x, start.y)
  context.lineTo(message.x, message.y)
  context.stroke()
  context.setLineDash([])
  context.fillStyle = colour
  context.beginPath()
  context.roundRect(rect.x, rect.y, rect.width, rect.height, 4)
  context.fill()
  context.fillStyle = palette.canvas
  context.fillText(text, rect.x + 4, rect.y + rect.height / 2)
}
