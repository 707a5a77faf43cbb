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
  const isRequested = useWorld(({ policy, scenarioRun, traffic, now, end, diagram: { history } }) => {
    if (policy.level === "Commands") return false
    // The map names the failure itself, and its cards would move to make room.
    const isDefault = mode === undefined && !scenarioRun?.isOfLesson && view !== "application"
    const isAuto = (mode === "auto" || isDefault) && cardViews.includes(view)
    // The strip stays after a rewind to before the failures, or else the track's scale would change under the pointer.
    const failsLater = now < end && history?.type === "kept" && history.history.traffic.some(({ failed }) => failed > 0)
    return mode === "shown" || (isAuto && (failsLater || [...traffic.values()].some(({ failed }) => failed > 0)))
  })
  return isRequested && isAllowed && view !== "history"
}

/** The other views need all their height. */
const cardViews: readonly DiagramView[] = ["cluster", "application", "pod"]
