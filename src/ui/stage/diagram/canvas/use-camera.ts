import { useEffect, useEffectEvent, useLayoutEffect, useRef } from "react"
import { useOptionsStore, useReactFlow, type Viewport } from "reactflow"
import { focus, onCameraCommand, type CameraCommand, setCameraMoved } from "../../../view-state/diagram-focus.ts"
import { boundsOf, type Rect, type Size } from "../../../widgets/rect.ts"
import type { Geometry } from "./geometry.ts"
import { clamped, closeUp, revealing, revealingAll } from "./viewport.ts"

interface Options {
  readonly geometry: Geometry
  readonly pane: Size
  /** The zoom at which the layout fills the pane. It is at least 1. */
  readonly baseZoom: number
  /** What a lesson's camera is on. */
  readonly framed: readonly Rect[]
  /** What a lesson names, most important first, and its notes. */
  readonly named: readonly Rect[]
}

export interface Camera {
  /** Call when the user pans or zooms. From then on, only the user moves the view. */
  readonly onUserMove: () => void
  readonly reveal: (rect: Rect) => void
}

const moveMillis = 300
/** Content that grows or shrinks stays where it is until it is this far off the centre. */
const offCentreMax = 32
/** New cards with these keys are brought into view. Pods come and go too often for that. */
const announced = /^(services|ingresses|deployments|statefulsets|daemonsets|jobs|cronjobs|persistentvolumeclaims)\//

/** Keeps the view on the content, on what a lesson points at and on new objects, until the user moves it. */
export function useCamera({ geometry, pane, baseZoom, framed, named }: Options): Camera {
  const flow = useReactFlow()
  const isReady = useOptionsStore(({ panZoom }) => panZoom !== null)
  const hasUserMoved = useRef(false)
  const setUserMoved = (isCameraMoved: boolean): void => {
    hasUserMoved.current = isCameraMoved
    if (focus.getState().isCameraMoved !== isCameraMoved) setCameraMoved(isCameraMoved)
  }
  useEffect(() => () => setCameraMoved(false), [])
  /** Where the camera is, or is moving to. */
  const goal = useRef<Viewport>(undefined)
  const seen = useRef({ rects: geometry.rects, pane, baseZoom })
  const moveTo = (viewport: Viewport, isAnimated: boolean): void => {
    if (JSON.stringify(viewport) === JSON.stringify(goal.current) && !hasUserMoved.current) return
    goal.current = viewport
    const isStill = !isAnimated || matchMedia("(prefers-reduced-motion: reduce)").matches
    void flow.setViewport(viewport, { duration: isStill ? 0 : moveMillis, interpolate: "linear" })
  }
  const frame = boundsOf(framed)
  const follow = useEffectEvent((): void => {
    const before = seen.current
    seen.current = { rects: geometry.rects, pane, baseZoom }
    if (hasUserMoved.current) return
    const added = [...geometry.rects].filter(([id]) => announced.test(id) && !before.rects.has(id))
    // Many new cards at once are another cluster or view, which opens at its top.
    const hadObjects = [...before.rects.keys()].some((id) => announced.test(id) || id.startsWith("pods/"))
    const newest = hadObjects && added.length <= 4 ? added.slice(-1).map(([, rect]) => rect) : []
    const isSamePane =
      goal.current !== undefined && before.pane.width === pane.width && before.pane.height === pane.height
    const tolerance = isSamePane && before.baseZoom === baseZoom ? offCentreMax : 0
    const start = frame ? closeUp(frame, baseZoom, pane) : { x: 0, y: 0, ...goal.current, zoom: baseZoom }
    const resting = clamped(start, geometry, pane, tolerance)
    moveTo(revealingAll(resting, frame ? [frame, ...named] : [...named, ...newest], pane), isSamePane)
  })
  const targets = JSON.stringify([frame, named, pane, baseZoom])
  useLayoutEffect(() => (isReady ? follow() : undefined), [isReady, geometry, targets])

  const onCommand = useEffectEvent((command: CameraCommand): void => {
    if (command === "zoom-in" || command === "zoom-out") {
      setUserMoved(true)
      return void (command === "zoom-in" ? flow.zoomIn() : flow.zoomOut())
    }
    if (command === "follow" && !hasUserMoved.current) return
    setUserMoved(false)
    goal.current = undefined
    follow()
  })
  useEffect(() => onCameraCommand((command) => onCommand(command)), [])

  return {
    onUserMove: () => setUserMoved(true),
    reveal: (rect) => moveTo(revealing(flow.getViewport(), rect, pane), false),
  }
}
