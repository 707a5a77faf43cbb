import { use, useEffect, useEffectEvent, useRef, type ReactNode } from "react"
import { useReactFlowStoreApi } from "reactflow"
import type { Text } from "../../../../messages/format.ts"
import type { Hop } from "../../../../worker/protocol/protocol.ts"
import { clock, onFrame, traffic } from "../../../cluster/engine/connection.ts"
import type { Trace } from "../../../cluster/engine/traffic.ts"
import { world } from "../../../cluster/engine/world.ts"
import { isResting } from "../../../view-state/presence.ts"
import { onColoursChange } from "../../../view-state/theme.ts"
import { zoomOf } from "../../../widgets/zoom.ts"
import { useText } from "../../../widgets/text.ts"
import { traceSpeedMin } from "../../../view-state/speed.ts"
import { askHop } from "../../../tools/actions/ask-why.ts"
import type { Geometry } from "../canvas/geometry.ts"
import { hasViewChanged, resetCanvasOver } from "../canvas/screen-canvas.ts"
import { useDisplay, type Display } from "../direction.ts"
import type { Layout } from "../layout/layout.ts"
import { OtherBranchContext } from "../scene.ts"
import { LabelPainter } from "./labels.ts"
import { areaOf, Lanes, type Lane } from "./lanes.ts"
import { isDrawn, labelText } from "./message-text.ts"
import { drawPackets, drawTraces, packetAt } from "./packets.ts"
import { readPalette, type Palette } from "./palette.ts"

/** How near to a message a click must be, in pixels of the screen. */
const clickReach = 8
/** Traces fade in steps, because each step repaints the whole canvas. */
const fadeStepMillis = 160

interface Props {
  readonly geometry: Geometry
  readonly layout: Layout
}

/** Messages between components, on a canvas over a view's cards. Clicking one asks why it was sent. */
export function MessageLayer({ geometry, layout }: Props): ReactNode {
  const t = useText()
  const canvas = useRef<HTMLCanvasElement>(null)
  const flow = useReactFlowStoreApi().viewportStore
  const { messages, wording } = useDisplay()
  // A layout whose geometry is the same has the same lanes.
  const findLanes = useEffectEvent((): Lanes => {
    const workers = [...world.getState().hosts.values()].flatMap(({ name, role }) => (role === "worker" ? name : []))
    return new Lanes(layout, workers)
  })
  useEffect(() => {
    if (!canvas.current) return undefined
    return animate(canvas.current, { t, flow, geometry, lanes: findLanes(), messages, wording })
  }, [t, flow, geometry, messages, wording])
  if (use(OtherBranchContext) || messages === "none") return null
  return (
    <canvas
      ref={canvas}
      aria-hidden="true"
      hidden
      className="pointer-events-none absolute z-6"
      data-testid="overlay"
      data-no-export
    />
  )
}

interface Options extends Pick<Display, "messages" | "wording"> {
  readonly t: Text
  readonly flow: ReturnType<typeof useReactFlowStoreApi>["viewportStore"]
  readonly geometry: Geometry
  readonly lanes: Lanes
}

/** Paints while there are messages or traces. Returns a function that stops it. */
function animate(canvas: HTMLCanvasElement, { t, flow, geometry, lanes, messages, wording }: Options): () => void {
  const labels = new LabelPainter(geometry.obstacles)
  const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)")
  let palette: Palette | undefined
  let frame = 0
  let fadeTimer: ReturnType<typeof setTimeout> | undefined
  const laneOfTrace = (trace: Trace): Lane => lanes.between(trace.from, trace.to, trace) ?? []
  const traces = (): readonly Trace[] =>
    (isResting() ? [] : [...traffic.traces.values()]).filter(
      (trace) => (messages === "all" || (messages === "action" && trace.followed)) && laneOfTrace(trace).length > 0,
    )
  const hops = (): readonly Hop[] => {
    const { playing, skipping, speed, following } = world.getState()
    // At normal speed a message is too fast to see, and only leaves a trace.
    if (!following.on && (skipping || (playing && speed >= traceSpeedMin))) return []
    return traffic.flying.filter((hop) => isDrawn(hop, messages))
  }
  const isBlank = (): boolean => hops().length === 0 && traces().length === 0
  const schedule = (): void => {
    if (frame === 0 && !(canvas.hidden && isBlank())) frame = requestAnimationFrame(paint)
  }
  const paint = (wallMillis: number): void => {
    frame = 0
    const now = clock.at(wallMillis)
    traffic.take([], now, wallMillis)
    clearTimeout(fadeTimer)
    // A hidden canvas costs the compositor nothing.
    canvas.hidden = isBlank()
    const context = canvas.getContext("2d")
    if (canvas.hidden || !context) return
    palette ??= readPalette(canvas)
    const flying = hops()
    const area = flying.length > 0 ? undefined : areaOf(traces().map(laneOfTrace))
    const visible = resetCanvasOver(context, flow.getState(), area)
    drawTraces(context, traces(), wallMillis, lanes, palette)
    const { playing } = world.getState()
    drawPackets(context, flying, now, lanes, palette, reducedMotion.matches)
    const labelled = flying.filter(({ followed }) => followed || !playing)
    labels.paint(context, { hops: labelled, now, lanes, palette, visible, textOf: (hop) => labelText(t, hop, wording) })
    if (playing && flying.length > 0) schedule()
    else if (traces().length > 0) fadeTimer = setTimeout(schedule, fadeStepMillis)
  }
  const onClick = (event: MouseEvent): void => {
    const [x, y, zoom] = flow.getState().transform
    const { left, top } = canvas.getBoundingClientRect()
    const point = {
      x: ((event.clientX - left) / zoomOf(canvas) - x) / zoom,
      y: ((event.clientY - top) / zoomOf(canvas) - y) / zoom,
    }
    const hop = packetAt(hops(), clock.at(performance.now()), lanes, point, clickReach / zoom)
    // A message that passes under the pointer must not take a click that is meant for a card.
    const isForCard = world.getState().playing && (event.target as Element).closest("button, [data-card]") !== null
    if (!hop || hop.lost || isForCard) return
    event.stopPropagation()
    askHop(hop)
  }
  const pane = canvas.parentElement
  pane?.addEventListener("click", onClick, true)
  const subscriptions = [
    onFrame(schedule),
    onColoursChange(() => void (palette = undefined)),
    flow.subscribe((state, before) => hasViewChanged(state, before) && schedule()),
  ]
  schedule()
  return () => {
    cancelAnimationFrame(frame)
    clearTimeout(fadeTimer)
    pane?.removeEventListener("click", onClick, true)
    for (const unsubscribe of subscriptions) unsubscribe()
  }
}
