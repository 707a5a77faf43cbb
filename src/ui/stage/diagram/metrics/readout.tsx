import type { ReactNode } from "react"
import type { Graph, Release, TimeAxis } from "../../../../worker/protocol/metrics.ts"
import { colourOf } from "./plot-options.ts"
import { useCanRewind, useRewoundTo } from "./rewind.ts"
import { t, timeText } from "./text.ts"
import { valueText } from "./units.ts"

/** The index of the time under the mouse, and the position of that time on the axis, in the window. */
export interface Pointer {
  readonly index: number
  readonly x: number
  readonly y: number
}

interface Props {
  readonly graph: Graph
  readonly axis: TimeAxis
  readonly pointer: Pointer
}

const rowsMax = 6
const offset = 22
const heightMax = 170

/** The highest values under the mouse, and the last release before them. */
export function Readout({ graph, axis, pointer: { index, x, y } }: Props): ReactNode {
  const canRewind = useCanRewind()
  const rewoundTo = useRewoundTo()
  const at = axis.times[index]
  if (at === undefined) return null
  const rows = graph.series
    .flatMap(({ name, values }, series) => (values[index] == null ? [] : [{ name, series, value: values[index] }]))
    .toSorted((a, b) => b.value - a.value)
  const release = axis.releases.findLast((each) => each.at <= at)
  const side = x < innerWidth * 0.6 ? { left: x + offset } : { right: innerWidth - x + offset }
  return (
    <div
      aria-hidden="true"
      className="floating pointer-events-none fixed z-50 max-w-md px-2 py-1.5 text-small"
      style={{ ...side, top: Math.min(y + offset, innerHeight - heightMax) }}
    >
      <p className="flex justify-between gap-4">
        <strong className="font-semibold">{timeText(at)}</strong>
        {canRewind && <span className="text-muted">{t(at > (rewoundTo ?? at) ? "forwardHint" : "rewindHint")}</span>}
      </p>
      {rows.slice(0, rowsMax).map(({ name, series, value }) => (
        <p key={series} translate="no" className="flex items-center gap-1.5">
          <Swatch graph={graph} series={series} />
          <span className="min-w-0 flex-1 truncate">{name}</span>
          <span className="pl-2 tabular-nums">{valueText(value, graph.unit)}</span>
        </p>
      ))}
      {rows.length > rowsMax && <p className="text-muted">{t("more", { count: rows.length - rowsMax })}</p>}
      {release && (
        <p translate="no" className="mt-1 flex items-center gap-1.5 text-muted">
          <ReleaseNumber number={axis.releases.indexOf(release) + 1} />
          {releaseText(release)}
        </p>
      )}
    </div>
  )
}

/** Names the workload, unless its image has the same name. */
export const releaseText = ({ workload, images }: Release): string => {
  if (workload === "") return t("commit")
  return images.startsWith(`${workload}:`) ? images : `${workload}, ${images || t("noNewImage")}`
}

export const ReleaseNumber = ({ number }: { readonly number: number }): ReactNode => (
  <span className="grid size-4 shrink-0 place-items-center rounded-full bg-muted text-canvas">{number}</span>
)

export const Swatch = ({ graph, series }: { readonly graph: Graph; readonly series: number }): ReactNode => (
  <span
    className="inline-block h-1 w-3 shrink-0 rounded align-middle"
    style={{ background: `var(--${colourOf(graph, series)})` }}
  />
)
