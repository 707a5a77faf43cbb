import type { HistoryRange } from "../../../../worker/protocol/history.ts"
import { useDiagramView } from "../../../view-state/diagram-view.ts"
import { useTimeAxis } from "../../../view-state/time-axis.ts"

const storyUntilNow: HistoryRange = { type: "story", untilNow: true }

/** The range to ask the engine for. Traffic's charts show the present, so a strip on their axis must reach it. */
export function useHistoryRange(): HistoryRange {
  const range = useDiagramView(({ historyRange }) => historyRange)
  const isShared = useTimeAxis(({ strip, traffic }) => strip !== undefined && traffic !== undefined)
  return isShared && range.type === "story" ? storyUntilNow : range
}
