import { useDeferredValue, useEffect, useMemo, useRef, useState, type KeyboardEvent, type PointerEvent } from "react"
import { ReactFlow, ReactFlowProvider, useStore, useStoreApi, type Node, type NodeTypes } from "reactflow"
import { clock, traffic } from "../../engine/connection.ts"
import { useWorld, type World } from "../../engine/world.ts"
import { askHop } from "../../why/ask.ts"
import { isEmbedded } from "../../state/is-embedded.ts"
import { setSelection, useSettings } from "../../state/settings.ts"
import { Door } from "./door.tsx"
import { useFitting, useReveal } from "./fitting.ts"
import { focus, focusStop, openMenu, openMenuAt, useFocus } from "../focus.ts"
import { useGradualMount } from "./gradual-mount.ts"
import { layOut, type Layout } from "./layout.ts"
import { Lanes } from "../packets/lanes.ts"
import { useLit } from "../lit.ts"
import { MachineCard } from "./machine-card.tsx"
import { Outside } from "./outside.tsx"
import { Overlay } from "./overlay.tsx"
import { packetAt } from "../packets/packets.ts"
import { PictureContext, type Picture, type Pointer } from "./picture.ts"
import { Places } from "./places.ts"
import { podSlots, usePlacement } from "../placement.ts"
import { PodTip } from "./pod-tip.tsx"
import type { Point } from "../rect.ts"
import { Part, Rail } from "./rail.tsx"
import { directionOf, isMenuKey, neighbour, stopsOf } from "../roving.ts"
import { cardCapacity, type Shape } from "./sizes.ts"
import { StopKeys } from "./focus-target.tsx"
import { Tools } from "./tools.tsx"
import { Tray } from "./tray.tsx"
import { zoomMax, zoomMin } from "./viewport.ts"
import { Zone } from "./zone.tsx"
import { LessonPointers } from "./lesson-pointers.tsx"

const nodeTypes: NodeTypes = {
  rail: Rail,
  part: Part,
  tray: Tray,
  zone: Zone,
  machine: MachineCard,
  outside: Outside,
  door: Door,
}
const depths = { zone: 0, rail: 0, part: 1, tray: 1, machine: 1, outside: 1, door: 1 } as const

/** So many machines are too many for elements when they are small. */
const machinesMany = 60
const farZoom = 0.5
/** How near to a message a click must be, in pixels of the screen. */
const packetReach = 11

/** The Cluster view of a large cluster: zoomable, with Pods drawn on a canvas. */
export function Overview() {
  // Mounted apart from the frame that removes the cards, in a render that React can interrupt.
  const isMounted = useDeferredValue(true, false)
  if (!isMounted) return null
  return (
    <ReactFlowProvider>
      <Canvas />
    </ReactFlowProvider>
  )
}

/** React Flow would describe keys that mean nothing here; {@link Stop} says what is to be said. */
const ownWords = {
  "node.a11yDescription.default": "",
  "node.a11yDescription.keyboardDisabled": "",
  "edge.a11yDescription.default": "",
}

/** The kubelet's default `maxPods`. */
const podsPerNodeMax = 110

/** Cards are sized for the Pods that are still to come, so that the layout does not jump while they arrive. */
function expectedPodsPerNode({ hosts, diagram }: World): number {
  const workers = [...hosts.values()].filter(({ role }) => role === "worker").length
  return Math.min(podsPerNodeMax, Math.ceil((diagram.desiredPods ?? 0) / Math.max(1, workers)))
}

/** What the layout depends on: names, places and slots ever needed, never conditions. */
const useLayout = (shape: Shape): Layout => {
  const hosts = useWorld((state) => state.hosts)
  const names = useMemo(
    () =>
      [...hosts.values()]
        .map(
          ({ name, zone, role, processes }) =>
            `${name}\n${zone}\n${role}\n${processes.flatMap((each) => (each.inContainer ? [] : [each.name])).join()}`,
        )
        .join("\n\n"),
    [hosts],
  )
  const expected = useWorld(expectedPodsPerNode)
  const podsMost = usePlacement((state) => cardCapacity(shape, Math.max(expected, state.podsMost)))
  const doors = usePlacement((state) => state.doors)
  const machines = usePlacement((state) => state.machines)
  return useMemo(
    () => layOut([...hosts.values()], shape, { podsMost, doors, machines }),
    // oxlint-disable-next-line react/exhaustive-deps -- the names stand for the hosts: conditions must not lay out again.
    [names, shape, podsMost, doors, machines],
  )
}

function usePictureOf(layout: Layout): Picture {
  const flow = useStoreApi()
  return useMemo(() => {
    const places = new Places(layout, podSlots)
    const lanes = new Lanes(layout.slots)
    const pointAt = ({ clientX, clientY }: Pointer): Point => {
      const { domNode, transform } = flow.getState()
      const [x, y, zoom] = transform
      const box = domNode?.getBoundingClientRect() ?? { left: 0, top: 0 }
      return { x: (clientX - box.left - x) / zoom, y: (clientY - box.top - y) / zoom }
    }
    return {
      layout,
      places,
      at: (pointer) => places.at(pointAt(pointer)),
      messageAt: (pointer) =>
        packetAt(
          traffic.flying.filter(({ lost }) => !lost),
          clock.at(performance.now()),
          lanes,
          pointAt(pointer),
          packetReach / flow.getState().transform[2],
        ),
    }
  }, [layout, flow])
}

