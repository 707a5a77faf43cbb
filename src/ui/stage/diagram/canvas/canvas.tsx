import { use, useCallback, useMemo, useRef, type ReactNode } from "react"
import {
  ConnectionLineType,
  ConnectionMode,
  MiniMap,
  ReactFlow,
  ReactFlowProvider,
  useReactFlow,
  ViewportPortal,
} from "reactflow"
import { world } from "../../../cluster/engine/world.ts"
import { isEmbedded } from "../../../platform/is-embedded.ts"
import { useLecture } from "../../../view-state/lecture.ts"
import { IsInEnlarged, slideZoomOf } from "../enlarged.tsx"
import { useSettings } from "../../../view-state/settings.ts"
import { useText } from "../../../widgets/text.ts"
import { useDisplay } from "../direction.ts"
import { usePublishDrawn, type Painted } from "../drawn.ts"
import { useFocus } from "../../../view-state/diagram-focus.ts"
import { useHighlight } from "../highlight.ts"
import { present } from "../layout/content.ts"
import { essentialsOf, type Layout, type Subject } from "../layout/layout.ts"
import { routed } from "../layout/wiring.ts"
import { groupId } from "../layout/sheet.ts"
import { idsNamed, useExistingKeys, useNamedKeys } from "../named.ts"
import { boundsOf, type Rect, type Size } from "../../../widgets/rect.ts"
import { OtherBranchContext } from "../scene.ts"
import { useDiagramView } from "../../../view-state/diagram-view.ts"
import { BoxView, nodeOf, type BoxNode } from "./box-node.tsx"
import type { Geometry } from "./geometry.ts"
import { HiddenProblems } from "./hidden-problems.tsx"
import { calloutBandHeight } from "./notes.ts"
import { OverflowBars } from "./overflow-bars.tsx"
import { Pointers, useNotes } from "./pointers.tsx"
import { useCamera } from "./use-camera.ts"
import { useCardEvents, type Gestures } from "./use-cards.ts"
import { useLayout, useReused, useSize } from "./use-layout.ts"
import { usePictureNeed } from "./use-picture-need.ts"
import { edgesOf, isDrawn, useEndInFocus, WireView, type WireEdge } from "./wire-edge.tsx"

interface Props {
  readonly subject: Subject
  /** The layout aims at this height, and the canvas takes the height of the result. Without it, it fills its parent. */
  readonly heightHint?: number | undefined
  readonly paintedOf?: ((layout: Layout) => Painted) | undefined
  readonly gestures?: Gestures
  /** Layers over the cards. They can use React Flow's hooks. */
  readonly children?: (geometry: Geometry, layout: Layout) => ReactNode
}

/** Lays a view out for the size of its pane, and draws it with React Flow. */
export function Canvas(props: Props): ReactNode {
  const [ref, size] = useSize()
  const { heightHint } = props
  return (
    <div
      ref={ref}
      className={heightHint === undefined ? "size-full" : "min-h-px w-full"}
      data-testid="canvas"
      data-export
    >
      {size && (
        <ReactFlowProvider>
          <Flow {...props} width={size.width} height={heightHint ?? size.height} />
        </ReactFlowProvider>
      )}
    </div>
  )
}

const nodeTypes = { box: BoxView }
const edgeTypes = { wire: WireView }
/** How far a drag can take the view beyond its content. */
const panMargin = 160
const hasMouse = matchMedia("(pointer: fine)").matches

/** The layout decides where things are, and the page has its own keys. */
const fixedOptions = {
  nodeTypes,
  edgeTypes,
  connectionMode: ConnectionMode.Loose,
  zIndexMode: "manual",
  nodesDraggable: false,
  connectOnClick: false,
  connectionDragThreshold: 6,
  connectionRadius: 0,
  connectionLineType: ConnectionLineType.Straight,
  connectionLineStyle: { stroke: "var(--accent)", strokeWidth: 2, strokeDasharray: "5 4" },
  nodesFocusable: false,
  edgesFocusable: false,
  elementsSelectable: false,
  disableKeyboardA11y: true,
  ariaLabelConfig: {
    "node.a11yDescription.default": "",
    "node.a11yDescription.keyboardDisabled": "",
    "edge.a11yDescription.default": "",
  },
  deleteKeyCode: null,
  selectionKeyCode: null,
  multiSelectionKeyCode: null,
  panActivationKeyCode: null,
  zoomActivationKeyCode: null,
  zoomOnDoubleClick: false,
  paneClickDistance: 4,
  minZoom: 0.5,
  // The link would cover a card. The licences page credits React Flow.
  proOptions: { hideAttribution: true },
} as const

