// The last fold of the Cluster view: the map takes its place.
import { useEffect, useState, type ReactNode } from "react"
import { useShowsOnlyListed } from "../../../cluster/engine/policy.ts"
import { useDelayedFlag } from "../../../platform/use-delayed-flag.ts"
import { foldToMap, unfoldMap, useDiagramView } from "../../../view-state/diagram-view.ts"
import { useSize } from "../canvas/use-layout.ts"
import { useDisplay } from "../direction.ts"
import { growthMax } from "../layout/layout.ts"
import type { Size } from "../../../widgets/rect.ts"
import { withRole, type ClusterFacts } from "./facts.ts"
import { canGiveWayToMap } from "./folds.ts"
import { useClusterFacts } from "./use-facts.ts"

/** In this time, the other panes may still make room. */
const settleMillis = 700

function useCanFold(facts: ClusterFacts): boolean {
  const display = useDisplay()
  // A map of only the listed objects has no arrows.
  const hasArrows = !useShowsOnlyListed()
  const isAlone = useDiagramView(({ sideBySide }) => !sideBySide)
  return hasArrows && isAlone && canGiveWayToMap(facts, display)
}

/** Shows the map if the Cluster view does not fit, however it folds. */
export function MapFold({ facts, fits }: { readonly facts: ClusterFacts; readonly fits: boolean }): ReactNode {
  const isDue = useDelayedFlag(useCanFold(facts) && !fits, settleMillis)
  useEffect(() => {
    if (isDue) foldToMap()
  }, [isDue])
  return null
}

/** Returns to the Cluster view when it may fit again, or when the map would hide the subject. It lies over the view. */
export function MapUnfold(): ReactNode {
  const facts = useClusterFacts()
  const canFold = useCanFold(facts)
  const [ref, size] = useSize()
  const workloadCount = withRole(facts, "workload").length
  const [atFold, setAtFold] = useState<Size & { readonly workloadCount: number }>()
  if (size && !atFold) setAtFold({ ...size, workloadCount })
  const hasMoreRoom =
    size !== undefined &&
    atFold !== undefined &&
    (Math.max(size.width - atFold.width, size.height - atFold.height) > growthMax ||
      workloadCount < atFold.workloadCount)
  useEffect(() => {
    if (hasMoreRoom || !canFold) unfoldMap()
  }, [hasMoreRoom, canFold])
  return <div ref={ref} className="pointer-events-none absolute inset-0" />
}
