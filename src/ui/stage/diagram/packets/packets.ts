import type { Hop } from "../../../../worker/protocol/protocol.ts"
import { traceMillis, type Trace } from "../../../cluster/engine/traffic.ts"
import type { Point } from "../../../widgets/rect.ts"
import { laneOf, pointOn, progressOf, type Lane, type Lanes } from "./lanes.ts"
import type { Palette } from "./palette.ts"

const packetsMax = 200
/** With more messages on one lane, it is drawn thicker instead. */
const perLaneMax = 4

/** Draws messages where they are now. With reduced motion nothing travels: a lane is marked while it is in use. */
export function drawPackets(
  context: CanvasRenderingContext2D,
  hops: readonly Hop[],
  now: number,
  lanes: Lanes,
  palette: Palette,
  isStill: boolean,
): void {
  const onLane = new Map<Lane, number>()
  let drawn = 0
  // Errors come first, so that the limits never leave them out.
  for (const hop of [...hops.filter(isError), ...hops.filter((each) => !isError(each))]) {
    const progress = progressOf(hop, now)
    const lane = progress === undefined ? undefined : laneOf(lanes, hop)
    if (!lane || progress === undefined) continue
    const before = onLane.get(lane) ?? 0
    onLane.set(lane, before + 1)
    if (before === 0) strokeLane(context, lane, hop.followed ? palette.accent : palette.muted, 1, isStill ? 0.9 : 0.3)
    if (!isError(hop) && (before >= perLaneMax || drawn >= packetsMax)) continue
    drawn++
    if ((hop.lost && progress === 0.5) || (hop.kind === "failure" && !isStill))
      drawCross(context, pointOn(lane, progress), palette)
    else if (!isStill) drawPacket(context, hop, pointOn(lane, progress), palette)
  }
  for (const [lane, count] of onLane)
    if (count > perLaneMax) strokeLane(context, lane, palette.accent, 1 + Math.log2(count), 0.5)
}

/** A message that is lost, or says that a request failed. */
const isError = ({ lost, kind }: Hop): boolean => lost || kind === "failure"

/** The message at a point of the diagram, the nearest within `reach`. */
export function packetAt(
  hops: readonly Hop[],
  now: number,
  lanes: Lanes,
  { x, y }: Point,
  reach: number,
): Hop | undefined {
  let nearest: { readonly hop: Hop; readonly distance: number } | undefined
  for (const hop of hops) {
    const progress = progressOf(hop, now)
    const lane = progress === undefined ? undefined : laneOf(lanes, hop)
    if (!lane || progress === undefined) continue
    const at = pointOn(lane, progress)
    const distance = Math.hypot(at.x - x, at.y - y)
    if (distance <= reach && distance < (nearest?.distance ?? Infinity)) nearest = { hop, distance }
  }
  return nearest?.hop
}

/** Draws the lanes of hops that have arrived; they fade out in wall time, and are not to scale. */
export function drawTraces(
  context: CanvasRenderingContext2D,
  traces: readonly Trace[],
  wallMillis: number,
  lanes: Lanes,
  palette: Palette,
): void {
  for (const { from, to, litAt, count, lost, followed } of traces) {
    const lane = lanes.between(from, to, { lost, followed })
    if (!lane) continue
    const alpha = Math.max(0, 1 - (wallMillis - litAt) / traceMillis)
    strokeLane(
      context,
      lane,
      followed || !lost ? palette.accent : palette.failed,
      Math.min(4, 1.25 + Math.log2(count) / 4),
      0.65 * alpha,
    )
    context.globalAlpha = alpha
    if (lost) drawCross(context, pointOn(lane, 0.5), palette)
    else drawTip(context, lane, palette)
    context.globalAlpha = 1
  }
}

function strokeLane(context: CanvasRenderingContext2D, lane: Lane, colour: string, width: number, alpha: number): void {
  context.globalAlpha = alpha
  context.beginPath()
  for (const { x, y } of lane) context.lineTo(x, y)
  context.strokeStyle = colour
  context.lineWidth = width
  context.stroke()
  context.globalAlpha = 1
}

/** Requests are filled, responses are hollow, watch events are diamonds, and the rest is small. */
function drawPacket(
  context: CanvasRenderingContext2D,
  { kind, followed }: Hop,
  { x, y }: Point,
  palette: Palette,
): void {
  const radius = followed ? 6 : 4.5
  context.fillStyle = palette.accent
  context.strokeStyle = palette.accent
  context.lineWidth = 2
  context.beginPath()
  if (kind === "watch") {
    context.moveTo(x, y - radius - 1)
    for (const [dx, dy] of [
      [radius + 1, 0],
      [0, radius + 1],
      [-radius - 1, 0],
    ] as const)
      context.lineTo(x + dx, y + dy)
    context.closePath()
    return context.fill()
  }
  // Users' requests and responses are square, and those of components are round.
  if (kind === "visit" || kind === "answer") context.rect(x - 3.5, y - 3.5, 7, 7)
  else context.arc(x, y, kind === "ping" || kind === "connection" ? 2.5 : radius, 0, 2 * Math.PI)
  if (kind !== "response" && kind !== "answer") return context.fill()
  context.fillStyle = palette.canvas
  context.fill()
  context.stroke()
}

function drawTip(context: CanvasRenderingContext2D, lane: Lane, palette: Palette): void {
  const { x, y } = pointOn(lane, 1)
  context.beginPath()
  context.arc(x, y, 3, 0, 2 * Math.PI)
  context.fillStyle = palette.accent
  context.fill()
}

function drawCross(context: CanvasRenderingContext2D, { x, y }: Point, palette: Palette): void {
  context.beginPath()
  for (const slope of [1, -1]) {
    context.moveTo(x - 5, y - 5 * slope)
    context.lineTo(x + 5, y + 5 * slope)
  }
  context.strokeStyle = palette.failed
  context.lineWidth = 2.5
  context.stroke()
}
