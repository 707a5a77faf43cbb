import { Plus } from "lucide-react"
import { memo, use } from "react"
import type { Allocation, ObjectGraph } from "../../../protocol/diagram.ts"
import type { HostView, NodeView } from "../../../protocol/protocol.ts"
import { act } from "../../engine/connection.ts"
import { useSettings } from "../../state/settings.ts"
import { useText } from "../../text.ts"
import { statusMessage } from "../../widgets/shape.tsx"
import { describeNode } from "../machine-words.ts"
import { agents, processCondition, processSign } from "../process-status.ts"
import type { Appearance } from "../surface/appearance.ts"
import { Card, Status, Term } from "../surface/card.tsx"
import { PodCard } from "../surface/object-card.tsx"
import { OtherBranchContext } from "../surface/scene.ts"
import { shortTaintText } from "../taints.ts"
import { HeartbeatAge, HeartbeatRing } from "./heartbeat.tsx"
import { isHealthy, MachineFault } from "./machine-parts.tsx"
import { podListId } from "./routes.ts"

interface Props {
  readonly host: HostView
  readonly node: NodeView | undefined
  readonly allocation: ObjectGraph["allocation"][string] | undefined
  readonly pods: readonly Appearance[]
  readonly isFirstOfZone: boolean
}

/** A worker: what its Node object says, the real state of its machine, and its Pods. */
export function NodeCard({ host, node, allocation, pods, isFirstOfZone }: Props) {
  const t = useText()
  const isSelected = useSettings(({ selection }) => selection === host.name)
  const isBroken = !isHealthy(host) || (node !== undefined && node.status !== "ready")
  return (
    <li
      data-box={host.name}
      className={`diagram-group group/node @container/node flex min-w-0 flex-col gap-2.5 p-3 pl-[calc(19px+var(--lanes)*4px)] snug:gap-1.5 snug:py-2 snug:pr-2 tight:gap-1 tight:py-1 tight:pr-1 dense:gap-0.5 dense:pl-[calc(14px+var(--lanes)*3px)] ${isBroken ? "border-dashed border-problem" : ""} ${isSelected ? "outline-2 outline-accent" : ""}`}
    >
      <Heading host={host} node={node} isFirstOfZone={isFirstOfZone} />
      <Flags host={host} node={node} disks={allocation?.disks ?? []} />
      {allocation && (
        <div className="flex gap-3 not-tight:@max-[220px]/node:flex-col not-tight:@max-[220px]/node:gap-0 tight:gap-2 @max-[120px]/node:hidden">
          <Meter resource="cpu" {...allocation.cpu} />
          <Meter resource="memory" {...allocation.memory} />
        </div>
      )}
      <div
        data-box={podListId(host.name)}
        className="flex grow flex-col gap-1.5 snug:gap-1 tight:gap-[3px] dense:gap-0.5 packed:flex-row packed:flex-wrap packed:content-start packed:gap-x-3 packed:gap-y-1 packed:pt-0.5"
      >
        {pods.map((pod) => (
          <PodCard key={pod.object.key} {...pod} />
        ))}
        {pods.length === 0 && (
          <p className="m-auto text-small text-muted tight:text-tiny">{t("views>cluster>noPods")}</p>
        )}
      </div>
      <Agents host={host} />
    </li>
  )
}

const Heading = memo(function Heading({ host, node, isFirstOfZone }: Pick<Props, "host" | "node" | "isFirstOfZone">) {
  const t = useText()
  const canAdd = !use(OtherBranchContext) && isFirstOfZone && host.zone !== ""
  return (
    <Card
      heading
      id={host.name}
      description={describeNode(t, host, node)}
      className="flex items-center gap-2.5 pr-6 tight:gap-1.5"
    >
      <HeartbeatRing name={host.name} node={node} />
      <div className="flex min-w-0 flex-1 flex-wrap items-center gap-x-2">
        <strong className="text-[14px] font-semibold whitespace-nowrap tight:text-small">{host.name}</strong>
        <span className="ml-auto flex items-center text-tiny text-muted tight:order-last packed:@max-[255px]/node:hidden">
          {canAdd && (
            <button
              type="button"
              tabIndex={-1}
              data-no-export
              aria-label={t("topology>addNode", { zone: host.zone })}
              title={t("topology>addNode", { zone: host.zone })}
              data-testid={`zone-add-${host.zone}`}
              className="pointer-events-auto relative rounded bg-surface px-0.5 -ml-[18px] opacity-0 group-hover/node:opacity-100 hover:bg-hover"
              onClick={() => act({ type: "topology/add-node", zone: host.zone })}
            >
              <Plus size={14} aria-hidden="true" />
            </button>
          )}
          {host.zone}
        </span>
        <Status
          look={node?.status ?? "starting"}
          className="w-full whitespace-nowrap not-tight:-mr-6 not-tight:grow tight:w-0 tight:min-w-[6em] tight:grow"
        >
          <span className={`font-medium ${node && node.status !== "ready" ? "text-problem" : "text-text"}`}>
            {t(node ? statusMessage(node.status) : "diagram>notRegistered")}
          </span>
          {node && <HeartbeatAge node={node} />}
        </Status>
      </div>
    </Card>
  )
})

