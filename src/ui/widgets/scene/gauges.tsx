import type { ReactNode } from "react"
import { translateMessage as t } from "../../../messages/format.ts"
import type { FigureRow, LanesRow, PlotRow } from "../../../worker/protocol/figure.ts"
import { plotValueAt, spanAt } from "../../../worker/protocol/scene.ts"
import { amountText } from "../run-chart/amounts.ts"
import { wholeSeconds } from "./scene-text.ts"

/** A value from before this time was there when the run began. */
const firstSampleSeconds = 0.5

export interface Gauge {
  readonly row: FigureRow
  /** The top of its scale, which is the same in every run. */
  readonly high: number
}

/** The present value of one of the author's rows: a level against its threshold, or a value in words. */
export function GaugeCard({ row, high, at }: Gauge & { readonly at: number }): ReactNode {
  if (row.type === "lanes") return <Value row={row} at={at} />
  return row.type === "plot" && <Meter row={row} high={high} at={at} />
}

function Value({ row, at }: { readonly row: LanesRow; readonly at: number }): ReactNode {
  const { spans = [] } = row.lanes[0] ?? {}
  const span = spanAt(spans, at)
  const isCondition = row.of === "interval"
  // A condition is drawn for how long it lasts, so its value is that time.
  const total = spans.reduce((sum, { from, until }) => sum + Math.max(0, Math.min(at, until) - from), 0)
  const text = isCondition ? `${Math.round(total)} s` : (span?.state ?? t("scene>none"))
  return (
    <div
      className="scene-gauge scene-value diagram-card"
      data-look={isCondition && span ? "notReady" : span?.look}
      data-testid="scene-gauge"
    >
      <p className="truncate text-muted">{row.label}</p>
      <p className="flex items-baseline justify-between gap-2">
        <strong className="truncate font-semibold">{text}</strong>
        {span && !isCondition && span.from > firstSampleSeconds && (
          <span className="whitespace-nowrap text-muted tabular-nums">
            {t("scene>lasting", { time: wholeSeconds(at - span.from) })}
          </span>
        )}
      </p>
    </div>
  )
}

function Meter({ row, high, at }: Gauge & { readonly row: PlotRow; readonly at: number }): ReactNode {
  const { label, unit, lines, threshold } = row
  const [value, limit] = [plotValueAt(lines[0], at), plotValueAt(threshold, at)]
  const percent = (amount: number): string => `${Math.max(0, Math.min(100, (100 * amount) / high))}%`
  return (
    <div className="scene-gauge diagram-card" data-testid="scene-gauge">
      <p className="flex gap-1.5 whitespace-nowrap tabular-nums">
        <span className="truncate text-muted">{label || lines[0]?.label}</span>
        <strong className="font-semibold">{amountText(value, unit)}</strong>
        {limit !== null && (
          <span className="ml-auto text-problem">{`${threshold?.label}: ${amountText(limit, unit)}`}</span>
        )}
      </p>
      <div className="relative mt-1 h-2.5 bg-track">
        <div className="scene-fill h-full origin-left bg-accent" style={{ scale: `${percent(value ?? 0)} 1` }} />
        {limit !== null && (
          <div className="absolute -inset-y-1 -ml-px border-l-2 border-problem" style={{ left: percent(limit) }} />
        )}
      </div>
    </div>
  )
}
