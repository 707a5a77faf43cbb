import { useEffect } from "react"
import type { GraphObject } from "../../../worker/protocol/diagram.ts"
import { isSystemNamespace } from "../../cluster/engine/addon-namespaces.ts"
import { follow } from "../../cluster/engine/connection.ts"
import { useShowsOnlyListed } from "../../cluster/engine/policy.ts"
import { useWorld, world } from "../../cluster/engine/world.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { diagramView, showDefaultView, unfoldMap, useDiagramView } from "../../view-state/diagram-view.ts"
import { forgetOpenedCards } from "../../view-state/opened-cards.ts"
import { forgetPictureNeed } from "../../view-state/pane-needs.ts"
import { useDirection } from "./direction.ts"

/** The Cluster view draws each workload three times, and is hard to read with more than this. */
const clusterWorkloadsMax = 5

const isOwnWorkload = ({ role, namespace }: GraphObject): boolean =>
  role === "workload" && !isSystemNamespace(namespace)

/**
 * Opens the map for a system that is too large for the Cluster view, unless a view or its parts have been chosen. It
 * then stays until another cluster opens, also if workloads go.
 */
export function useMapForLargeSystems(): void {
  const isChosen = useDiagramView((state) => state.isChosen)
  const isLesson = useScreen(({ type }) => type === "lesson")
  const isDirected = useDirection(({ isPartial }) => isPartial) || isLesson
  // A map of only the listed objects has neither arrows nor machines.
  const showsCalls = !useShowsOnlyListed()
  const isLarge = useWorld(
    ({ diagram }) => showsCalls && (diagram.graph?.objects.filter(isOwnWorkload).length ?? 0) > clusterWorkloadsMax,
  )
  useEffect(() => {
    if (isChosen || !(isLarge || isDirected)) return
    showDefaultView(isDirected ? "cluster" : "application")
    // The command that made the system large runs in slow motion, for messages that the map does not draw.
    if (!isDirected) follow(false)
  }, [isChosen, isLarge, isDirected])
}

world.subscribe(({ booted }, before) => {
  if (booted === before.booted) return
  forgetOpenedCards()
  forgetPictureNeed()
  unfoldMap()
  if (!diagramView.getState().isChosen) showDefaultView()
})
