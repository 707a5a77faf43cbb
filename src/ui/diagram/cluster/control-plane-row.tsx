import { memo } from "react"
import type { HostView, ProcessView } from "../../../protocol/protocol.ts"
import { useSettings } from "../../state/settings.ts"
import { useText } from "../../text.ts"
import { statusMessage } from "../../widgets/shape.tsx"
import { machineSentences } from "../machine-words.ts"
import { agents } from "../process-status.ts"
import type { Appearance } from "../surface/appearance.ts"
import { Card, Detail } from "../surface/card.tsx"
import { PodCard } from "../surface/object-card.tsx"
import { sentences, useScene } from "../surface/scene.ts"
import { taintText } from "../taints.ts"
import {
  CloudCard,
  ComponentCard,
  ExternalCard,
  isCloudIdle,
  isHealthy,
  MachineFault,
  QuorumProblem,
} from "./machine-parts.tsx"
import { podListId } from "./routes.ts"

const hiddenWhenNarrow = "tight:@max-[820px]:hidden"

interface Props {
  readonly hosts: readonly HostView[]
  readonly podsOn: (node: string) => readonly Appearance[]
}

/** The control plane's machines, between kubectl and the image registry. */
export function ControlPlaneRow({ hosts, podsOn }: Props) {
  const planes = hosts.filter(({ role }) => role === "control-plane")
  const externals = hosts.filter(({ role }) => role === "laptop" || role === "load-balancer" || role === "registry")
  const etcdHosts = hosts.filter(({ role }) => role === "etcd")
  const isAlone = planes.length === 1
  return (
    <div className="grid gap-1.5 dense:gap-1" data-resizes>
      <div className="relative flex gap-2.5 tight:gap-1.5 @max-[560px]:flex-col">
        <div className={planes.length > 3 ? "flex min-w-0 flex-1 flex-wrap gap-[inherit] *:basis-64" : "contents"}>
          {planes.map((host) => (
            <Machine key={host.name} host={host} isAlone={isAlone} pods={podsOn(host.name)} />
          ))}
        </div>
        <div
          className={`flex shrink-0 flex-col justify-center gap-1 @max-[560px]:flex-row ${isAlone ? "top-0.5 right-1 tight:flex-row @max-[560px]:absolute" : ""}`}
        >
          {externals.map((host) => (
            <ExternalCard
              key={host.name}
              host={host}
              className={`grow py-0 ${host.role === "registry" && isHealthy(host) ? hiddenWhenNarrow : ""}`}
            />
          ))}
          <CloudCard
            host={hosts.find(({ role }) => role === "cloud")}
            className={`grow py-0 ${isCloudIdle(hosts) ? hiddenWhenNarrow : ""}`}
          />
        </div>
      </div>
      {etcdHosts.length > 0 && (
        <div className="flex flex-wrap gap-2.5 tight:gap-1.5">
          {etcdHosts.map((host) => (
            <EtcdMachine key={host.name} host={host} />
          ))}
        </div>
      )}
      <QuorumProblem />
    </div>
  )
}

