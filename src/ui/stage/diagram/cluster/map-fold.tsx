import { useEffect, type ReactNode } from "react"
import { useShowsOnlyListed } from "../../../cluster/engine/policy.ts"
import { useDelayedFlag } from "../../../platform/use-delayed-flag.ts"
import { useDisplay } from "../direction.ts"
import { foldToMap } from "../use-default-view.ts"
import type { ClusterFacts } from "./facts.ts"
import { canGiveWayToMap } from "./folds.ts"

/** In this time, the other panes may still make room. */
const settleMillis = 700

/** Shows the map in place of a Cluster view that does not fit, however it folds. */
export function MapFold({ facts, fits }: { readonly facts: ClusterFacts; readonly fits: boolean }): ReactNode {
  const display = useDisplay()
  // A map of only the listed objects has no arrows.
  const hasArrows = !useShowsOnlyListed()
  const isDue = useDelayedFlag(!fits && hasArrows && canGiveWayToMap(facts, display), settleMillis)
  useEffect(() => {
    if (isDue) foldToMap()
  }, [isDue])
  return null
}
