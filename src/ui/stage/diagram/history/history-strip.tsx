import { ChartGantt, X } from "lucide-react"
import { type ReactNode, useEffect } from "react"
import { failedRequestCount, type Lane } from "../../../../worker/protocol/history.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { showView } from "../../../view-state/diagram-view.ts"
import { HistoryChart } from "../../../widgets/history/history-chart.tsx"
import { highlightsOf } from "../../../widgets/history/rows.ts"
import { IconButton } from "../../../widgets/icon-button.tsx"
import { useText } from "../../../widgets/text.ts"
import { chooseDisplay } from "../direction.ts"
import { useHighlight } from "../highlight.ts"
import { useHistoryActions } from "./use-history-actions.ts"
import { useSize } from "../../../widgets/use-size.ts"
import { setHoveredLane } from "../../../view-state/diagram-focus.ts"
import { MarkLegend } from "../../../widgets/history/history-legend.tsx"

/** The height of a lane, and that of the actions and the axis together. */
const rowHeight = 20
const marginsHeight = 36

const highlightCard = (lane: Lane | undefined): void => setHoveredLane(lane?.type === "node" ? lane.name : lane?.key)

/** The latest changes in a few lanes, under another view. Its height is fixed, so that the diagram stays in place. */
export function HistoryStrip({ isInteractive }: { readonly isInteractive: boolean }): ReactNode {
  const t = useText()
  const facts = useWorld(({ diagram }) => diagram.history)
  const { playhead, timeText, onTime, onMark } = useHistoryActions()
  const dimmed = useHighlight((highlight) => highlight.dimmed)
  const [height, ref] = useSize("clientHeight")
  const rowsMax = Math.floor((height - marginsHeight) / rowHeight)
  useEffect(() => () => setHoveredLane(undefined), [])
  if (facts?.type !== "kept") return null
  const { history, axis } = facts
  const lanes = history.lanes.filter(({ key, group }) => !dimmed?.includes(key) && !dimmed?.includes(group))
  const shown = highlightsOf({ ...history, lanes }, rowsMax)
  const [mark] = shown.lanes.flatMap(({ marks }) => marks)
  return (
    <section
      aria-label={t("history>strip")}
      data-testid="history-strip"
      data-no-export
      className="flex shrink-0 flex-col gap-x-3 border-t border-line px-3 pt-0.5 @min-[600px]/diagram:flex-row-reverse [@container_diagram_(height<280px)]:hidden"
    >
      <div className="flex h-5 shrink-0 flex-row-reverse items-center justify-between text-small @min-[600px]/diagram:block @min-[600px]/diagram:h-auto @min-[600px]/diagram:w-42">
        <div className="flex min-h-4 justify-end">
          {isInteractive && (
            <>
              <IconButton icon={ChartGantt} label={t("history>open")} onClick={() => showView("history")} />
              <IconButton icon={X} label={t("history>hide")} onClick={() => chooseDisplay({ history: "hidden" })} />
            </>
          )}
        </div>
        <p className={`font-semibold ${failedRequestCount(history) > 0 ? "text-failed" : "text-muted"}`}>
          {history.traffic.length > 0 && t("history>lost", { count: failedRequestCount(history) })}
        </p>
        {mark && (
          <ul className="hidden text-muted @min-[600px]/diagram:block">
            <MarkLegend type={mark.type} text={t(`history>mark>${mark.type}`)} />
          </ul>
        )}
      </div>
      <div ref={ref} className="h-19 min-w-0 grow [@container_diagram_(height>560px)]:h-29">
        <HistoryChart
          name={t("history>strip")}
          history={shown}
          axis={axis}
          isCompact
          playhead={playhead}
          timeText={timeText}
          onHover={highlightCard}
          {...(isInteractive && { onTime, onMark })}
        />
      </div>
    </section>
  )
}