function Flow({ subject, heightHint, paintedOf, gestures = {}, children, width, height }: Props & Size): ReactNode {
  const t = useText()
  const { screenToFlowPosition } = useReactFlow()
  const isReadOnly = use(OtherBranchContext)
  const { camera: cameraKeys, callouts } = useDisplay()
  const isInEnlarged = use(IsInEnlarged)
  const isEnlarged = useDiagramView(({ presenting }) => presenting && heightHint === undefined && !isInEnlarged)
  const showsMinimap = useDiagramView(({ minimap }) => minimap)
  const lectureZoom = useLecture(({ zoom }) => zoom)
  const fittingZoom = subject.fillsPane ? 1 : slideZoomOf(width, height)
  const slideZoom = isEnlarged ? (lectureZoom ?? fittingZoom) : 1
  const band = callouts.length > 0 ? calloutBandHeight : 0
  const { layout, geometry: placed } = useLayout(subject, {
    width: Math.floor(width / slideZoom),
    height: Math.floor(height / slideZoom) - band,
  })
  const canvas = useRef<HTMLDivElement>(null)
  usePictureNeed(canvas, subject, layout)
  const baseZoom = slideZoom * layout.zoom
  const bandHeight = Math.floor(band / layout.zoom)
  const geometry = useMemo(() => ({ ...placed, height: placed.height + bandHeight }), [placed, bandHeight])
  const pane = { width, height: heightHint === undefined ? height : Math.ceil(geometry.height * baseZoom) }
  // The content, or the whole pane where that is larger.
  const [paneWidth, paneHeight] = [pane.width / baseZoom, pane.height / baseZoom]
  const bounds = useMemo((): Rect => {
    const size = { width: Math.max(geometry.width, paneWidth), height: Math.max(geometry.height, paneHeight) }
    return { x: (geometry.width - size.width) / 2, y: (geometry.height - size.height) / 2, ...size }
  }, [geometry, paneWidth, paneHeight])
  const painted = useMemo(() => paintedOf?.(layout), [paintedOf, layout])
  usePublishDrawn({ boxes: isReadOnly ? undefined : layout.boxes, painted, summary: subject.summary })

  const idsOf = useCallback(
    (key: string) => idsNamed(key, [...geometry.rects.keys()], world.getState().hosts),
    [geometry],
  )
  const rectsOf = useCallback(
    (key: string): readonly Rect[] => {
      const named = present(...idsOf(key).map((id) => geometry.rects.get(id)))
      return named.length > 0 ? named : present(painted?.boxOf(key)?.rect)
    },
    [idsOf, geometry, painted],
  )
  const namedKeys = useNamedKeys()
  const namedIds = useMemo(() => new Set(namedKeys.flatMap(idsOf)), [namedKeys, idsOf])
  const missing = useExistingKeys(namedKeys.filter((key) => rectsOf(key).length === 0))
  const highlightKeys = useHighlight(({ on }) => on)
  const highlighted = useMemo(() => highlightKeys.flatMap(rectsOf), [highlightKeys, rectsOf])
  // A single callout may have its band above the content instead, and the camera then moves the content down.
  const top = callouts.length === 1 ? Math.min(bounds.y, -bandHeight) : bounds.y
  const noteBounds = useMemo(() => ({ ...bounds, y: top, height: bounds.height + bounds.y - top }), [bounds, top])
  const notes = useNotes({ geometry, bounds: noteBounds, highlighted, rectsOf })
  const camera = useCamera({
    geometry,
    pane,
    baseZoom,
    framed: cameraKeys.flatMap(rectsOf),
    named: [
      ...namedKeys.flatMap(rectsOf),
      ...notes.map(({ rect }) => rect),
      ...essentialsOf(subject, layout).flatMap(rectsOf),
    ],
  })
  const events = useCardEvents({
    gestures,
    boxes: layout.boxes,
    painted,
    isReadOnly,
    reveal: camera.reveal,
    pointOf: ({ clientX, clientY }) => screenToFlowPosition({ x: clientX, y: clientY }),
  })
  const nodes = useNodes(layout, painted, namedIds, isReadOnly, hasMouse ? gestures.connects : undefined)
  const end = useEndInFocus(layout.wires)
  const wires = useMemo(
    () => layout.wires.filter((wire) => isDrawn(wire, end)).map((wire) => routed(wire, layout)),
    [layout, end],
  )
  const edges = useReused(useMemo(() => edgesOf(wires, end), [wires, end]))

  const overflows = bounds.width > paneWidth + 1 || bounds.height > paneHeight + 1
  const extent = useMemo((): [[number, number], [number, number]] => {
    const margin = overflows ? 0 : panMargin
    const { x, y } = bounds
    return [
      [x - margin, top - margin],
      [x + bounds.width + margin, y + bounds.height + margin],
    ]
  }, [bounds, top, overflows])
  // The Pod view has nothing from which a spotlight could set its Pod apart.
  const podFrame = layout.boxes.find(({ frame }) => frame === "pod")?.rect
  const exported = boundsOf([{ x: 0, y: 0, ...geometry }, ...notes.map(({ rect }) => rect)])
  // In an embed, and beside tables, the wheel and a finger scroll the page.
  const ownsWheel = !isEmbedded && heightHint === undefined

  return (
    <div
      ref={canvas}
      className="diagram-canvas"
      style={{ height: pane.height }}
      data-missing={missing || undefined}
      data-level={layout.level}
      data-fold={layout.fold}
      data-scrolls-page={(!ownsWheel && !overflows) || undefined}
    >
      <ReactFlow<BoxNode, WireEdge>
        {...fixedOptions}
        {...events}
        nodes={nodes}
        edges={edges}
        maxZoom={painted ? 24 : 3}
        translateExtent={extent}
        preventScrolling={ownsWheel}
        zoomOnScroll={ownsWheel && !overflows}
        panOnScroll={ownsWheel && overflows}
        panOnScrollSpeed={1}
        panOnDrag={ownsWheel || hasMouse || overflows}
        onMove={(event) => event && camera.onUserMove()}
      >
        <ViewportPortal>
          <div
            data-export-bounds
            className="absolute"
            style={{ left: exported?.x, top: exported?.y, width: exported?.width, height: exported?.height }}
          />
          {!isReadOnly && (
            <Pointers notes={notes} bounds={bounds} highlighted={highlighted.filter((rect) => rect !== podFrame)} />
          )}
        </ViewportPortal>
        {children?.(geometry, layout)}
        <OverflowBars content={geometry} pane={pane} />
        {!showsMinimap && <HiddenProblems boxes={layout.boxes} pane={pane} reveal={camera.reveal} />}
        {showsMinimap && (
          <MiniMap<BoxNode>
            pannable
            zoomable
            ariaLabel={t("views>option>minimap>name")}
            style={{ width: 150, height: 90 }}
            nodeColor={({ data: { box } }) => box.colour ?? (box.frame === "none" ? "transparent" : "var(--line)")}
            data-no-export
          />
        )}
      </ReactFlow>
    </div>
  )
}

function useNodes(
  { boxes }: Layout,
  painted: Painted | undefined,
  namedIds: ReadonlySet<string>,
  isReadOnly: boolean,
  connects: Gestures["connects"],
): BoxNode[] {
  const selection = useSettings((state) => state.selection)
  const tabStop = useFocus((state) => state.tabStop)
  const hovered = useFocus((state) => painted && state.hovered)
  return useReused(
    useMemo(() => {
      const byId = new Map(boxes.map((box) => [box.id, box]))
      const active = [...new Set(present(tabStop, selection, hovered))].filter((id) => !byId.has(id))
      return [...boxes, ...present(...active.map((id) => painted?.boxOf(id)))].map((box) =>
        nodeOf(box, {
          isHeading: byId.has(groupId(box.id)),
          isNamed: namedIds.has(box.id),
          parent: byId.get(box.parent ?? ""),
          selection,
          tabStop,
          isReadOnly,
          connects: connects?.(box.id) ?? false,
        }),
      )
    }, [boxes, painted, namedIds, selection, tabStop, hovered, isReadOnly, connects]),
  )
}
