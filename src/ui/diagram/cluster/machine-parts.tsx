import {
  CalendarClock,
  Cloud,
  Globe,
  Cpu,
  Database,
  Laptop,
  Package,
  RefreshCw,
  Server,
  Split,
  Users,
  type LucideIcon,
} from "lucide-react"
import type { ReactNode } from "react"
import type { HostView, ProcessView } from "../../../protocol/protocol.ts"
import type { MessageKey } from "../../../messages/format.ts"
import { useText } from "../../text.ts"
import { MachineState } from "../machine-state.tsx"
import { machineSentences } from "../machine-words.ts"
import { agents, processCondition, processSign } from "../process-status.ts"
import { Card, Detail, Problem, Status } from "../surface/card.tsx"
import { sentences, useScene } from "../surface/scene.ts"

export const isHealthy = ({ condition, cut }: HostView): boolean => condition === "up" && !cut

/** Says that a machine is off, frozen or partitioned. The cluster may not know yet. */
export function MachineFault({ host }: { readonly host: HostView }) {
  if (isHealthy(host)) return null
  return (
    <span className="block w-fit rounded forced-color-adjust-none bg-problem px-1.5 text-small font-semibold text-canvas **:flex-wrap **:gap-y-0 **:text-canvas tight:text-tiny">
      <MachineState host={host} />
    </span>
  )
}

const externalIcons = {
  laptop: Laptop,
  registry: Package,
  "load-balancer": Split,
  users: Users,
  cloud: Cloud,
  internet: Globe,
}

/** A machine outside the cluster. */
export function ExternalCard({
  host,
  note,
  className = "",
}: {
  readonly host: HostView | undefined
  readonly note?: ReactNode
  readonly className?: string
}) {
  const t = useText()
  if (!host || host.role === "worker" || host.role === "control-plane" || host.role === "etcd") return null
  const Icon = externalIcons[host.role]
  return (
    <Card
      id={host.name}
      description={`${t("outside>spoken", { name: host.name, is: t(`outside>${host.role}`) })} ${machineSentences(t, host)}`}
      className={`diagram-card flex shrink-0 flex-col justify-center ${className}`}
    >
      <span className="flex items-center gap-1.5 font-medium whitespace-nowrap">
        <Icon size={14} aria-hidden="true" className="text-muted" />
        {t(`views>external>${host.role}`)}
      </span>
      <Detail>{note}</Detail>
      <MachineFault host={host} />
    </Card>
  )
}

/** The cloud provider, with the state of its API and its number of load balancers. */
export function CloudCard({
  host,
  className = "",
}: {
  readonly host: HostView | undefined
  readonly className?: string
}) {
  const t = useText()
  const count = host?.loadBalancers?.length ?? 0
  const isApiDown =
    host?.condition === "up" &&
    host.processes.some(({ name, condition }) => name === "cloud-api" && condition !== "running")
  const note = isApiDown ? t("views>activity>cloudApiDown") : count > 0 && t("views>activity>loadBalancers", { count })
  return <ExternalCard host={host} note={note} className={`${className} ${isApiDown ? "diagram-problem" : ""}`} />
}

/** Whether the cloud is healthy and unused, so that it and its controller can give way when space is short. */
export const isCloudIdle = (hosts: Iterable<HostView>): boolean =>
  [...hosts].every(
    (host) =>
      host.role !== "cloud" ||
      (isHealthy(host) &&
        host.loadBalancers?.length === 0 &&
        host.processes.every(({ condition }) => condition === "running")),
  )

const components: Readonly<Record<string, { readonly icon: LucideIcon; readonly name: MessageKey }>> = {
  etcd: { icon: Database, name: "views>component>etcd" },
  "kube-apiserver": { icon: Server, name: "views>component>kube-apiserver" },
  "kube-controller-manager": { icon: RefreshCw, name: "views>component>kube-controller-manager" },
  "kube-scheduler": { icon: CalendarClock, name: "views>component>kube-scheduler" },
  "cloud-controller-manager": { icon: Cloud, name: "views>component>cloud-controller-manager" },
  "cloud-api": { icon: Cloud, name: "views>component>cloud-api" },
  "health-checker": { icon: Cloud, name: "views>component>health-checker" },
}

/** The message with a control plane component's usual name. */
export const componentName = (process: string): MessageKey | undefined => components[process]?.name

interface ComponentProps {
  readonly host: HostView
  readonly process: ProcessView
  /** What it is doing, shown while it runs. */
  readonly note: string
  /** Whether the note may be dropped for space. */
  readonly optional?: boolean
  /** It runs but cannot do its work. */
  readonly stalled?: boolean
  /** The children in words. */
  readonly details?: string
  readonly className?: string
  readonly children?: ReactNode
}

/** A process of the control plane. */
export function ComponentCard({
  host,
  process,
  note,
  optional = false,
  stalled = false,
  details,
  className = "",
  children,
}: ComponentProps) {
  const t = useText()
  const { icon: Icon = Cpu, name } = components[process.name] ?? {}
  const condition = processCondition(host, process)
  const isRunning = condition === "running"
  // Before kubeadm has run on a machine, a static Pod without a manifest is no fault.
  const isRegistered = useScene(({ nodes }) => nodes.has(host.name))
  const isAbsent =
    host.role === "control-plane" && !isRegistered && condition === "stopped" && !agents.includes(process.name)
  const isDown = !isRunning && !isAbsent && condition !== "starting"
  const conditionText = t(isAbsent ? "views>activity>noManifest" : `process>${condition}`)
  const spoken = t("spoken>part", { name: process.name, host: host.name, condition: conditionText })
  return (
    <Card
      id={`${host.name}/${process.name}`}
      description={sentences(spoken, isRunning && note, details)}
      className={`diagram-card ${isDown ? "diagram-problem border-dashed" : isAbsent ? "border-dashed bg-transparent text-muted" : ""} ${className}`}
    >
      <div className="flex flex-wrap items-center justify-between gap-x-1.5">
        <span className="flex items-center gap-1.5 font-medium whitespace-nowrap">
          <Icon size={14} aria-hidden="true" className="shrink-0 text-muted tight:hidden" />
          {name ? t(name) : process.name}
        </span>
        <Status look={isRunning && stalled ? "notReady" : processSign(host, process)} className="w-full tight:w-auto">
          <span
            className={`truncate ${isDown || process.leaderless ? "font-medium text-problem" : optional && !isAbsent ? "tight:hidden" : ""} ${host.condition === "down" ? "tight:hidden" : ""}`}
          >
            {isRunning ? note : conditionText}
          </span>
        </Status>
      </div>
      {children}
    </Card>
  )
}

/** Says so when etcd cannot accept writes. */
export function QuorumProblem() {
  const t = useText()
  const text = useScene(({ diagram: { etcd }, nodes }) => {
    // A cluster that is still booting has no leader either.
    if (!etcd || etcd.state === "healthy" || nodes.size === 0) return ""
    return t(etcd.size === 1 && etcd.state !== "noSpace" ? "views>etcd>down" : `views>etcd>${etcd.state}`, { ...etcd })
  })
  return <Problem className="diagram-card diagram-problem">{text}</Problem>
}
