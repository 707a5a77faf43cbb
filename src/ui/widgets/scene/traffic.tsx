import { Users } from "lucide-react"
import type { ReactNode } from "react"
import { translateMessage as t } from "../../../messages/format.ts"
import { spanAt, tallyAt, type Dot, type Scene } from "../../../worker/protocol/scene.ts"
import { StatusShape } from "../shape.tsx"
import { pathOf } from "../wires/shape.ts"
import { boxStyle, type SceneLayout } from "./layout.ts"
import type { Leg } from "./requests.ts"
import type { PodWire, SceneWires } from "./wires.ts"

interface Props {
  readonly scene: Scene
  readonly layout: SceneLayout
  readonly dots: readonly Dot[]
  readonly wires: SceneWires
  readonly drawn: readonly Leg[]
  readonly at: number
  readonly loss: string | undefined
  readonly time: string
}

/** The users, their Service, and a line for each Pod that its rules lead to. */
export function Routes({ scene, layout, wires, dots, drawn, at, loss, time }: Props): ReactNode {
  const { users, entrance, captions, isTiled } = layout
  const { served, failed } = tallyAt(dots, at)
  const { entrance: { kind = "", name = "", hasRules = false } = {}, perDot = 1 } = scene.traffic ?? {}
  const routed = scene.pods.flatMap((pod, index) => (spanAt(pod.routed, at) ? index : []))
  // A dot that is still drawn on its way keeps the line of the rule that it met.
  const justRouted = [
    ...new Set(drawn.flatMap(({ shape, pod }) => (shape === "dot" && pod !== undefined ? pod : []))),
  ].filter((pod) => !routed.includes(pod))
  const connected = scene.pods.flatMap(({ connected: span }, index) => (span && spanAt([span], at) ? index : []))
  const wiresTo = (pods: readonly number[]): readonly PodWire[] => [
    ...new Set(pods.flatMap((pod) => wires.toPods.get(pod) ?? [])),
  ]
  const pathsTo = (pods: readonly number[]): string => wiresTo(pods).map(pathOf).join("")
  const hasEntrance = users !== entrance
  const toEntrance = wires.toEntrance ? pathOf(wires.toEntrance) : ""
  const hasNoEndpoint = hasRules && routed.length === 0
  const isPerDotCovered = loss !== undefined && captions.loss === captions.perDot
  return (
    <>
      <svg className="absolute inset-0 size-full fill-none">
        <path d={toEntrance + pathsTo(routed)} className="stroke-line-strong" />
        <path d={pathsTo(justRouted)} strokeDasharray="2 3" className="stroke-line-strong" />
        {connected.length > 0 && <path d={toEntrance + pathsTo(connected)} className="scene-connection" />}
        {isTiled &&
          wiresTo([...wires.toPods.keys()]).map(({ end }) => (
            <rect key={end.x} {...end} rx={5} className="stroke-line-strong" />
          ))}
      </svg>
      <div className="diagram-pill absolute grid place-content-center justify-items-center" style={boxStyle(users)}>
        <strong className="flex items-center gap-1 font-semibold">
          <Users size={13} />
          {t("scene>users")}
          <span className="text-tiny font-normal whitespace-nowrap text-muted tabular-nums">
            {t("scene>after", { time })}
          </span>
        </strong>
        <span className="text-tiny whitespace-nowrap text-muted tabular-nums" data-testid="scene-tally">
          {t("scene>served", { count: served })}
          {" · "}
          <span className={failed > 0 ? "font-semibold text-problem" : ""}>{t("scene>failed", { count: failed })}</span>
        </span>
      </div>
      {captions.perDot && !isPerDotCovered && (
        <p className="scene-caption text-muted" style={boxStyle(captions.perDot)}>
          {t("scene>perDot", { count: perDot })}
        </p>
      )}
      {captions.loss && loss !== undefined && (
        <p
          className="scene-caption font-semibold text-problem"
          style={boxStyle(captions.loss)}
          data-testid="scene-loss"
        >
          {loss}
        </p>
      )}
      <div
        hidden={!hasEntrance}
        className={`diagram-card absolute grid content-center py-0! ${hasNoEndpoint ? "diagram-problem" : ""}`}
        style={boxStyle(entrance)}
        data-testid="scene-entrance"
      >
        <span className="truncate">
          <span className="text-muted">{kind}</span> <strong className="font-semibold">{name}</strong>
        </span>
        {hasRules && (
          <span className="flex items-center gap-1 text-tiny whitespace-nowrap">
            <StatusShape status={hasNoEndpoint ? "failed" : "ready"} size={12} />
            {t("scene>endpoints", { count: routed.length })}
          </span>
        )}
      </div>
    </>
  )
}
