import type { ReactNode } from "react"
import type { BarSpan } from "../layout/content.ts"
import { spanWidth } from "../layout/typeset.ts"

export function Bar({ span }: { readonly span: BarSpan }): ReactNode {
  const { parts, scale, capacity = scale, mark, hint } = span
  const percentOf = (amount: number): number => Math.min(100, (100 * amount) / (scale || 1))
  const startOf = (index: number): number =>
    percentOf(parts.slice(0, index).reduce((sum, { amount }) => sum + amount, 0))
  return (
    <span
      className="pointer-events-auto relative h-3 grow forced-color-adjust-none group-has-[button]/card:pointer-events-none"
      style={{ minWidth: spanWidth(span) }}
      title={hint}
      data-testid="bar"
    >
      <span className="absolute inset-y-0 rounded-xs bg-track" style={{ width: `${percentOf(capacity)}%` }} />
      {parts.map(
        ({ amount, colour = "var(--line-strong)", isRefused }, i) =>
          amount > 0 && (
            <span
              key={i}
              className={`absolute inset-y-0 min-w-px rounded-xs ${isRefused ? "border border-dashed border-problem" : ""}`}
              style={{
                left: `${startOf(i)}%`,
                width: `calc(${startOf(i + 1) - startOf(i)}% - 1px)`,
                background: isRefused ? undefined : colour,
              }}
            />
          ),
      )}
      {mark !== undefined && (
        <span className="absolute -inset-y-0.5 -ml-px w-0.5 bg-text" style={{ left: `${percentOf(mark)}%` }} />
      )}
    </span>
  )
}
