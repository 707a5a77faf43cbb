import { useMemo, type ReactNode } from "react"
import { useShallow } from "zustand/react/shallow"
import { lazyComponent } from "../../../widgets/lazy.tsx"
import { Canvas } from "../canvas/canvas.tsx"
import { connectionPartsOf, useDirection } from "../direction.ts"
import { MessageLayer } from "../packets/message-layer.tsx"
import { useIsLarge } from "../request.ts"
import { JourneyLayer } from "../visits/journey-layer.tsx"
import { clusterSubject } from "./layout.ts"
import { MapFold } from "./map-fold.tsx"
import { useClusterFacts } from "./use-facts.ts"
import { useOpenNode } from "./use-open-node.ts"

const Overview = lazyComponent(async () => (await import("../overview/overview.tsx")).Overview, {
  placeholder: "views>loading",
})

const Connections = lazyComponent(async () => (await import("../network/connections.tsx")).Connections, {
  placeholder: "views>loading",
})

/** What runs where. A large cluster is drawn at the lowest level of detail, with its Pods on a canvas. */
export function ClusterView(): ReactNode {
  const isLarge = useIsLarge()
  const sides = useDirection(useShallow(({ display }) => connectionPartsOf(display)))
  const workload = useDirection(({ display }) => display.workload)
  if (sides.length > 0) return <Connections sides={sides} workload={workload} />
  return isLarge ? <Overview /> : <Cards />
}

function Cards(): ReactNode {
  const closed = useClusterFacts()
  const openNode = useOpenNode()
  const facts = useMemo(() => ({ ...closed, openNode }), [closed, openNode])
  const subject = useMemo(() => clusterSubject(facts), [facts])
  if (facts.hosts.length === 0) return null
  return (
    <Canvas subject={subject}>
      {(geometry, layout) => (
        <>
          <JourneyLayer layout={layout} />
          <MessageLayer geometry={geometry} layout={layout} />
          <MapFold facts={facts} fits={layout.fits} />
        </>
      )}
    </Canvas>
  )
}
