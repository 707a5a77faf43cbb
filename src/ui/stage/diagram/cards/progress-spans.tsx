import type { ReactNode } from "react"
import { useText } from "../../../widgets/text.ts"
import type { Span } from "../layout/content.ts"
import { textSizeMin } from "../layout/density.ts"
import { spanWidth, statusSize } from "../layout/typeset.ts"
import { useScene } from "../scene.ts"

/** One box for each step: filled when it is done, half filled while it lasts, and empty before. */
export function Steps({ span }: { readonly span: Extract<Span, { type: "steps" }> }): ReactNode {
  const width = spanWidth(span)
  const pitch = (width + 1) / span.steps
  const boxWidth = pitch - 2
  return (
    <svg width={width} height={10} aria-hidden="true" className="shrink-0 text-accent" data-testid="steps">
      {Array.from({ length: span.steps }, (_, i) => {
        const filled = i + 1 < span.step ? 1 : i + 1 === span.step ? 0.5 : 0
        return (
          <g key={i} transform={`translate(${i * pitch + 0.5} 0.5)`}>
            <rect width={boxWidth} height={9} rx={1.5} fill="none" stroke="currentColor" />
            <rect width={boxWidth * filled} height={9} rx={1} fill="currentColor" />
          </g>
        )
      })}
    </svg>
  )
}

/** What is left of a grace period, as a ring that drains and in seconds. */
export function Countdown({ span }: { readonly span: Extract<Span, { type: "countdown" }> }): ReactNode {
  const t = useText()
  const { until, graceSeconds, wording, width } = span
  const seconds = useScene(({ now }) => Math.max(0, Math.ceil((until - now) / 1_000_000)))
  return (
    <span
      className="flex shrink-0 items-center justify-end gap-1 font-medium"
      style={{ width, fontSize: textSizeMin }}
      data-testid="countdown"
    >
      <svg width={statusSize} height={statusSize} fill="none" strokeWidth="3" aria-hidden="true" className="shrink-0">
        <circle cx="6" cy="6" r="4.5" stroke="var(--track)" />
        <circle
          cx="6"
          cy="6"
          r="4.5"
          stroke="currentColor"
          pathLength="100"
          strokeDasharray={`${(100 * seconds) / Math.max(1, graceSeconds)} 100`}
          transform="rotate(-90 6 6)"
        />
      </svg>
      {t(`marks>countdown>${wording}`, { seconds })}
    </span>
  )
}