function Machine({
  host,
  isAlone,
  pods,
}: {
  readonly host: HostView
  readonly isAlone: boolean
  readonly pods: readonly Appearance[]
}) {
  const t = useText()
  const isSelected = useSettings(({ selection }) => selection === host.name)
  const taints = useScene(({ nodes }) => nodes.get(host.name)?.taints.map(taintText).join(", "))
  const nodeProblem = useScene(({ nodes }) => {
    const node = nodes.get(host.name)
    if (node && node.status !== "ready") return t(statusMessage(node.status))
    return node?.unschedulable ? t("diagram>cordoned") : undefined
  })
  const nodeState = nodeProblem && t("views>cluster>nodeState", { state: nodeProblem })
  // The kubelet and the container runtime appear only when they fail. Their actions are in the machine's menu.
  const processes = host.processes.filter(
    ({ name, inContainer, condition }) =>
      !inContainer && (!agents.includes(name) || (host.condition === "up" && condition !== "running")),
  )
  const otherPods = pods.filter(({ object }) => !processes.some(({ name }) => object.name === `${name}-${host.name}`))
  return (
    <div
      data-box={host.name}
      className={`diagram-group flex min-w-0 flex-1 flex-wrap content-start items-center gap-x-2 gap-y-1 p-2 snug:p-1.5 tight:gap-y-0.5 tight:p-1 dense:p-0.5 ${isHealthy(host) ? "" : "border-dashed border-problem"} ${isSelected ? "outline-2 outline-accent" : ""}`}
    >
      <Card
        heading
        id={host.name}
        description={sentences(
          t("spoken>rail", { name: host.name, machine: machineSentences(t, host) }),
          nodeState,
          taints && t("spoken>taints", { taints }),
        )}
        className={`pr-7 pl-1 ${isAlone ? "" : "flex w-full flex-wrap items-center gap-x-2"}`}
      >
        <strong className="font-semibold">{isAlone ? t("diagram>controlPlane") : host.name}</strong>
        {nodeState && isHealthy(host) && (
          <span className="pl-1.5 text-tiny leading-none font-medium text-problem">{nodeState}</span>
        )}
        {!nodeState && taints !== undefined && isHealthy(host) && (
          <span className="pl-1.5 text-tiny leading-none text-muted @max-[860px]:hidden tight:@max-[1000px]:hidden">
            {t(taints ? "views>cluster>taintedNode" : "views>cluster>node")}
          </span>
        )}
        <Detail className="tight:hidden">{isHealthy(host) && host.zone}</Detail>
        <MachineFault host={host} />
      </Card>
      <div
        className={`min-w-0 flex-[1_1_360px] flex-wrap gap-2 snug:gap-1.5 tight:gap-1 ${isAlone ? "flex @max-[560px]:mt-0.5 @max-[560px]:basis-full" : "grid grid-cols-[auto_auto] @min-[560px]:@max-[820px]:flex"}`}
      >
        {processes.map((process) => (
          <Component key={process.name} host={host} process={process} isAlone={isAlone} />
        ))}
      </div>
      {otherPods.length > 0 && (
        <div data-box={podListId(host.name)} className="ml-4 flex w-full flex-wrap gap-x-3 gap-y-1">
          {otherPods.map((pod) => (
            <PodCard key={pod.object.key} {...pod} />
          ))}
        </div>
      )}
    </div>
  )
}

/** A machine of an external etcd cluster. It is not a Node. */
function EtcdMachine({ host }: { readonly host: HostView }) {
  const t = useText()
  const isSelected = useSettings(({ selection }) => selection === host.name)
  return (
    <div
      data-box={host.name}
      className={`diagram-group flex min-w-0 flex-1 basis-40 items-center gap-x-2 p-1.5 tight:p-1 dense:p-0.5 ${isHealthy(host) ? "" : "border-dashed border-problem"} ${isSelected ? "outline-2 outline-accent" : ""}`}
    >
      <Card
        heading
        id={host.name}
        description={t("spoken>rail", { name: host.name, machine: machineSentences(t, host) })}
        className="shrink-0 pr-7 pl-1"
      >
        <strong className="font-semibold">{host.name}</strong>
        <Detail className="tight:hidden">{isHealthy(host) && host.zone}</Detail>
        <MachineFault host={host} />
      </Card>
      {host.processes.map((process) => (
        <Component key={process.name} host={host} process={process} isAlone={false} />
      ))}
    </div>
  )
}

const Component = memo(function Component({
  host,
  process,
  isAlone,
}: {
  readonly host: HostView
  readonly process: ProcessView
  readonly isAlone: boolean
}) {
  const t = useText()
  const note = useScene(({ diagram: { etcd, graph } }) => {
    if (process.leaderless) return t("diagram>leaderless")
    if (process.leads === false) return t(process.lease ? "views>activity>standby" : "views>raft>follower")
    if (process.leads && !isAlone) return t("views>raft>leader")
    if (process.name === "etcd" && etcd) return t("views>activity>revision", { revision: etcd.revision })
    if (process.name !== "kube-scheduler") return t("process>running")
    return t("views>activity>pending", { count: graph?.unscheduled ?? 0 })
  })
  // A cluster that is still booting has no etcd leader either.
  const lacksEtcd = useScene(
    ({ diagram: { etcd }, nodes }) => etcd !== undefined && etcd.state !== "healthy" && nodes.size > 0,
  )
  const givesWay = useScene(
    ({ hosts }) =>
      process.name === "cloud-controller-manager" && process.condition === "running" && isCloudIdle(hosts.values()),
  )
  return (
    <ComponentCard
      host={host}
      process={process}
      note={note}
      stalled={lacksEtcd}
      optional={isAlone || !process.leads}
      className={`min-w-min! grow basis-0 tight:basis-auto packed:px-1 ${givesWay ? hiddenWhenNarrow : ""}`}
    />
  )
})
