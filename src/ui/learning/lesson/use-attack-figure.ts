import { use, useEffect } from "react"
import { seconds } from "../../../core/base/time.ts"
import type { Attack } from "../../../teaching/lessons/contract.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useDirection } from "../../stage/diagram/direction.ts"
import { setHistoryRange, showView, useDiagramView } from "../../view-state/diagram-view.ts"
import { RendersInPlace } from "../../widgets/slot.tsx"

/**
 * Chooses the view at the end of an attack that compares two workloads. A diagram that counts their visitors stays. Any
 * other gives way to their History.
 */
export function useAttackFigure({ id, goals, compares }: Attack): void {
  const names = use(RendersInPlace) ? undefined : compares
  const from = useWorld(({ scenarioRun }) => scenarioRun?.marks.find(({ name }) => name === id)?.at)
  const until = useWorld(({ scenarioRun }) => {
    const times = goals.map((goal) => scenarioRun?.goals.find(({ name }) => name === goal.id)?.decidedAt)
    return times.every((time) => time !== undefined) ? times.toSorted((a, b) => b - a)[0] : undefined
  })
  const isHistoryShown = useDiagramView(({ view }) => view === "history")
  const drawsVisitors = useDirection(({ display }) => display.parts.includes("users"))
  useEffect(() => {
    if (!names || from === undefined || until === undefined || drawsVisitors) return undefined
    showView("history")
    return () => void showView("cluster")
  }, [names, from, until, drawsVisitors])
  // The History view forgets its range when the learner looks at another view.
  useEffect(() => {
    if (names && isHistoryShown && from !== undefined && until !== undefined)
      setHistoryRange({
        type: "zoom",
        interval: { from: from / seconds(1), until: until / seconds(1) },
        compares: names,
      })
  }, [names, from, until, isHistoryShown])
}
