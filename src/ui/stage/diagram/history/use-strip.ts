import type { DiagramView } from "../../../../teaching/lessons/contract.ts"
import { useWorld } from "../../../cluster/engine/world.ts"
import { useCan } from "../../../cluster/engine/policy.ts"
import { useDiagramView } from "../../../view-state/diagram-view.ts"
import { useDirection } from "../direction.ts"

export const useIsHistoryAllowed = (): boolean => useCan("seeHistory")

/** Whether the strip is drawn under the current view. A lesson has it only in the steps that ask for it. */
export function useShowsStrip(): boolean {
  const mode = useDirection(({ display }) => display.history)
  const view = useDiagramView((state) => state.view)
  const isAllowed = useIsHistoryAllowed()
  const isRequested = useWorld(({ policy, scenarioRun, traffic }) => {
    if (policy.level === "Commands") return false
    const isAuto = (mode === "auto" || (mode === undefined && !scenarioRun?.isOfLesson)) && cardViews.includes(view)
    return mode === "shown" || (isAuto && [...traffic.values()].some(({ failed }) => failed > 0))
  })
  return isRequested && isAllowed && view !== "history"
}

/** The other views need all their height. */
const cardViews: readonly DiagramView[] = ["cluster", "application", "pod"]
