import { use, useEffect, useRef } from "react"
import type { Hop } from "../../../protocol/protocol.ts"
import { clock, onFrame, traffic } from "../../engine/connection.ts"
import { world } from "../../engine/world.ts"
import { onColoursChange } from "../../state/theme.ts"
import { traceSpeedMin } from "../../timeline/speed.ts"
import { askHop } from "../../why/ask.ts"
import type { Geometry } from "../surface/measure.ts"
import { OtherBranchContext } from "../surface/scene.ts"
import { Lanes } from "./lanes.ts"
import { drawPacketLabels, drawPackets, drawTraces, packetAt } from "./packets.ts"
import { readPalette, type Palette } from "./palette.ts"

/** How near to a message a click must be, in pixels. */
const clickReach = 8
/** Traces fade in steps, because each step repaints the whole canvas. */
const fadeStepMillis = 100

/** Messages between components, on a canvas over a view's cards. Clicking one asks why it was sent. */
export function PacketLayer({ geometry }: { readonly geometry: Geometry }) {
  const canvas = useRef<HTMLCanvasElement>(null)
  useEffect(() => (canvas.current && geometry.width > 0 ? animate(canvas.current, geometry) : undefined), [geometry])
  if (use(OtherBranchContext)) return null
  return (
    <canvas
      ref={canvas}
      aria-hidden="true"
      className="absolute inset-0 size-full"
      data-testid="overlay"
      data-no-export
    />
  )
}

function animate(canvas: HTMLCanvasElement, geometry: Geometry): () => void {
  // Users get no lanes: their requests are drawn on the wires, through the Service.
  const ends = [...geometry.boxes].filter(([id]) => id !== "users")
  const lanes = new Lanes(ends.map(([id, rect]) => ({ id, rect, type: id.includes("/") ? "part" : "machine" })))
  const zoom = canvas.getBoundingClientRect().width / geometry.width
  // Both are set when there is first something to draw: the boxes move far more often than that.
  let context: CanvasRenderingContext2D | null = null
  let palette: Palette | undefined
  let frame = 0
  let fadeTimer: ReturnType<typeof setTimeout> | undefined
  let isBlank = true
  const hasTraces = (): boolean => [...traffic.traces.values()].some(({ from, to }) => lanes.between(from, to))
  const schedule = (): void => {
    if (frame === 0 && (!isBlank || visibleHops().length > 0 || hasTraces())) frame = requestAnimationFrame(draw)
  }
  const draw = (wallMillis: number): void => {
    frame = 0
    traffic.take([], clock.at(wallMillis), wallMillis)
    context ??= resize(canvas, geometry, zoom * devicePixelRatio)
    palette ??= readPalette(canvas)
    if (context) paint(context, geometry, lanes, palette, wallMillis)
    isBlank = !hasTraces() && visibleHops().length === 0
    clearTimeout(fadeTimer)
    if (world.getState().playing && visibleHops().length > 0) schedule()
    else if (hasTraces()) fadeTimer = setTimeout(schedule, fadeStepMillis)
  }
  const onClick = (event: MouseEvent): void => {
    const { x, y } = canvas.getBoundingClientRect()
    const point = { x: (event.clientX - x) / zoom, y: (event.clientY - y) / zoom }
    const hop = packetAt(visibleHops(), clock.at(performance.now()), lanes, point, clickReach)
    // A message that passes under the pointer must not take a click that is meant for a card.
    const isForCard = world.getState().playing && (event.target as Element).closest("button") !== null
    if (!hop || hop.lost || isForCard) return
    event.stopPropagation()
    askHop(hop)
  }
  const content = canvas.closest<HTMLElement>("[data-export]")
  content?.addEventListener("click", onClick, true)
  const stops = [onFrame(schedule), onColoursChange(() => void (palette = undefined))]
  schedule()
  return () => {
    cancelAnimationFrame(frame)
    clearTimeout(fadeTimer)
    if (!isBlank) context?.clearRect(0, 0, geometry.width, geometry.height)
    content?.removeEventListener("click", onClick, true)
    for (const stop of stops) stop()
  }
}

function resize(
  canvas: HTMLCanvasElement,
  { width, height }: Geometry,
  scale: number,
): CanvasRenderingContext2D | null {
  canvas.width = Math.round(width * scale)
  canvas.height = Math.round(height * scale)
  const context = canvas.getContext("2d")
  context?.scale(scale, scale)
  return context
}

/** At normal speed a message is too fast to see, and only leaves a trace. */
function visibleHops(): readonly Hop[] {
  const { playing, skipping, speed, following } = world.getState()
  return !following.on && (skipping || (playing && speed >= traceSpeedMin)) ? [] : traffic.flying
}

function paint(
  context: CanvasRenderingContext2D,
  { width, height, boxes }: Geometry,
  lanes: Lanes,
  palette: Palette,
  wallMillis: number,
): void {
  const { playing, hosts } = world.getState()
  const now = clock.at(wallMillis)
  context.clearRect(0, 0, width, height)
  drawTraces(context, traffic, wallMillis, lanes, palette)
  // Traces pass behind cards.
  for (const [id, box] of boxes)
    if (id.includes("/") || hosts.get(id)?.role === "worker") context.clearRect(box.x, box.y, box.width, box.height)
  const hops = visibleHops()
  drawPackets(context, hops, now, lanes, palette, matchMedia("(prefers-reduced-motion: reduce)").matches)
  drawPacketLabels(context, playing ? hops.filter(({ followed }) => followed) : hops, now, lanes, palette, 1)
}
