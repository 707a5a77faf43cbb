import { useState, type ReactNode } from "react"
import type { Span } from "../layout/content.ts"
import { probePitch, spanWidth } from "../layout/typeset.ts"
import { useScene } from "../scene.ts"

/** Each is drawn around the origin. */
const shapes = {
  passed: "M-3.5 0.5l2.5 2.5l4.5-6",
  failed: "M-3-3l6 6m0-6l-6 6",
  open: "M-3 0a3 3 0 1 0 6 0a3 3 0 1 0-6 0",
} as const

/** A probe's results in a row. A ring spreads from the latest each time that the kubelet runs the probe. */
export function ProbeResults({ span }: { readonly span: Extract<Span, { type: "probe" }> }): ReactNode {
  const { id, results, isFailing } = span
  const runs = useScene(({ diagram }) => diagram.probeRuns?.[id])
  // A mark that appears because its probe failed starts with a pulse.
  const [quietRuns] = useState(isFailing ? undefined : runs)
  const latest = Math.max(
    0,
    results.findLastIndex((result) => result !== "open"),
  )
  const colour = isFailing ? "text-problem" : results[0] === "passed" ? "text-ready" : "text-muted"
  return (
    <span aria-hidden="true" className={`relative flex shrink-0 items-center ${colour}`} data-testid="probe">
      <svg width={spanWidth(span)} height={12} fill="none" stroke="currentColor" strokeLinecap="round">
        {results.map((result, i) => (
          <path
            key={i}
            d={shapes[result]}
            strokeWidth={result === "open" ? 1.2 : 1.8}
            transform={`translate(${(i + 0.5) * probePitch} 6)`}
          />
        ))}
      </svg>
      {runs !== quietRuns && (
        <span
          key={runs}
          data-no-export
          className="probe-pulse absolute size-2.5 rounded-full border-2 border-current motion-reduce:hidden"
          style={{ left: latest * probePitch }}
        />
      )}
    </span>
  )
}
