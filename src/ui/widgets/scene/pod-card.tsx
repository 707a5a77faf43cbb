import type { CSSProperties, ReactNode } from "react"
import { translateMessage as t } from "../../../messages/format.ts"
import {
  levelAt,
  limitAt,
  spanAt,
  type Level,
  type PodSpan,
  type ScenePlan,
  type ScenePod,
} from "../../../worker/protocol/scene.ts"
import type { Rect } from "../rect.ts"
import { labelWidth } from "../run-chart/labels.ts"
import { StatusShape } from "../shape.tsx"
import { boxStyle } from "./layout.ts"
import { levelText, noteText, wholeSeconds } from "./scene-text.ts"

export interface PodProps {
  readonly pod: ScenePod
  readonly span: PodSpan
  readonly box: Rect
  readonly colour: string
  readonly at: number
}

interface Props extends PodProps {
  readonly level: ScenePlan["level"]
  /** How the requests to it fail, if they do. */
  readonly loss: string | undefined
  readonly served: number | undefined
  readonly hasOpenRequests: boolean
  /** Whether its machine has stopped, so that its status is only the last one that was reported. */
  readonly isCutOff: boolean
}

/** A state that lasts at least this long shows for how long it has. */
const lastingSeconds = 10
/** Below this width, the shape of the status moves up beside the name. */
const narrowWidth = 92

export const podStyle = ({ box, colour }: Pick<PodProps, "box" | "colour">): CSSProperties =>
  ({ ...boxStyle(box), "--identity": colour }) as CSSProperties

const shapeOf = ({ look }: PodSpan, size: number): ReactNode => (
  <StatusShape status={look === "gone" ? "terminating" : look} size={size} />
)

/** A tile has no line of its own, so it shows itself whether it gets no requests, and whether it loses them. */
export const PodTile = (props: PodProps & { readonly isUnrouted: boolean; readonly isLosing: boolean }): ReactNode => (
  <div
    className="scene-tile"
    style={podStyle(props)}
    data-testid="scene-pod"
    data-state={props.span.state}
    data-unrouted={props.isUnrouted || undefined}
    data-losing={props.isLosing || undefined}
  >
    {shapeOf(props.span, props.box.width * 0.7)}
  </div>
)

/** A Pod as Kubernetes reports it. Under the card are the cause of its state, and how its requests fail. */
export function PodCard(props: Props): ReactNode {
  const { pod, span, box, at, level, loss, isCutOff } = props
  const { state, look, version } = span
  const isNarrow = box.width < narrowWidth
  const isTimed = span.from > 0 && span.until - span.from >= lastingSeconds && (look !== "ready" || state === "Running")
  const showsAge = isTimed && look !== "completed" && look !== "gone" && labelWidth(state) + 70 < box.width
  const hasProblem = loss !== undefined || look === "failed"
  return (
    <>
      <div
        className={`scene-pod diagram-card diagram-identity ${hasProblem ? "diagram-problem" : ""}`}
        style={podStyle(props)}
        data-testid="scene-pod"
        data-state={state}
        data-faint={look === "gone" || look === "terminating" || look === "completed" || isCutOff || undefined}
        data-narrow={isNarrow || undefined}
      >
        <p className="flex items-center gap-1">
          {isNarrow && shapeOf(span, 12)}
          {(!isNarrow || version === undefined) && (
            <span className="truncate">
              {box.width >= 116 && <span className="text-muted">{t("scene>pod")} </span>}
              <strong className="font-semibold">{pod.name ?? pod.workload}</strong>
            </span>
          )}
          {version !== undefined && <span className="scene-version">{version.replace(/^\d+$/, "v$&")}</span>}
        </p>
        <p className="flex items-center gap-1 text-tiny">
          {!isNarrow && shapeOf(span, 12)}
          <span className="truncate" style={labelWidth(state) > box.width - 4 ? { fontSize: 9 } : undefined}>
            {state}
          </span>
          {showsAge && <span className="ml-auto text-muted tabular-nums">{wholeSeconds(at - span.from)}</span>}
        </p>
        {level && pod.level && (
          <Tank level={pod.level} high={level.high} at={at} isSmall={box.height < 90 || box.width < 170} />
        )}
      </div>
      <p
        className="scene-notes"
        data-narrow={isNarrow || undefined}
        style={{ left: box.x, top: box.y + box.height + 2, width: box.width }}
      >
        {loss !== undefined && <strong className="font-semibold text-problem">{loss}</strong>}
        {causesOf(props).map((text) => (
          <span key={text} className={text === t("scene>open") ? "scene-ring-key" : undefined}>
            {text}
          </span>
        ))}
      </p>
    </>
  )
}

/** There is room for two lines. */
function causesOf({ pod, span, at, loss, served, isCutOff, hasOpenRequests }: Props): readonly string[] {
  const { connected, level } = pod
  const isThrottled = spanAt(level?.throttled, at) !== undefined
  const texts = [
    span.reason,
    noteText(pod.notes, at),
    isThrottled && t("scene>throttled"),
    isCutOff && span.look === "ready" && t("scene>stale"),
    connected && spanAt([connected], at) && t("scene>connection"),
    restartsText(pod, at),
    served !== undefined && span.look !== "gone" && t("scene>served", { count: served }),
    hasOpenRequests && loss === undefined && t("scene>open"),
  ]
  return texts
    .filter((text) => typeof text === "string" && text !== span.state)
    .map(String)
    .slice(0, loss === undefined ? 2 : 1)
}

function restartsText({ restartsAt = [], notes = [] }: ScenePod, at: number): string | undefined {
  const past = restartsAt.filter((time) => time <= at)
  if (past.length === 0) return undefined
  const restarts = t("scene>restarts", { count: past.length })
  const wasKilled = notes.some(
    (note) => "mark" in note && note.mark === "outOfMemory" && note.from <= at && note.from > (past.at(-2) ?? -1),
  )
  return wasKilled ? t("scene>killed", { restarts }) : restarts
}

interface TankProps {
  readonly level: Level
  readonly high: number
  readonly at: number
  readonly isSmall: boolean
}

/** Use against the limit, on a scale that is the same in every run. */
function Tank({ level, high, at, isSmall }: TankProps): ReactNode {
  const { resource } = level
  const limit = limitAt(level, at)
  const used = levelAt(level, at)
  const percent = (amount: number): string => `${Math.min(100, (100 * amount) / high)}%`
  const isFull = used >= limit * 0.9
  return (
    <div
      className="mt-1 grid min-h-0 flex-1 grid-cols-[minmax(8px,2fr)_minmax(min-content,3fr)] gap-1.5 pt-1.5 text-tiny"
      data-testid="scene-level"
    >
      <div className="relative">
        <div className="absolute inset-x-0 bottom-0 bg-track" style={{ height: percent(limit) }} />
        <div
          className={`scene-fill absolute inset-0 origin-bottom ${isFull ? "bg-not-ready" : "bg-identity"}`}
          style={{ scale: `1 ${percent(used)}` }}
        />
        <div className="absolute inset-x-0 bottom-0 border-t-2 border-problem" style={{ height: percent(limit) }} />
      </div>
      <div className="flex flex-col justify-end tabular-nums">
        {!isSmall && <span className="truncate text-muted">{t(`scene>level>${resource}`)}</span>}
        <strong className="text-body font-semibold">{levelText(used, resource)}</strong>
        <span className="text-problem">{t(`scene>limit>${resource}`, { amount: levelText(limit, resource) })}</span>
      </div>
    </div>
  )
}
