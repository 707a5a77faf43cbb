import { CircleX } from "lucide-react"
import { useEffect, useMemo, type ReactNode } from "react"
import {
  BaseEdge,
  Handle,
  MarkerType,
  Position,
  ReactFlow,
  useReactFlow,
  useViewportStore,
  type Edge,
  type EdgeProps,
  type Node,
  type NodeProps,
} from "reactflow"
import type { PathPlace, RequestPath } from "../../../worker/protocol/request-path.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { useText } from "../../widgets/text.ts"
import type { Rect } from "../../widgets/rect.ts"
import { pathOf } from "../../widgets/wires/shape.ts"
import { layOut, type PathLayout } from "./layout.ts"
import { stepsOf, type Step } from "./wires.ts"

type Card = Node<{ place: PathPlace; isCurrent: boolean; isReached: boolean; failed: boolean }, "card">
type Machine = Node<{ name: string }, "machine">
type Wire = Edge<{ path: string }, "wire">
type Hops = readonly (RequestPath["hops"][number] & { readonly index: number })[]

interface Props {
  readonly path: RequestPath
  readonly index: number
  readonly onChoose: (index: number) => void
}

const nodeTypes = { card: CardNode, machine: MachineNode }
const edgeTypes = { wire: WireEdge }
const margin = 14

/** The machines that the current hop's connection passes, with the way that the packet has come. */
export function Drawing({ path, index, onChoose }: Props): ReactNode {
  const t = useText()
  const current = path.hops[index]
  const connection = current?.connection
  const hops = useMemo(
    () => path.hops.map((hop, i) => ({ ...hop, index: i })).filter((hop) => hop.connection === connection),
    [path, connection],
  )
  const layout = useMemo(() => layOut(hops), [hops])
  const steps = useMemo(() => stepsOf(layout, hops), [layout, hops])
  const chooseAt = (id: string): void => {
    const here = hops.filter(({ place }) => place.id === id)
    const next = here.find((hop) => hop.index > index) ?? here[0]
    if (next) onChoose(next.index)
  }
  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- the picture is made of elements
    <div role="img" aria-label={t("requestPath>drawing")} className="absolute inset-0">
      <ReactFlow
        id="request-path"
        nodes={nodesOf(layout, hops, index)}
        edges={wiresOf(steps, hops, index)}
        nodeTypes={nodeTypes}
        edgeTypes={edgeTypes}
        nodesDraggable={false}
        nodesConnectable={false}
        nodesFocusable={false}
        edgesFocusable={false}
        elementsSelectable={false}
        disableKeyboardA11y
        deleteKeyCode={null}
        selectionKeyCode={null}
        panActivationKeyCode={null}
        zoomOnScroll={!isEmbedded}
        preventScrolling={!isEmbedded}
        proOptions={{ hideAttribution: true }}
        onNodeClick={(_, { id }) => chooseAt(id)}
      >
        <Camera layout={layout} focus={layout.cards.get(current?.place.id ?? "")} />
      </ReactFlow>
    </div>
  )
}

/** Giving the size and the handles spares React Flow from measuring them. */
const geometry = ({ x, y, width, height }: Rect): Pick<Node, "position" | "width" | "height" | "handles"> => ({
  position: { x, y },
  width,
  height,
  handles: (["source", "target"] as const).map((type) => ({ type, position: Position.Top, x: 0, y: 0 })),
})

function nodesOf({ machines, cards }: PathLayout, hops: Hops, index: number): (Card | Machine)[] {
  const reached = hops.filter((hop) => hop.index <= index)
  const reachedIds = new Set(reached.flatMap(({ through, place }) => [...through, place]).map(({ id }) => id))
  return [
    ...[...machines].map(([name, box]): Machine => ({
      id: name,
      type: "machine",
      data: { name },
      zIndex: -1,
      ...geometry(box),
    })),
    ...[...cards].map(([id, { place, ...box }]): Card => {
      const failed = hops.some((hop) => hop.failed && hop.place.id === id)
      const data = { place, isCurrent: reached.at(-1)?.place.id === id, isReached: reachedIds.has(id), failed }
      return { id, type: "card", data, ...geometry(box) }
    }),
  ]
}

