import type { ReactNode } from "react"
import { measureText } from "../../../../messages/history-text.ts"
import type { HistoryPlot } from "../../../../worker/protocol/history.ts"
import { useText } from "../../../widgets/text.ts"

/** The value of an alert's measure at the playhead. */
export function AlertReading({ plot, at }: { readonly plot: HistoryPlot; readonly at: number }): ReactNode {
  const t = useText()
  const { points, unit, alert } = plot
  const [, value = null] = points.findLast(([time]) => time <= at) ?? []
  const hasFired = alert !== undefined && at >= alert.firedAt
  return (
    <p className={hasFired ? "text-failed" : ""} data-testid="alert-reading">
      <span translate="no" className="truncate @min-[600px]/diagram:block">
        {plot.label}
      </span>{" "}
      <strong className="text-[17px] font-semibold tabular-nums">{measureText(value, unit)}</strong>{" "}
      {hasFired && t("history>alertFired")}
    </p>
  )
}
