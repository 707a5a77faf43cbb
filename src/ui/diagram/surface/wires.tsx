import { useEffect, useRef } from "react"
import { useWorld } from "../../engine/world.ts"
import { useFocus } from "../focus.ts"
import { arrowheadOf, pathOf, type Wire } from "./wire.ts"

function colourOf({ state, requests, colour }: Wire): string {
  if (state === "broken" || requests === "failing") return "var(--problem)"
  return (state === "active" && colour) || "var(--line-strong)"
}

/** Draws wires. Pointing at a box fades the wires that do not touch it. Cards describe the same edges in words. */
export function Wires({ wires }: { readonly wires: readonly Wire[] }) {
  const hovered = useFocus((state) => state.hovered)
  const isHovered = ({ from, to }: Wire): boolean => from === hovered || to === hovered
  const fades = wires.some(isHovered)
  const busy = wires.filter((wire) => wire.requests && (!fades || isHovered(wire)))
  // Where wires share a trunk, the active ones lie on top.
  const ordered = wires.toSorted((a, b) => Number(a.state === "active") - Number(b.state === "active"))
  return (
    <svg aria-hidden="true" className="absolute inset-0 size-full will-change-transform" fill="none">
      {ordered.map((wire) => {
        const { from, to, points, state, label, requests } = wire
        const colour = colourOf(wire)
        const path = pathOf(points)
        const [start = { x: 0, y: 0 }, next = start] = points
        return (
          <g
            key={`${from} ${to}`}
            data-from={from}
            data-to={to}
            data-state={state}
            data-requests={requests}
            opacity={fades && !isHovered(wire) ? 0.2 : 1}
          >
            <path
              d={path}
              stroke={colour}
              strokeWidth={requests ? 2 : 1.5}
              strokeDasharray={state === "active" ? undefined : "3 4"}
            />
            <path d={arrowheadOf(points)} fill={colour} />

            {label && (
              <text
                x={(start.x + next.x) / 2}
                y={(start.y + next.y) / 2 - 5}
                textAnchor="middle"
                fontSize="11"
                fill={state === "broken" ? colour : "var(--muted)"}
                stroke="var(--canvas)"
                strokeWidth="3"
                paintOrder="stroke"
              >
                {label}
              </text>
            )}
          </g>
        )
      })}
      {busy.length > 0 && <RequestDots wires={busy} />}
    </svg>
  )
}

const dotSpacing = 36
const dotStep = 6
const dotStepMillis = 100

/**
 * Dots that move along wires with requests. They share one offset, so that they coincide where wires share a trunk. A
 * timer moves them, because a CSS animation keeps the browser busy on every frame, even between its steps.
 */
function RequestDots({ wires }: { readonly wires: readonly Wire[] }) {
  const group = useRef<SVGGElement>(null)
  const offset = useRef(14)
  const playing = useWorld((state) => state.playing)
  useEffect(() => {
    if (!playing) return undefined
    const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)")
    const timer = setInterval(() => {
      if (document.hidden || reducedMotion.matches) return
      offset.current = (offset.current + dotStep) % dotSpacing
      group.current?.setAttribute("stroke-dashoffset", String(-offset.current))
    }, dotStepMillis)
    return () => clearInterval(timer)
  }, [playing])
  return (
    <g ref={group} strokeWidth="6.5" strokeLinecap="round" strokeDasharray={`0 ${dotSpacing}`} strokeDashoffset="-14">
      {wires.map((wire) => (
        <path key={`${wire.from} ${wire.to}`} d={pathOf(wire.points)} stroke={colourOf(wire)} />
      ))}
    </g>
  )
}