const disksShownMax = 2

function Flags({ host, node, disks }: Pick<Props, "host" | "node"> & { readonly disks: readonly string[] }) {
  const t = useText()
  const flags = [
    ...(node?.olderKubelet ? [t("views>cluster>kubeletVersion", { version: node.olderKubelet })] : []),
    ...(node?.unschedulable ? [t("diagram>cordoned")] : []),
    ...(node?.taints ?? []).map((taint) => t("views>cluster>taint", { taint: shortTaintText(taint) })),
    ...new Set(disks.slice(0, disksShownMax).map((claim) => t("views>cluster>disk", { claim }))),
    ...(disks.length > disksShownMax ? [t("views>cluster>moreDisks", { beyond: disks.length - disksShownMax })] : []),
  ]
  return (
    <div className="flex flex-wrap items-center gap-1 empty:hidden tight:gap-y-0.5">
      <MachineFault host={host} />
      {flags.map((flag) => (
        <span key={flag} className="rounded border border-line bg-raised px-1 text-tiny wrap-anywhere">
          <Term>{flag}</Term>
        </span>
      ))}
    </div>
  )
}

const rounded = (amount: number, digits = amount < 0.01 ? 3 : 2): number => Number(amount.toFixed(digits))

/** Requests against allocatable: what the scheduler counts, not what containers use. */
const Meter = memo(function Meter({
  resource,
  requested,
  allocatable,
}: Allocation & { readonly resource: "cpu" | "memory" }) {
  const t = useText()
  const amounts = { requested: rounded(requested), allocatable: rounded(allocatable) }
  return (
    <div
      className="flex min-w-0 flex-auto flex-wrap items-center justify-between gap-x-1 gap-y-0.5 text-tiny whitespace-nowrap text-muted @max-[220px]/node:flex-nowrap tight:flex-nowrap"
      title={t(`views>meter>${resource}>hint`, {
        requested: rounded(requested, 3),
        allocatable: rounded(allocatable, 3),
      })}
    >
      <span>
        {t(`views>meter>${resource}>name`)}{" "}
        <span
          className={
            resource === "cpu" ? "@max-[255px]/node:hidden" : "tight:@max-[340px]/node:hidden @max-[275px]/node:hidden"
          }
        >
          {t("views>cluster>requests")}
        </span>
      </span>
      <span
        className={`@max-[220px]/node:order-last @max-[150px]/node:hidden tight:order-last ${resource === "memory" ? "tight:@max-[220px]/node:hidden" : ""}`}
      >
        {t(`views>meter>${resource}>amount`, amounts)}
      </span>
      <span className="h-1.5 w-full rounded-full bg-track @max-[220px]/node:w-0 @max-[220px]/node:grow tight:w-0 tight:grow">
        <span
          className="block h-full rounded-full bg-muted"
          style={{ width: `${Math.min(100, (100 * requested) / (allocatable || 1))}%` }}
        />
      </span>
    </div>
  )
})

const Agents = memo(function Agents({ host }: Pick<Props, "host">) {
  const t = useText()
  const shown = host.processes.filter(
    ({ name, condition }) => agents.includes(name) || name === "kube-proxy" || condition !== "running",
  )
  const isNews = host.condition === "up" && shown.some(({ condition }) => condition !== "running")
  return (
    <div className={`flex flex-wrap gap-x-2.5 ${isNews ? "" : "dense:hidden tight:@max-[230px]/node:hidden"}`}>
      {shown.map((process) => {
        const condition = processCondition(host, process)
        return (
          <Status key={process.name} look={processSign(host, process)} className="text-tiny!">
            {process.name}{" "}
            {condition !== "running" && (
              <strong className="font-medium text-problem">{t(`process>${condition}`)}</strong>
            )}
          </Status>
        )
      })}
    </div>
  )
})
