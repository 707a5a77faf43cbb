import { useEffect } from "react"
import { follow } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { showDefaultView, useDiagramView } from "../../view-state/diagram-view.ts"
import { useDirection } from "./direction.ts"

/** The Cluster view draws each workload three times, and is hard to read with more than this. */
const clusterWorkloadsMax = 5

/** Opens the map for a system that is too large for the Cluster view, unless a view or its parts have been chosen. */
export function useMapForLargeSystems(): void {
  const isChosen = useDiagramView((state) => state.isChosen)
  const isDirected = useDirection(({ isPartial }) => isPartial)
  const isLesson = useScreen(({ type }) => type === "lesson")
  const isLarge = useWorld(
    ({ diagram }) =>
      (diagram.graph?.objects ?? []).filter(({ role }) => role === "workload").length > clusterWorkloadsMax,
  )
  useEffect(() => {
    if (isChosen) return
    const opensMap = isLarge && !isDirected && !isLesson
    showDefaultView(opensMap ? "application" : "cluster")
    // The command that made the system large runs in slow motion, for messages that the map does not draw.
    if (opensMap) follow(false)
  }, [isChosen, isLarge, isDirected, isLesson])
}
