import type { ReactNode } from "react"
import { translateMessage as t } from "../../../messages/format.ts"
import { spanAt, type Resource, type Scene, type ScenePlan, type ScenePod } from "../../../worker/protocol/scene.ts"
import type { Rect, Size } from "../rect.ts"
import { StatusShape } from "../shape.tsx"
import { boxStyle, inset, nodesByZone, slotsOf, staysOf } from "./layout.ts"
import { podStyle, type PodProps } from "./pod-card.tsx"
import { noteText, requestText } from "./scene-text.ts"

interface Props {
  readonly scene: Scene
  readonly plan: ScenePlan
  readonly resource: Resource
  readonly size: Size
  readonly colourOf: (pod: number) => string
  readonly at: number
}

const footer = 36
const columnWidthMax = 200

/** Each node is as tall as its capacity, and each Pod as its request. The Pods that fit nowhere wait beside them. */
export function Bins({ scene, plan, resource, size: { width, height }, colourOf, at }: Props): ReactNode {
  const nodes = nodesByZone(scene)
  const stays = staysOf(scene, plan)
  const requestOf = (pod: number): number =>
    (spanAt(scene.pods[pod]?.spans, at)?.requests ?? scene.pods[pod]?.requests)?.[resource] ?? 0
  const high = Math.max(
    ...nodes.map(({ capacity }) => capacity[resource] ?? 0),
    ...stays.map(({ pod }) => scene.pods[pod]?.requests?.[resource] ?? 0),
  )
  const floor = height - footer
  const pixels = (amount: number): number => (amount / (high || 1)) * (floor - inset - 2)
  const gap = width < 500 ? 4 : 12
  const trayColumns = 1.5
  const pitch = Math.min(columnWidthMax, (width + gap) / (nodes.length + trayColumns))
  const left = (width + gap - pitch * (nodes.length + trayColumns)) / 2
  const tray = { x: left + nodes.length * pitch, y: 0, width: trayColumns * pitch - gap, height }
  const waitingSlots = slotsOf(stays.filter(({ node }) => node === undefined))
  const blocks = new Map<number, Rect>()
  for (const [slot, own] of waitingSlots.entries()) {
    const stay = spanAt(own, at)
    const slotWidth = (tray.width - 2 * inset) / waitingSlots.length
    if (stay)
      blocks.set(stay.pod, {
        x: tray.x + inset + slot * slotWidth,
        y: floor - pixels(requestOf(stay.pod)),
        width: slotWidth - 2,
        height: pixels(requestOf(stay.pod)),
      })
  }
  const frames = nodes.map((node, i) => {
    const capacity = node.capacity[resource] ?? 0
    const top = floor - pixels(capacity) - inset
    const box = { x: left + i * pitch, y: top, width: pitch - gap, height: height - top }
    const inner = { x: box.x + inset, width: box.width - 2 * inset }
    let used = node.reserved[resource] ?? 0
    const system = { ...inner, y: floor - pixels(used), height: pixels(used) }
    const present = stays.filter((stay) => stay.node === node.name && spanAt([stay], at))
    for (const { pod } of present.toSorted((a, b) => a.from - b.from)) {
      if (requestOf(pod) === 0 || spanAt(scene.pods[pod]?.spans, at)?.look === "gone") continue
      used += requestOf(pod)
      blocks.set(pod, { ...inner, y: floor - pixels(used), height: pixels(requestOf(pod)) })
    }
    return { node, box, system, free: Math.max(0, capacity - used) }
  })
  const waiting = waitingSlots.flatMap((own) => spanAt(own, at) ?? [])
  const reason = waiting.flatMap(({ pod }) => spanAt(scene.pods[pod]?.spans, at)?.reason ?? []).at(0)
  return (
    <>
      {frames.map(({ node, box, system, free }) => (
        <div key={node.name} data-testid="scene-node">
          <div
            className={`scene-node diagram-group ${spanAt(node.failures, at) ? "scene-failed" : ""}`}
            style={boxStyle(box)}
          >
            <strong className="truncate font-semibold">{node.name}</strong>
            <span className="truncate text-tiny">{t("runChart>free", { amount: requestText(free, resource) })}</span>
          </div>
          <div className="absolute overflow-hidden bg-line px-1 text-tiny text-muted" style={boxStyle(system)}>
            {system.height >= 14 && t("runChart>system")}
          </div>
        </div>
      ))}
      <div className="scene-node rounded-[10px] border border-dashed border-line" style={boxStyle(tray)}>
        <Preempted pods={scene.pods} at={at} />
        <strong className={waiting.length > 0 ? "font-semibold" : "font-normal text-muted"}>
          {t("runChart>pending", { count: waiting.length })}
        </strong>
        <span className="min-h-3.5 truncate text-tiny text-problem">{reason}</span>
      </div>
      {scene.pods.map((pod, index) => {
        const [box, span] = [blocks.get(index), spanAt(pod.spans, at)]
        const hasPriorities = scene.pods.some(({ priority }) => priority)
        return (
          box &&
          span && <Block key={index} {...{ pod, span, box, at, resource, hasPriorities }} colour={colourOf(index)} />
        )
      })}
    </>
  )
}

/** A preempted Pod is soon deleted, so its name stays at the top of the tray. */
function Preempted({ pods, at }: { readonly pods: readonly ScenePod[]; readonly at: number }): ReactNode {
  const preempted = pods.filter(({ notes = [] }) =>
    notes.some((note) => "mark" in note && note.mark === "preemption" && note.from <= at),
  )
  if (preempted.length === 0) return null
  return (
    <div className="mb-auto min-h-0 overflow-hidden" data-testid="scene-preempted">
      <strong className="font-semibold text-problem">{t("scene>preempted", { count: preempted.length })}</strong>
      {preempted.map(({ name, workload, priority = 0 }, i) => (
        <p key={i} className="flex items-center gap-1 text-tiny whitespace-nowrap">
          <StatusShape status="terminating" size={12} />
          <strong className="truncate font-semibold">{name ?? workload}</strong>
          {t("scene>priority", { value: priority })}
        </p>
      ))}
    </div>
  )
}

function Block(props: PodProps & { readonly resource: Resource; readonly hasPriorities: boolean }): ReactNode {
  const { pod, span, box, at, resource, hasPriorities } = props
  const lines = [
    requestText((span.requests ?? pod.requests)?.[resource] ?? 0, resource),
    ...(hasPriorities ? [t("scene>priority", { value: pod.priority ?? 0 })] : []),
    noteText(pod.notes, at) ?? span.state,
  ]
  const lineCount = Math.floor((box.height - 2) / 14)
  return (
    <div
      className="scene-block diagram-identity diagram-tint"
      style={podStyle({ ...props, box: { ...box, height: Math.max(3, box.height - 1) } })}
      data-testid="scene-pod"
      data-state={span.state}
      data-faint={span.look !== "ready" || undefined}
    >
      {lineCount > 0 && box.width >= 56 && (
        <p className="flex items-center gap-1">
          <StatusShape status={span.look === "gone" ? "terminating" : span.look} size={12} />
          <strong className="truncate font-semibold">{pod.name ?? pod.workload}</strong>
          {lineCount === 1 && box.width >= 110 && lines[0]}
        </p>
      )}
      {box.width >= 44 &&
        lines.slice(0, Math.max(0, lineCount - 1)).map((line) => (
          <p key={line} className="truncate">
            {line}
          </p>
        ))}
    </div>
  )
}
