import { useMemo } from "react"
import type { HistoryFacts } from "../../../../worker/protocol/history.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { useDiagramView } from "../../../view-state/diagram-view.ts"
import { alertPlot, replayHistory } from "./replay-history.ts"

/** The history to draw. During an incident's replay, it is that of the incident. */
export function useHistoryFacts(): HistoryFacts | undefined {
  const facts = useWorld(({ diagram }) => diagram.history)
  const replay = useDiagramView(({ historyRange }) => (historyRange.type === "zoom" ? historyRange.replay : undefined))
  const record = useWorld(({ diagram }) => diagram.incidentRecord)
  return useMemo(() => {
    if (!replay || facts?.type !== "kept") return facts
    return { ...facts, history: replayHistory(facts.history, replay, record && alertPlot(record, facts.history)) }
  }, [facts, replay, record])
}
