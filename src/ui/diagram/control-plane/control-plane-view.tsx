import { EtcdSummary } from "./etcd-summary.tsx"
import type { ControlPlaneView as Facts } from "../../../protocol/diagram.ts"
import type { HostView, ProcessView } from "../../../protocol/protocol.ts"
import { useText } from "../../text.ts"
import {
  CloudCard,
  ComponentCard,
  ExternalCard,
  isHealthy,
  MachineFault,
  QuorumProblem,
} from "../cluster/machine-parts.tsx"
import { machineSentences } from "../machine-words.ts"
import { PacketLayer } from "../packets/packet-layer.tsx"
import { Card } from "../surface/card.tsx"
import { useScene } from "../surface/scene.ts"
import { Surface } from "../surface/surface.tsx"
import { Wires } from "../surface/wires.tsx"
import { EtcdMember } from "./etcd-member.tsx"
import { RequestTable } from "./request-table.tsx"
import { controlPlaneWires } from "./routes.ts"
import { KeyTable, SchedulingTable } from "./tables.tsx"

/** The control plane's components, Raft and leader election, etcd's keys and the scheduler's last decision. */
export function ControlPlaneView() {
  const hosts = [...useScene((scene) => scene.hosts).values()]
  const { controlPlane: facts, etcd } = useScene(({ diagram }) => diagram)
  if (!facts || !etcd) return null
  const planes = hosts.filter(({ role }) => role === "control-plane")
  const etcdHosts = hosts.filter(({ role }) => role === "etcd")
  const columns = Math.max(planes.length, etcdHosts.length)
  const [laptop, balancer] = [
    hosts.find(({ role }) => role === "laptop"),
    hosts.find(({ role }) => role === "load-balancer"),
  ]
  const requests = <RequestTable requests={facts.requests} />
  // The scheduler and etcd keep their places until there is a refusal to explain.
  const isRefusalShown = facts.requests.some(({ refused }) => refused)
  return (
    <Surface
      contentKey={`${planes.length} ${etcdHosts.length} ${etcd.state}`}
      className={`@container grid max-w-[1400px] grid-cols-1 gap-3 tight:gap-1.5 ${columns > 3 ? "min-w-[1100px]" : columns > 1 ? "min-w-[680px]" : ""}`}
      overlay={(geometry) => (
        <>
          <Wires wires={controlPlaneWires(hosts, facts.members, geometry.boxes)} />
          <PacketLayer geometry={geometry} />
        </>
      )}
    >
      <QuorumProblem />
      <div className={`grid grid-cols-1 gap-3 ${columns > 1 ? "" : "@min-[800px]:grid-cols-[340px_minmax(0,1fr)]"}`}>
        <div className="flex flex-col pb-1">
          <div className="mb-6 flex justify-center gap-10 tight:mb-4">
            <ExternalCard host={laptop} />
            <ExternalCard host={balancer} />
            <CloudCard host={hosts.find(({ role }) => role === "cloud")} />
          </div>
          <div className="flex gap-7">
            {planes.map((host) => (
              <Machine key={host.name} host={host} facts={facts} quorum={etcd.quorum} />
            ))}
          </div>
          {etcdHosts.length > 0 && (
            <div className="mt-7 flex gap-7">
              {etcdHosts.map((host) => (
                <Machine key={host.name} host={host} facts={facts} quorum={etcd.quorum} />
              ))}
            </div>
          )}
          {etcd.state === "healthy" && <EtcdSummary etcd={etcd} members={facts.members} />}
        </div>
        <div
          className={`grid grid-cols-1 content-start items-start gap-3 ${columns > 1 ? "@min-[900px]:grid-cols-[minmax(0,3fr)_minmax(0,2fr)]" : ""}`}
        >
          {isRefusalShown && requests}
          <SchedulingTable decision={facts.scheduling} />
          <KeyTable keys={facts.keys} revision={etcd.revision} />
          {!isRefusalShown && requests}
        </div>
      </div>
    </Surface>
  )
}

function Machine({ host, facts, quorum }: { readonly host: HostView; readonly facts: Facts; readonly quorum: number }) {
  const t = useText()
  const named = (...names: readonly string[]): readonly ProcessView[] =>
    host.processes.filter(({ name }) => names.includes(name))
  const validLease = ({ name }: ProcessView) =>
    facts.leases.find((each) => each.name === name && !each.expired && each.holder !== "")
  const elects = ({ lease }: ProcessView): boolean => lease !== undefined
  const leaseText = (process: ProcessView): string => {
    const lease = validLease(process)
    if (!lease) return t("views>lease>none")
    return t(lease.holder === host.name ? "views>lease>holder" : "views>activity>standby")
  }
  return (
    <div
      data-box={host.name}
      className={`diagram-group flex min-w-0 flex-1 flex-col gap-2 p-2.5 tight:gap-1 tight:p-1.5 ${isHealthy(host) ? "" : "border-dashed border-problem"}`}
    >
      <div className="grid grid-cols-[minmax(0,1fr)_34%] gap-x-5 gap-y-1.5 tight:gap-y-1">
        <Card
          heading
          id={host.name}
          description={t("spoken>rail", { name: host.name, machine: machineSentences(t, host) })}
          className="col-span-2 flex flex-wrap items-center gap-x-2 pr-6"
        >
          <strong className="font-semibold">{host.name}</strong>
          <MachineFault host={host} />
        </Card>
        <div className="grid grid-cols-1 gap-1.5 tight:gap-1">
          {named("kube-controller-manager", "kube-scheduler", "cloud-controller-manager").map((process) => (
            <ComponentCard
              key={process.name}
              host={host}
              process={process}
              note={elects(process) ? leaseText(process) : t("process>running")}
              stalled={elects(process) && !validLease(process)}
            />
          ))}
        </div>
        {named("kube-apiserver").map((process) => (
          <ComponentCard
            key={process.name}
            host={host}
            process={process}
            note={t("process>running")}
            className="grid items-center"
          />
        ))}
      </div>
      {named("etcd").map((process) => (
        <EtcdMember key={process.name} host={host} process={process} members={facts.members} quorum={quorum} />
      ))}
    </div>
  )
}
