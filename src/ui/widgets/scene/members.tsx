import type { ReactNode } from "react"
import { translateMessage as t } from "../../../messages/format.ts"
import { spanAt, type SceneMember } from "../../../worker/protocol/scene.ts"
import { centre, type Rect, type Size } from "../rect.ts"
import { StatusShape } from "../shape.tsx"
import { routesOf } from "../wires/router.ts"
import { arrowheadOf, pathOf } from "../wires/shape.ts"
import type { Connection } from "../wires/terrain.ts"
import { boxStyle, memberHeights as heights } from "./layout.ts"

interface Props {
  readonly members: readonly SceneMember[]
  readonly size: Size
  readonly at: number
}

const looks = { leader: "ready", follower: "ready", electing: "notReady", down: "failed" } as const

/** The members of etcd, with a line from the leader to each follower, under the count that decides whether there is one. */
export function Members({ members, size: { width, height }, at }: Props): ReactNode {
  const present = members.flatMap(({ name, spans }) => {
    const role = spanAt(spans, at)?.role
    return role ? { name, role } : []
  })
  const running = present.filter(({ role }) => role !== "down").length
  const quorum = Math.floor(present.length / 2) + 1
  const gap = width < 500 ? 4 : 14
  const pitch = Math.min(150, (width + gap) / present.length)
  const lines = Math.min(heights.lines.max, height - heights.quorum - heights.card)
  const top = Math.max(0, (height - heights.quorum - lines - heights.card) / 2)
  const y = top + heights.quorum + lines
  const boxOf = (i: number): Rect => ({
    x: (width + gap - pitch * present.length) / 2 + i * pitch,
    y,
    width: pitch - gap,
    height: heights.card,
  })
  const leader = present.findIndex(({ role }) => role === "leader")
  const connections = present.flatMap(({ name, role }, i): readonly Connection[] => {
    if (leader < 0 || role !== "follower") return []
    const [start, end] = [boxOf(leader), boxOf(i)]
    const [from, to, over] = [centre(start).x, centre(end).x, y - lines / 2]
    const points = [
      { x: from, y },
      { x: from, y: over },
      { x: to, y: over },
      { x: to, y },
    ]
    return [{ from: "leader", to: name, start, end, lane: { points } }]
  })
  const obstacles = [{ x: 0, y: top, width, height: heights.quorum }, ...present.map((_, i) => boxOf(i))]
  const wires = routesOf(connections, { width, height, obstacles, frames: [] })
  const verdict = leader >= 0 ? "hasLeader" : running >= quorum ? "electing" : "noQuorum"
  return (
    <>
      <svg className="absolute inset-0 size-full fill-none stroke-accent" strokeWidth={1.5}>
        <path d={wires.map(pathOf).join("")} />
        <path d={wires.map(arrowheadOf).join("")} className="fill-accent stroke-none" />
      </svg>
      <div
        className={`diagram-card absolute left-1/2 grid w-72 max-w-full -translate-x-1/2 gap-1 ${verdict === "noQuorum" ? "diagram-problem" : ""}`}
        style={{ top }}
        data-testid="scene-quorum"
      >
        <p className="flex justify-between gap-2">
          <strong className="font-semibold">{t(`scene>quorum>${verdict}`)}</strong>
          <span className="text-muted">{t("scene>quorum>count", { running, quorum })}</span>
        </p>
        <div className="flex gap-1">
          {present.map(({ name }, i) => (
            <span key={name} className="contents">
              <span
                className={`h-3.5 flex-1 rounded-xs forced-color-adjust-none ${i < running ? "bg-ready" : "bg-track"}`}
              />
              {i === quorum - 1 && <span className="-my-0.5 border-l-2 border-problem" />}
            </span>
          ))}
        </div>
        <p className="truncate text-tiny text-muted">{t("scene>quorum>rule", { count: present.length })}</p>
      </div>
      {present.map(({ name, role }, i) => (
        <div
          key={name}
          className={`scene-pod diagram-card ${role === "down" ? "scene-failed" : role === "leader" ? "border-accent! ring-1 ring-accent" : ""}`}
          style={boxStyle(boxOf(i))}
          data-testid="scene-member"
          data-role={role}
          data-narrow={pitch < 96 || undefined}
        >
          <strong className="truncate font-semibold">{name}</strong>
          <p className="flex items-center gap-1 text-tiny">
            <StatusShape status={looks[role]} size={12} />
            <span className="truncate">{t(`scene>role>${role}`)}</span>
          </p>
        </div>
      ))}
    </>
  )
}
