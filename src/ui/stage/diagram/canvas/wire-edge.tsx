import { memo, type ReactNode } from "react"
import type { Edge, EdgeProps } from "reactflow"
import { useFocus } from "../../../view-state/diagram-focus.ts"
import { useSettings } from "../../../view-state/settings.ts"
import { arrowheadOf, pathOf } from "../../../widgets/wires/shape.ts"
import { labelSize, type Wire } from "../layout/wire.ts"

export type WireEdge = Edge<{ readonly wire: Wire; readonly isFaded: boolean }, "wire">

const dashes = { solid: undefined, dashed: "5 4", dotted: "0.1 4", inactive: "3 4" } as const
const crossRadius = 7

function colourOf({ purpose, state, colour, emphasis }: Wire): string {
  // Opacity would darken a trunk that several wires share.
  if (emphasis === "faint") return "color-mix(in srgb, var(--line-strong) 40%, var(--canvas))"
  if (state === "broken") return "var(--problem)"
  return ((state === "active" || purpose === "control") && colour) || "var(--line-strong)"
}

/** The card whose wires stand out: the one under the pointer or with the keyboard's focus, or else the selected one. */
export function useEndInFocus(wires: readonly Wire[]): string | undefined {
  const selection = useSettings((state) => state.selection)
  const hasWires = (id: string | undefined): boolean => wires.some(({ from, to }) => from === id || to === id)
  return useFocus(({ hovered, focused }) => [hovered, focused, selection].find(hasWires))
}

const isFaded = ({ from, to }: Wire, end: string | undefined): boolean =>
  end !== undefined && from !== end && to !== end

export const isDrawn = ({ from, to, isOnDemand }: Wire, end: string | undefined): boolean =>
  !isOnDemand || from === end || to === end

/** Dots travel over such a wire and behind the cards, so that they cover no text. Any other wire may end on a card's edge. */
const carriesDots = ({ purpose, points, lane, isStopped, isBlocked }: Wire): boolean =>
  purpose === "flow" && !isStopped && !isBlocked && (lane !== undefined || points.length <= 4)

/** The React Flow edge for a wire. Cards describe the same relations in words, so screen readers skip it. */
const edgeOf = (wire: Wire, end: string | undefined): WireEdge => ({
  id: `${wire.from} ${wire.to} ${wire.anchor ?? ""}`,
  type: "wire",
  source: wire.from,
  target: wire.to,
  data: { wire, isFaded: isFaded(wire, end) },
  zIndex: carriesDots(wire) ? 1 : 3,
  // React Flow leaves out its default label only for null, which its types do not allow.
  ariaLabel: null as never,
  domAttributes: { "aria-hidden": true },
})

const layerOf = ({ state, emphasis }: Wire): number =>
  emphasis === "strong" ? (state === "broken" ? 3 : 2) : Number(state === "active")

/** Where wires share a trunk, the active ones lie on top, and over them those that stand out. */
export const edgesOf = (wires: readonly Wire[], end: string | undefined): WireEdge[] =>
  wires.toSorted((a, b) => layerOf(a) - layerOf(b)).map((wire) => edgeOf(wire, end))

/** Draws a wire along the route that the layout has computed. */
export const WireView = memo(function WireView({ data }: EdgeProps<WireEdge>): ReactNode {
  if (!data) return null
  const { from, to, purpose, points, state, label, labelPlace, isTunnel, stroke, emphasis, choice, isStopped } =
    data.wire
  const colour = colourOf(data.wire)
  const hasCorners = points.length > 2 && !data.wire.lane && !data.wire.isOnDemand
  const [start = { x: 0, y: 0 }] = points
  return (
    <g
      key={hasCorners ? pathOf(data.wire) : undefined}
      className={hasCorners ? "cornered-wire" : undefined}
      data-from={from}
      data-to={to}
      data-state={state}
      data-purpose={purpose}
      opacity={data.isFaded && !emphasis ? 0.45 : 1}
      pointerEvents="none"
    >
      {isTunnel && <path d={pathOf(data.wire)} fill="none" stroke={colour} strokeOpacity="0.25" strokeWidth="16" />}
      <path
        d={pathOf(data.wire)}
        fill="none"
        stroke={colour}
        strokeWidth={emphasis === "strong" ? 2.25 : stroke === "dotted" ? 2 : 1.5}
        strokeLinecap={stroke === "dotted" ? "round" : undefined}
        strokeDasharray={dashes[stroke ?? (state === "active" ? "solid" : "inactive")]}
      />
      {choice !== undefined && (
        <path
          d={pathOf(data.wire)}
          fill="none"
          stroke="transparent"
          strokeWidth="10"
          pointerEvents="stroke"
          className="cursor-pointer hover:stroke-accent/20"
          data-choice={choice}
          data-no-export
        />
      )}
      {isStopped ? (
        <Cross wire={data.wire} colour={colour} />
      ) : (
        !to.startsWith("junction:") && <path d={arrowheadOf(data.wire)} fill={colour} />
      )}
      {purpose === "call" && !data.wire.isBlockedAtStart && (
        <circle cx={start.x} cy={start.y} r="3" fill="var(--raised)" stroke={colour} strokeWidth="1.5" />
      )}
      {labelPlace && (
        <text
          x={labelPlace.x}
          y={labelPlace.y + labelSize - 2}
          fontSize={labelSize}
          fill={state === "broken" ? colour : "var(--muted)"}
        >
          {label}
        </text>
      )}
    </g>
  )
})

/** It stands on the wire's last stretch, and touches the card. */
function Cross({ wire: { points }, colour }: { readonly wire: Wire; readonly colour: string }): ReactNode {
  const [before, tip] = points.slice(-2)
  if (!before || !tip) return null
  const [x, y] = [tip.x - crossRadius * Math.sign(tip.x - before.x), tip.y - crossRadius * Math.sign(tip.y - before.y)]
  return (
    <g data-testid="call-stop">
      <circle cx={x} cy={y} r={crossRadius} fill={colour} />
      <path d={`M${x - 3} ${y - 3}l6 6m0-6l-6 6`} stroke="var(--canvas)" strokeWidth="2" strokeLinecap="round" />
    </g>
  )
}
