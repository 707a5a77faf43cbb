import { useEffect, useMemo } from "react"
import { useShallow } from "zustand/react/shallow"
import { partsOf } from "../../../worker/protocol/diagram.ts"
import { isExcludedName } from "../../../world/scenarios/direction.ts"
import { requestDiagram } from "../../cluster/engine/connection.ts"
import { useWorld } from "../../cluster/engine/world.ts"
import { useSettings } from "../../view-state/settings.ts"
import { connectionPartsOf, useDirection, useDisplay } from "./direction.ts"
import { useHistoryRange } from "./history/use-history-range.ts"
import { markRequestOf } from "./mark-request.ts"
import { usePlacement } from "./placement.ts"
import { isPodKey, useOpenedCards } from "../../view-state/opened-cards.ts"
import { useDiagramView } from "../../view-state/diagram-view.ts"
import type { DiagramView } from "../../../teaching/lessons/contract.ts"
import type { MetricsRequest } from "../../../worker/protocol/metrics.ts"

const podsMax = 200
/** Cards for hundreds of arriving Pods would stall the page, so a cluster that is going to be large switches early. */
const podsMaxWhileGrowing = 12
const hostsMax = 64

/** Whether the workloads ask for more Pods than get a card each. */
const useExpectsManyPods = (): boolean => useWorld(({ diagram }) => (diagram.desiredPods ?? 0) > podsMax)

/** Whether there are too many Pods for a card each, or soon will be. */
function useHasManyPods(): boolean {
  const isGrowing = useExpectsManyPods()
  return usePlacement(({ count }) => count > (isGrowing ? podsMaxWhileGrowing : podsMax))
}

/** Whether the cluster is too large for cards, and is drawn on a canvas instead. */
export function useIsLarge(): boolean {
  const hasManyPods = useHasManyPods()
  return useWorld(({ hosts }) => hosts.size > hostsMax) || hasManyPods
}

function useMetricsRequest(): MetricsRequest {
  const { metrics: tab, workload, query } = useDisplay()
  const rangeMinutes = useDiagramView((state) => state.rangeMinutes)
  const byPod = useDiagramView((state) => state.byPod)
  const typed = useDiagramView((state) => state.typedQuery)
  return useMemo(
    () => ({ tab, workload, query, rangeMinutes, byPod, typed }),
    [tab, workload, query, rangeMinutes, byPod, typed],
  )
}

/** Tells the engine which facts to compute for the visible view. */
export function useDiagramRequest(view: DiagramView, otherBranch: number | undefined, showsStrip: boolean): void {
  const excluded = useDirection(({ display }) => display.exclude)
  const hiddenNamespaces = useSettings(
    useShallow((state) => [...state.hiddenNamespaces, ...excluded.filter((each) => !isExcludedName(each))]),
  )
  const hiddenNames = useDirection(useShallow(({ display }) => display.exclude.filter(isExcludedName)))
  const selection = useSettings((state) => state.selection)
  const action = useDiagramView((state) => state.action)
  const withoutPods = useIsLarge() && view === "cluster"
  const include = useDirection(useShallow(({ display }) => display.include))
  const withImages = useDirection(({ display }) => display.facts.includes("images"))
  const { parts, facts } = useDisplay()
  const marks = useMemo(() => markRequestOf({ parts, facts }), [parts, facts])
  const withNetwork = useDirection(({ display }) => connectionPartsOf(display).length > 0) && view === "cluster"
  const machines = useDirection(useShallow(({ display }) => display.machines))
  // The map opens Pods, and the Cluster view opens machines.
  const opened = useOpenedCards(({ inside }) =>
    view === (inside && isPodKey(inside) ? "application" : "cluster") ? inside : undefined,
  )
  const historyRange = useHistoryRange()
  const metrics = useMetricsRequest()
  useEffect(
    () =>
      requestDiagram({
        parts: [
          ...partsOf[view],
          ...(opened ? partsOf[isPodKey(opened) ? "pod" : "machine"] : []),
          ...(withNetwork ? partsOf.network : []),
          ...(showsStrip ? partsOf.history : []),
        ],
        historyRange,
        hiddenNamespaces,
        hiddenNames,
        include,
        withoutPods,
        withImages,
        marks,
        selection,
        opened,
        machines: opened ? [] : machines,
        action,
        otherBranch,
        metrics,
      }),
    [
      view,
      showsStrip,
      withNetwork,
      historyRange,
      hiddenNamespaces,
      hiddenNames,
      include,
      withoutPods,
      withImages,
      marks,
      selection,
      opened,
      machines,
      action,
      otherBranch,
      metrics,
    ],
  )
}

/** Marks the first paint with a node's heartbeat. Lazy loading and the start-up benchmark wait for it. */
export function useFirstHeartbeatMark(): void {
  const hasHeartbeat = useWorld(({ nodes }) => nodes.values().next().value?.lastHeartbeatAt !== undefined)
  // At this level of knowledge no heartbeat is drawn.
  const hidesNodes = useWorld(({ policy, skipping }) => policy.level === "Commands" && !skipping)
  const isUp = hasHeartbeat || hidesNodes
  useEffect(() => {
    if (isUp && performance.getEntriesByName("first-heartbeat").length === 0)
      requestAnimationFrame(() => performance.mark("first-heartbeat"))
  }, [isUp])
}
