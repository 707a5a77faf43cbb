import type { ReactNode } from "react"
import type { SlotsSpan } from "../layout/content.ts"
import { spanWidth, surplusGap } from "../layout/typeset.ts"

/** A ready Pod fills its slot. Pods beyond the wanted number stand behind a line. */
export function Slots({ span }: { readonly span: SlotsSpan }): ReactNode {
  const { slots, wanted, pitch, height } = span
  const width = pitch - Math.min(4, Math.floor(pitch / 3))
  const hasSurplus = slots.length > wanted
  return (
    <svg width={spanWidth(span)} height={height} aria-hidden="true" className="shrink-0 overflow-visible" fill="none">
      {slots.map(({ state, colour = "var(--line-strong)" }, i) => {
        const x = i * pitch + (i >= wanted ? surplusGap : 0)
        return (
          <g key={i} data-testid="slot" data-state={state}>
            <rect
              x={x + 0.75}
              y="0.75"
              width={width - 1.5}
              height={height - 1.5}
              rx={Math.min(4, width / 4)}
              fill={state === "ready" ? colour : "transparent"}
              stroke={state === "failed" ? "var(--problem)" : colour}
              strokeWidth="1.5"
              strokeDasharray={state === "ready" || state === "failed" ? undefined : "3 2"}
              className="transition-[fill] duration-300"
            />
            {state === "starting" && <circle cx={x + width / 2} cy={height / 2} r={width / 7} fill={colour} />}
            {state === "failed" && (
              <path
                d={`M${x + width * 0.3} ${height * 0.3}l${width * 0.4} ${height * 0.4}m0 ${-height * 0.4}l${-width * 0.4} ${height * 0.4}`}
                stroke="var(--problem)"
                strokeWidth="1.5"
              />
            )}
          </g>
        )
      })}
      {hasSurplus && <path d={`M${wanted * pitch + 1} -2v${height + 4}`} stroke="var(--text)" />}
    </svg>
  )
}
