import { HeartPulse } from "lucide-react"
import { memo } from "react"
import type { NodeProps } from "reactflow"
import type { HostView, NodeView, ProcessView } from "../../../protocol/protocol.ts"
import { useWorld } from "../../engine/world.ts"
import { useText } from "../../text.ts"
import { ageText } from "../../time.ts"
import { PodButtons } from "./pod-buttons.tsx"
import { processStatus } from "../process-status.ts"
import { StatusShape, statusMessage } from "../../widgets/shape.tsx"
import { MachineState } from "../machine-state.tsx"
import { describeNode } from "../machine-words.ts"
import { ringPlace } from "./rings.ts"
import { Stop } from "./focus-target.tsx"
import { shortTaintText, taintText } from "../taints.ts"

/** A machine of the diagram: on top what the cluster believes about its node, below how the machine really is. */
export const MachineCard = memo(function MachineCard({ id }: NodeProps) {
  const t = useText()
  const host = useWorld(({ hosts }) => hosts.get(id))
  const node = useWorld(({ nodes }) => nodeOn(nodes, id))

  if (!host) return null
  const off = host.condition === "down" ? "border-dashed border-line-strong bg-surface" : ""
  return (
    <Stop id={id} name={id} spoken={describeNode(t, host, node)} className={off}>
      <span className="absolute" style={{ left: ringPlace.x - 9, top: ringPlace.y - 9 }}>
        <StatusShape status={node?.status ?? "starting"} />
      </span>
      <div className="absolute top-4 right-3 left-[62px] leading-[18px] @max-[140px]:top-6 @max-[140px]:right-1 @max-[140px]:left-[55px] @max-[140px]:leading-[15px]">
        <div className="mr-5 flex items-center gap-2 @max-[140px]:mr-0">
          <span className="shrink-0 font-semibold @max-[140px]:text-small">{id}</span>
          {node && <Taints node={node} />}
        </div>
        <div className="flex items-center gap-2 text-small whitespace-nowrap text-muted @max-[140px]:text-tiny">
          {/* On the smallest cards its sign says it. */}
          <span className="@max-[140px]:hidden">
            {node ? t(statusMessage(node.status)) : t("diagram>notRegistered")}
          </span>
          {node && <Heartbeat id={node.name} />}
        </div>
      </div>
      {/* A wide card has it at the top, which leaves more rows to its Pods. */}
      <div className="absolute inset-x-3 bottom-0 @max-[140px]:inset-x-1.5 flex h-[29px] items-center border-t border-line text-small text-muted @max-[230px]:h-[21px] @min-[300px]:top-0.5 @min-[300px]:right-8 @min-[300px]:bottom-auto @min-[300px]:left-[62px] @min-[300px]:h-4 @min-[300px]:justify-end @min-[300px]:border-0">
        <Really host={host} />
      </div>
      <PodButtons room={id} />
    </Stop>
  )
})

const nodeOn = (nodes: ReadonlyMap<string, NodeView>, host: string): NodeView | undefined => {
  const same = nodes.get(host)
  if (same?.host === host) return same
  for (const node of nodes.values()) if (node.host === host) return node
  return undefined
}

/** How old the last heartbeat is: shows again once a second of model time. */
function Heartbeat({ id }: { readonly id: string }) {
  const t = useText()
  const age = useWorld(({ nodes, now }) => {
    const heardAt = nodes.get(id)?.lastHeartbeatAt
    return heardAt === undefined ? undefined : ageText(now - heardAt)
  })
  return (
    <span className="flex min-w-0 items-center gap-1" data-testid={`heartbeat-${id}`}>
      <HeartPulse size={12} strokeWidth={2} aria-hidden="true" className="shrink-0 @max-[230px]:hidden" />
      <span className="truncate">{age === undefined ? t("age>never") : t("age>renewed", { age })}</span>
    </span>
  )
}

function Really({ host }: { readonly host: HostView }) {
  const t = useText()
  return (
    <div className="flex min-w-0 items-center gap-3 overflow-hidden @max-[230px]:gap-2">
      <MachineState host={host} />
      {host.condition === "up" &&
        shownOf(host.processes).map(({ name, condition }) => (
          <span
            key={name}
            className={`flex min-w-0 items-center gap-1 whitespace-nowrap ${host.cut ? "@max-[230px]:hidden" : ""}`}
          >
            <StatusShape status={processStatus[condition]} size={10} />
            {name} {condition === "running" ? "" : t(`process>${condition}`)}
          </span>
        ))}
    </div>
  )
}

/** What is not as it should be; the kubelet where all is, as there is little room. */
function shownOf(processes: readonly ProcessView[]): readonly ProcessView[] {
  const wrong = processes.filter(({ condition }) => condition !== "running")
  return wrong.length > 0 ? wrong : processes.filter(({ name }) => name === "kubelet")
}

function Taints({ node: { taints, unschedulable } }: { readonly node: NodeView }) {
  const t = useText()
  const [first, ...more] = taints
  if (!first && !unschedulable) return null
  return (
    <div
      className="flex min-w-0 items-center gap-1 overflow-hidden @max-[140px]:hidden"
      title={taints.map(taintText).join("\n")}
    >
      {unschedulable && <Chip>{t("diagram>cordoned")}</Chip>}
      {first && <Chip>{shortTaintText(first)}</Chip>}
      {more.length > 0 && <span className="shrink-0 text-tiny">{t("diagram>moreTaints", { count: more.length })}</span>}
    </div>
  )
}

function Chip({ children }: { readonly children: string }) {
  return (
    <span className="truncate rounded border border-line-strong px-1 font-mono text-tiny leading-[15px] text-text">
      {children}
    </span>
  )
}
