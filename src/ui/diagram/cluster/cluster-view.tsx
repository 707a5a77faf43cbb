import type { CSSProperties } from "react"
import type { Role } from "../../../protocol/diagram.ts"
import { useText } from "../../text.ts"
import { PacketLayer } from "../packets/packet-layer.tsx"
import { useAppearances, type Appearance } from "../surface/appearance.ts"
import { useRequests } from "../surface/requests.ts"
import { useGraph, useScene } from "../surface/scene.ts"
import { Surface } from "../surface/surface.tsx"
import { Wires } from "../surface/wires.tsx"
import { ControlPlaneRow } from "./control-plane-row.tsx"
import { NodeCard } from "./node-card.tsx"
import { channelId, clusterWires, laneCounts } from "./routes.ts"
import { ServiceRow } from "./service-row.tsx"
import { WorkloadRow } from "./workload-row.tsx"

/** The gap between two rows takes a share of any spare height. */
const spacer = "h-4 max-h-5 grow snug:h-2.5 tight:h-1.5 dense:h-1"

/** What runs where: the control plane, workloads, nodes with their Pods, and the Services in front of them. */
export function ClusterView() {
  const t = useText()
  const graph = useGraph()
  const hosts = [...useScene((scene) => scene.hosts).values()]
  const nodes = useScene((scene) => scene.nodes)
  const appearances = useAppearances(graph)
  const requests = useRequests(graph)
  if (hosts.length === 0) return null
  const withRole = (...roles: readonly Role[]): Appearance[] =>
    [...appearances.values()].filter(({ object }) => roles.includes(object.role))
  const pods = withRole("pod")
  const podsOn = (node: string): Appearance[] => pods.filter(({ object }) => object.pod?.node === node)
  const workers = hosts.filter(({ role }) => role === "worker")
  const machines = hosts.filter(({ role }) => role === "worker" || role === "control-plane")
  const unplaced = pods.filter(({ object: { pod } }) => pod && !machines.some(({ name }) => name === pod.node))
  const lanes = laneCounts(graph)

  return (
    <Surface
      contentKey={[hosts.length, withRole("workload", "service").length].join()}
      className="@container my-auto flex min-h-[min(100%,620px)] max-w-[1600px] flex-col"
      overlay={(geometry) => (
        <>
          <Wires wires={clusterWires(graph, geometry.boxes, appearances, requests)} />
          <PacketLayer geometry={geometry} />
        </>
      )}
    >
      <ControlPlaneRow hosts={hosts} podsOn={podsOn} />
      <div className={spacer} />
      <WorkloadRow workloads={withRole("workload")} revisions={withRole("revision")} unscheduled={unplaced} />
      <div className={spacer} />
      <div
        className="flex grow-[6] flex-col"
        style={{ "--lanes": lanes.perNode, "--tracks": lanes.channel } as CSSProperties}
        data-resizes
      >
        <ul
          aria-label={t("views>cluster>nodes")}
          data-main
          className="grid grow-[3] grid-cols-[repeat(auto-fit,minmax(min(100%,240px),1fr))] gap-4 snug:grid-cols-[repeat(auto-fit,minmax(200px,1fr))] snug:gap-2.5 tight:grid-cols-[repeat(auto-fit,minmax(var(--narrowest,160px),1fr))] @max-[480px]:[--narrowest:240px] tight:gap-1.5 packed:grid-cols-[repeat(auto-fit,minmax(112px,1fr))]"
        >
          {workers.map((host) => (
            <NodeCard
              key={host.name}
              host={host}
              node={nodes.get(host.name)}
              allocation={graph.allocation[host.name]}
              pods={podsOn(host.name)}
              isFirstOfZone={workers.find(({ zone }) => zone === host.zone) === host}
            />
          ))}
        </ul>
        <div
          data-box={channelId}
          className="max-h-[calc(32px+var(--tracks)*6px)] grow h-[calc(28px+var(--tracks)*6px)] snug:h-[calc(16px+var(--tracks)*5px)] tight:h-[calc(10px+var(--tracks)*4px)] dense:h-[calc(6px+var(--tracks)*2px)]"
        />
        <ServiceRow
          users={hosts.find(({ role }) => role === "users")}
          gateways={withRole("gateway")}
          routes={withRole("route")}
          services={withRole("service")}
          requests={requests}
        />
      </div>
    </Surface>
  )
}