function Canvas() {
  const pane = useRef<HTMLDivElement>(null)
  const [shape, setShape] = useState<Shape>("wide")
  const layout = useLayout(shape)
  const picture = usePictureOf(layout)
  const moved = useFitting(pane, layout, setShape)
  const far = useFar(layout)
  const nodes = useGradualMount(useNodes(layout, far))
  const onKeyDown = useKeys(picture)
  const hover = useHover(picture)

  const openAt = (event: { clientX: number; clientY: number; preventDefault: () => void }): void => {
    const about = picture.at(event)
    event.preventDefault()
    if (about !== undefined) openMenu(about, event.clientX, event.clientY)
  }
  return (
    <div
      ref={pane}
      className="relative size-full overflow-hidden bg-canvas"
      onPointerMove={hover.move}
      onPointerLeave={hover.leave}
    >
      <PictureContext value={picture}>
        <StopKeys value={onKeyDown}>
          <ReactFlow
            nodes={nodes}
            edges={noEdges}
            nodeTypes={nodeTypes}
            nodesDraggable={false}
            nodesConnectable={false}
            nodesFocusable={false}
            edgesFocusable={false}
            elementsSelectable={false}
            disableKeyboardA11y
            ariaLabelConfig={ownWords}
            deleteKeyCode={null}
            selectionKeyCode={null}
            zoomOnDoubleClick={false}
            zoomOnScroll={!isEmbedded}
            preventScrolling={!isEmbedded}
            panOnDrag={!isEmbedded || hasMouse}
            onlyRenderVisibleElements={layout.slots.length > machinesMany}
            minZoom={zoomMin}
            maxZoom={zoomMax}
            onNodeClick={swallow}
            onPaneClick={(event) => {
              const hop = picture.messageAt(event)
              if (hop) askHop(hop)
              else setSelection(picture.at(event))
            }}
            onPaneContextMenu={openAt}
            onMove={(event) => {
              if (event) moved()
            }}
            attributionPosition="bottom-right"
          >
            <Overlay far={far} />
          </ReactFlow>
        </StopKeys>
        <PodTip />
        <LessonPointers />
      </PictureContext>

      <Tools moved={moved} />
    </div>
  )
}

/** In an embed the wheel, and a finger, are the surrounding page's; Ctrl and the wheel zoom. */
const hasMouse = matchMedia("(pointer: fine)").matches
const noEdges: never[] = []
/** React Flow gives the pointer only to nodes that somebody listens to. */
const swallow = (): void => {}

/** Whether machines are drawn on the canvas. */
function useFar({ slots }: Layout): boolean {
  const many = useMemo(() => slots.filter(({ type }) => type === "machine").length > machinesMany, [slots])
  return useStore(({ transform }) => many && transform[2] < farZoom)
}

/** The elements of React Flow; from afar only one machine of very many is an element: that which has the focus. */
function useNodes({ slots }: Layout, far: boolean): Node[] {
  const stop = useFocus((state) => (far ? state.stop : ""))
  const stopRoom = podSlots.seat(stop)?.room ?? stop
  return useMemo(
    () => slots.filter(({ type, id }) => !far || type !== "machine" || id === stopRoom).map(toNode),
    [slots, far, stopRoom],
  )
}

function toNode({ id, type, rect }: Layout["slots"][number]): Node {
  return {
    id,
    type,
    position: { x: rect.x, y: rect.y },
    width: rect.width,
    height: rect.height,
    zIndex: depths[type],
    data: {},
    ariaRole: "group",
  }
}

/** What keys do: arrows move the focus to what lies there, M and its kin open the menu. */
function useKeys({ layout, places }: Picture): (event: KeyboardEvent, at: string) => void {
  const reveal = useReveal(places)
  const stops = useMemo(() => stopsOf(layout), [layout])
  const selection = useSettings((state) => state.selection)
  useEffect(() => {
    if (places.of(focus.getState().stop) === undefined) focus.setState({ stop: stops[0]?.id ?? "" })
  }, [places, stops])
  const spoken = useLit(({ on }) => on[0])
  // What was chosen elsewhere last, or is spoken of since, is where Tab leads next.
  useStopAt(selection, places)
  useStopAt(spoken, places)
  return (event, at) => {
    if (event.ctrlKey || event.metaKey || event.altKey) return
    const direction = directionOf[event.key]
    if (direction) {
      const next = neighbour([...stops, ...places.pods()], at, direction)
      reveal(next)
      focusStop(next)
    } else if (isMenuKey(event)) openMenuAt(at)
    else return
    event.preventDefault()
    event.stopPropagation()
  }
}

function useStopAt(next: string | undefined, places: Places): void {
  useEffect(() => {
    if (next !== undefined && places.of(next) !== undefined) focus.setState({ stop: next })
  }, [next, places])
}

/** What the pointer is over, looked up once a picture. */
function useHover({ at }: Picture): { readonly move: (event: PointerEvent) => void; readonly leave: () => void } {
  const waiting = useRef(0)
  const latest = useRef(at)
  useEffect(() => {
    latest.current = at
  }, [at])
  return useMemo(
    () => ({
      move: (event) => {
        const { clientX, clientY, target } = event
        const door = target instanceof Element ? target.closest<HTMLElement>("[data-id]")?.dataset["id"] : undefined
        cancelAnimationFrame(waiting.current)
        waiting.current = requestAnimationFrame(() => {
          const over = latest.current({ clientX, clientY }) ?? door
          const hovered = over?.split("/").length === 3 ? over : undefined
          if (focus.getState().hovered !== hovered) focus.setState({ hovered })
        })
      },
      leave: () => {
        cancelAnimationFrame(waiting.current)
        focus.setState({ hovered: undefined })
      },
    }),
    [],
  )
}