/** The way back is drawn only once the reader has come to it. */
function wiresOf(steps: readonly Step<Hops[number]>[], hops: Hops, index: number): Wire[] {
  const isReturning = hops.some((hop) => hop.isReply && hop.index <= index)
  return steps.flatMap(({ source, target, hop, shape }, i): Wire[] => {
    if (hop.isReply && !isReturning) return []
    const isLit = hop.index <= index && hop.isReply === isReturning
    const isInTunnel = hop.outer !== undefined && hop.kind !== "encapsulate"
    const color = isLit ? "var(--accent)" : "var(--line-strong)"
    return [
      {
        id: String(i),
        type: "wire",
        source,
        target,
        data: { path: pathOf(shape) },
        style: {
          stroke: color,
          strokeWidth: (isLit ? 1.75 : 1) * (isInTunnel ? 2.5 : 1),
          ...(hop.isReply && { strokeDasharray: "4 3" }),
        },
        markerEnd: { type: MarkerType.ArrowClosed, color, width: 14, height: 14, markerUnits: "userSpaceOnUse" },
      },
    ]
  })
}

const clamp = (value: number, min: number, max: number): number => Math.max(min, Math.min(max, value))

/** Shows the whole drawing if its text stays readable, and otherwise keeps the current card in view. It never animates. */
function Camera({ layout, focus }: { readonly layout: PathLayout; readonly focus: Rect | undefined }): ReactNode {
  const { setViewport } = useReactFlow()
  const width = useViewportStore((state) => state.width)
  const height = useViewportStore((state) => state.height)
  const zoom = clamp(Math.min((width - 2 * margin) / layout.width, (height - 2 * margin) / layout.height), 1, 1.4)
  const offset = (room: number, size: number, centre: number): number =>
    size * zoom <= room
      ? (room - size * zoom) / 2
      : clamp(room / 2 - centre * zoom, room - size * zoom - margin, margin)
  const x = offset(width, layout.width, focus ? focus.x + focus.width / 2 : 0)
  const y = offset(height, layout.height, focus ? focus.y + focus.height / 2 : 0)
  useEffect(() => void setViewport({ x, y, zoom }), [setViewport, x, y, zoom])
  return null
}

function MachineNode({ data: { name } }: NodeProps<Machine>): ReactNode {
  return (
    <div className="size-full rounded-card border border-line bg-surface px-2 py-1 text-small font-semibold">
      {name}
    </div>
  )
}

function CardNode({ data: { place, isCurrent, isReached, failed } }: NodeProps<Card>): ReactNode {
  const t = useText()
  const { kind, name, address } = place
  const kindText = t(`requestPath>place>${kind}`)
  const border = failed ? "border-dashed border-failed" : isReached ? "border-accent" : "border-line-strong"
  const ring = isCurrent ? `outline-2 outline-offset-1 ${failed ? "outline-failed" : "outline-accent"}` : ""
  return (
    <div
      title={`${kindText} ${name}`}
      className={`flex size-full cursor-pointer flex-col items-center justify-center rounded-card border bg-raised px-1 text-small whitespace-nowrap ${border} ${ring}`}
      data-testid={isCurrent ? "path-current" : undefined}
    >
      {kind === "pod" || kind === "process" ? (
        <>
          <span translate="no" className="max-w-full truncate text-small font-medium">
            {name || kindText}
          </span>
          <span className="text-muted">{kind === "pod" ? `${kindText} ${address}` : address}</span>
        </>
      ) : (
        <span>
          {name || kindText}{" "}
          <span className="text-muted">
            {kind === "bridge" || kind === "tunnel" ? kindText : kind === "uplink" && address}
          </span>
        </span>
      )}
      {failed && <CircleX size={14} className="absolute -top-2 -right-2 rounded-full bg-raised text-failed" />}
      <Handle type="source" position={Position.Top} className="invisible" />
      <Handle type="target" position={Position.Top} className="invisible" />
    </div>
  )
}

function WireEdge({ data, style, markerEnd = "" }: EdgeProps<Wire>): ReactNode {
  return <BaseEdge path={data?.path ?? ""} style={style} markerEnd={markerEnd} interactionWidth={0} />
}
