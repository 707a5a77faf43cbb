import type { ReactNode } from "react"
import { groupBy } from "../../../core/base/group.ts"
import { translateMessage as t } from "../../../messages/format.ts"
import { spanAt, type SceneNode } from "../../../worker/protocol/scene.ts"
import { labelWidth } from "../run-chart/labels.ts"
import { StatusShape } from "../shape.tsx"
import { boxStyle, inset, zoneHeading, type Column } from "./layout.ts"
import { noteText } from "./scene-text.ts"

/** The machines, in their zones, and the place of the Pods that have none. Names are at the bottom, where no line passes. */
export function NodeFrames({ columns, at }: { readonly columns: readonly Column[]; readonly at: number }): ReactNode {
  const zones = [...groupBy(columns, ({ node }) => node?.zone ?? "")].filter(([zone]) => zone !== "")
  return (
    <>
      {zones.map(([zone, own]) => {
        const [{ box } = { box: undefined }] = own
        if (!box) return null
        const right = Math.max(...own.map((column) => column.box.x + column.box.width))
        const frame = {
          x: box.x - 1,
          y: box.y - inset,
          width: right - box.x + 2,
          height: box.height + zoneHeading + inset,
        }
        return (
          <div
            key={zone}
            className="absolute content-end truncate rounded-[11px] border border-dashed border-line-strong px-2 text-tiny leading-4 font-semibold text-muted"
            style={boxStyle(frame)}
            data-testid="scene-zone"
          >
            {zone}
          </div>
        )
      })}
      {columns.map(({ node, box }) =>
        node ? (
          <NodeFrame key={node.name} node={node} box={box} at={at} />
        ) : (
          <div
            key=""
            className="scene-node rounded-[10px] border border-dashed border-line text-muted"
            style={boxStyle(box)}
          >
            {t("scene>unscheduled")}
          </div>
        ),
      )}
    </>
  )
}

/** The first line has what is true of the machine, and the second what Kubernetes believes. */
function NodeFrame({
  node,
  box,
  at,
}: Pick<Column, "box"> & { readonly node: SceneNode; readonly at: number }): ReactNode {
  const span = spanAt(node.spans, at)
  if (!span) return null
  const failure = spanAt(node.failures, at)?.failure
  const failureText = failure && t(`history>failure>${failure}`)
  const fits = (text: string): boolean => labelWidth(text) + 14 <= box.width
  const state = span.state.replace(/^Ready, /, "")
  const note = noteText(node.notes, at)
  const statuses = [note && `${state} · ${note}`, note, state].filter((text) => text !== undefined)
  const status = statuses.find(fits) ?? state.replace("SchedulingDisabled", t("scene>cordoned"))
  const isFailureBeside = fits(`${node.name} ${failureText}`)
  const failureLabel = <strong className="truncate font-semibold text-problem">{failureText}</strong>
  return (
    <div
      className={`scene-node diagram-group ${failure ? "scene-failed" : ""}`}
      style={boxStyle(box)}
      data-testid="scene-node"
      data-failure={failure}
    >
      <p className="flex gap-1.5 whitespace-nowrap">
        <strong className="truncate font-semibold">{node.name}</strong>
        {isFailureBeside && failureLabel}
      </p>
      <p className="flex items-center gap-1 text-tiny whitespace-nowrap">
        {failure && !isFailureBeside ? (
          failureLabel
        ) : (
          <>
            <StatusShape status={span.look} size={12} />
            <span className="truncate">{status}</span>
          </>
        )}
      </p>
    </div>
  )
}
