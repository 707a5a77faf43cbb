import { useCallback, useMemo, type ReactNode } from "react"
import { useWorld } from "../../../cluster/engine/world.ts"
import { useText } from "../../../widgets/text.ts"
import { Canvas } from "../canvas/canvas.tsx"
import { clusterSubject } from "../cluster/layout.ts"
import { useClusterFacts } from "../cluster/use-facts.ts"
import type { Layout } from "../layout/layout.ts"
import { MessageLayer } from "../packets/message-layer.tsx"
import { usePlacement } from "../placement.ts"
import { unscheduledId } from "../stable-slots.ts"
import { JourneyLayer } from "../visits/journey-layer.tsx"
import { paintedItems } from "./painted.ts"
import { PodLayer } from "./pod-layer.tsx"
import { PodTip } from "./pod-tip.tsx"

/** The kubelet's default `maxPods`. */
const podsPerNodeMax = 110

/** The Cluster view of a large cluster: workloads and Services are summarised, and Pods are squares on a canvas. */
export function Overview(): ReactNode {
  const t = useText()
  const facts = useClusterFacts()
  const desired = useWorld(({ diagram }) => diagram.desiredPods ?? 0)
  const workers = facts.hosts.filter(({ role }) => role === "worker").length
  // Tiles are sized for the Pods that are still to come, so that the layout does not jump while they arrive.
  const expected = Math.min(podsPerNodeMax, Math.ceil(desired / Math.max(1, workers)))
  const perNode = usePlacement(({ podsPerNodeMax: most }) => Math.max(most, expected))
  const hasUnscheduled = usePlacement(({ podsByOwner }) => podsByOwner.has(unscheduledId))
  const subject = useMemo(() => {
    const unscheduled = hasUnscheduled ? facts.graph.unscheduled : 0
    return clusterSubject({ ...facts, overview: { perNode, unscheduled } })
  }, [facts, perNode, hasUnscheduled])
  const paintedOf = useCallback((layout: Layout) => paintedItems(t, layout), [t])
  return (
    <Canvas subject={subject} paintedOf={paintedOf}>
      {(geometry, layout) => (
        <>
          <PodLayer geometry={geometry} layout={layout} />
          <JourneyLayer layout={layout} />
          <MessageLayer geometry={geometry} layout={layout} />
          <PodTip layout={layout} />
        </>
      )}
    </Canvas>
  )
}
