import { useMemo, type ReactNode } from "react"
import { useShallow } from "zustand/react/shallow"
import type { ControlPlaneView as Facts, EtcdView } from "../../../../worker/protocol/diagram.ts"
import { useCan } from "../../../cluster/engine/policy.ts"
import { lazyComponent } from "../../../widgets/lazy.tsx"
import { Canvas } from "../canvas/canvas.tsx"
import { WithTables } from "../canvas/with-tables.tsx"
import { isSubject, useDisplay } from "../direction.ts"
import { MessageLayer } from "../packets/message-layer.tsx"
import { useScene } from "../scene.ts"
import { controlPlaneSubject } from "./layout.ts"
import { KeyTable, SchedulingTable } from "./tables.tsx"

const ApiRequest = lazyComponent(async () => (await import("../panels/panels.tsx")).ApiRequest)

const singleMachineWidth = 420

/** The control plane's components, Raft and leader election, etcd's keys and the scheduler's last decision. */
export function ControlPlaneView(): ReactNode {
  const facts = useScene(({ diagram }) => diagram.controlPlane)
  const etcd = useScene(({ diagram }) => diagram.etcd)
  return facts && etcd ? <ControlPlane facts={facts} etcd={etcd} /> : null
}

function ControlPlane({ facts, etcd }: { readonly facts: Facts; readonly etcd: EtcdView }): ReactNode {
  const hosts = useScene((scene) => scene.hosts)
  const registered = useScene(
    useShallow((scene) => new Map([...scene.nodes].map(([name, { status }]) => [name, status]))),
  )
  const { parts } = useDisplay()
  const { members, leases, servers } = facts
  const subject = useMemo(
    () => controlPlaneSubject({ hosts: [...hosts.values()], members, leases, servers, etcd, registered }),
    [hosts, members, leases, servers, etcd, registered],
  )
  const seesGates = useCan("seeGates")
  const drawing = (heightHint?: number): ReactNode => (
    <Canvas subject={subject} heightHint={heightHint}>
      {(geometry, layout) => <MessageLayer geometry={geometry} layout={layout} />}
    </Canvas>
  )
  // As the diagram's subject, it stands beside every view instead.
  const request = seesGates && parts.includes("api-request") && !isSubject({ parts }, "api-request") && <ApiRequest />
  const scheduling = parts.includes("scheduling") && <SchedulingTable decision={facts.scheduling} />
  const keys = parts.includes("keys") && <KeyTable keys={facts.keys} revision={etcd.revision} />
  if (!request && !scheduling && !keys) return drawing()
  const count = (role: string): number => [...hosts.values()].filter((host) => host.role === role).length
  const isSingle = Math.max(count("control-plane"), count("etcd")) <= 1
  return (
    <WithTables drawingWidth={isSingle ? singleMachineWidth : undefined} drawing={drawing}>
      <div className="grid grid-cols-1 gap-3">
        {request}
        {scheduling}
        {keys}
      </div>
    </WithTables>
  )
}
