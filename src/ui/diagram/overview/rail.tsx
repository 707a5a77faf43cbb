import { CalendarClock, Cloud, Cpu, Database, RefreshCw, Server, type LucideIcon } from "lucide-react"
import { memo } from "react"
import type { NodeProps } from "reactflow"
import type { ProcessView } from "../../../protocol/protocol.ts"
import { useWorld } from "../../engine/world.ts"
import { useText } from "../../text.ts"
import { StatusShape, type Status } from "../../widgets/shape.tsx"
import { componentName } from "../cluster/machine-parts.tsx"
import { Leading } from "../leading.tsx"
import { MachineState } from "../machine-state.tsx"
import { machineSentences } from "../machine-words.ts"
import { hasRail } from "./layout.ts"
import { usePicture } from "./picture.ts"
import { PodButtons } from "./pod-buttons.tsx"
import { agents, processCondition, processSign } from "../process-status.ts"
import { Stop } from "./focus-target.tsx"

/** A machine of the control plane, drawn as the rail that its parts stand on. */
export const Rail = memo(function Rail({ id }: NodeProps) {
  const t = useText()
  const host = useWorld(({ hosts }) => hosts.get(id))
  const alone = useWorld(({ hosts }) => [...hosts.values()].filter(hasRail).length === 1)
  const headHeight = usePicture().layout.grids.get(id)?.cell.height
  if (!host) return null
  return (
    <Stop
      id={id}
      name={id}
      spoken={t("spoken>rail", { name: id, machine: machineSentences(t, host) })}
      className={`!bg-surface ${host.condition === "down" ? "border-dashed !border-line-strong" : ""}`}
    >
      <div className="flex items-center gap-3 px-3" style={{ height: headHeight }}>
        <span className="font-semibold">{alone ? t("diagram>controlPlane") : id}</span>
        <span className="text-small text-muted">
          {(host.condition !== "up" || host.cut) && <MachineState host={host} />}
        </span>
        <span className="truncate text-small text-muted @max-[500px]:hidden">{host.zone}</span>
      </div>
      <PodButtons room={id} />
    </Stop>
  )
})

const icons: Readonly<Record<string, LucideIcon>> = {
  etcd: Database,
  "kube-apiserver": Server,
  "kube-controller-manager": RefreshCw,
  "kube-scheduler": CalendarClock,
  "cloud-controller-manager": Cloud,
}

/** A part of the control plane: a process on one of its machines. */
export const Part = memo(function Part({ id }: NodeProps) {
  const t = useText()
  const [hostName = "", name = ""] = id.split("/")
  const host = useWorld(({ hosts }) => hosts.get(hostName))
  const process = host?.processes.find((each) => each.name === name)
  if (!host || !process) return null
  const how = processCondition(host, process)
  const condition = t(`process>${how}`)
  const agent = agents.includes(name)
  return (
    <Stop
      id={id}
      name={name}
      spoken={`${t("spoken>part", { name, host: hostName, condition })} ${process.leads ? t("spoken>leads") : process.leaderless ? t("spoken>leaderless") : ""}`.trim()}
      className={how === "running" ? "" : "border-dashed !border-line-strong"}
      quiet={agent}
    >
      {agent ? (
        <Agent name={name} status={processSign(host, process)} />
      ) : (
        <Named process={process} how={how} status={processSign(host, process)} />
      )}
    </Stop>
  )
})

/** Kubelet and container runtime, small: they stand beside the parts that they start. */
function Agent({ name, status }: { readonly name: string; readonly status: Status }) {
  return (
    <div className="flex h-full items-center gap-1 px-1.5 text-small">
      <StatusShape status={status} size={10} />
      <span className="truncate">{name}</span>
    </div>
  )
}

function Named({
  process,
  how,
  status,
}: {
  readonly process: ProcessView
  readonly how: ProcessView["condition"]
  readonly status: Status
}) {
  const t = useText()
  const name = componentName(process.name)
  const Icon = icons[process.name] ?? Cpu
  return (
    <div className="flex h-full items-center gap-1.5 pr-6 pl-2">
      <Icon size={18} strokeWidth={1.6} aria-hidden="true" className="shrink-0 text-muted @max-[180px]:hidden" />
      <div className="min-w-0 leading-[17px]">
        <div className="truncate font-medium">{name ? t(name) : process.name}</div>
        <div className="flex items-center gap-1.5 text-small text-muted">
          <StatusShape status={status} size={10} />
          <span className={`truncate ${process.leads ? "@max-[180px]:hidden" : ""}`}>{t(`process>${how}`)}</span>
          <Leading process={process} size={12} />
        </div>
      </div>
    </div>
  )
}
