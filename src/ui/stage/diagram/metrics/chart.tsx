import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from "react"
import type uPlot from "uplot"
import type { Graph, TimeAxis } from "../../../../worker/protocol/metrics.ts"
import { rewindTo } from "../../../tools/actions/scrub.ts"
import { createPlot } from "../../../widgets/plot.ts"
import { pointerXIn } from "../../../widgets/zoom.ts"
import { anchorOn, GraphReader } from "./graph-reader.tsx"
import { colourOf, dashOf, plotOptions, type Mark } from "./plot-options.ts"
import { releaseLetter } from "./release-letter.ts"
import { Readout } from "./readout.tsx"
import { useCanRewind, useRewoundTo } from "./rewind.ts"
import { t } from "./text.ts"

interface Props {
  readonly name: string
  readonly graph: Graph
  readonly axis: TimeAxis
  /** By default, the releases. */
  readonly marks?: readonly Mark[]
}

const noMarks: readonly Mark[] = []

/** A graph over time. Pointing and the arrow keys show its values, and a click or Enter moves the cluster to that time. */
export function Chart({ name, graph, axis, marks }: Props): ReactNode {
  const box = useRef<HTMLDivElement>(null)
  const plot = useRef<uPlot>(undefined)
  const [hovered, setHovered] = useState<number>()
  const rewoundTo = useRewoundTo()
  const canRewind = useCanRewind()
  const drawn = useEffectEvent(() => ({ axis, rewoundTo, marks: marks ?? releaseMarks(axis) }))
  const goTo = (index: number): void => {
    const at = axis.times[index]
    if (canRewind && at !== undefined) rewindTo(at)
  }
  const onClick = useEffectEvent(goTo)
  const create = useEffectEvent((element: HTMLElement): uPlot => {
    const options = plotOptions(graph, drawn, (chart) => setHovered(hoveredIndex(chart)))
    const chart = createPlot(element, options, dataOf(graph, axis))
    chart.over.addEventListener("click", ({ clientX }) => onClick(chart.posToIdx(pointerXIn(chart.over, clientX))))
    return chart
  })
  // uPlot fixes the number and style of its lines when it is created.
  const styles = `${graph.unit} ${graph.series.map((_, i) => [colourOf(graph, i), ...dashOf(graph, i)].join(" ")).join()}`
  useEffect(() => {
    const chart = box.current ? create(box.current) : undefined
    plot.current = chart
    return () => {
      plot.current = undefined
      chart?.destroy()
    }
  }, [styles])
  useEffect(() => plot.current?.setData(dataOf(graph, axis)), [graph, axis, marks, rewoundTo])
  const hoveredAt = hovered === undefined ? undefined : axis.times[hovered]
  const isAhead = hoveredAt !== undefined && hoveredAt > (rewoundTo ?? hoveredAt)
  return (
    <div className="relative min-h-0 flex-1" data-testid="metrics-chart">
      <div
        ref={box}
        aria-hidden="true"
        className={`absolute inset-0 isolate overflow-hidden [&_.u-cursor-x]:-z-1 ${canRewind ? "[&_.u-over]:cursor-pointer" : ""}`}
      />
      <GraphReader
        name={name}
        graph={graph}
        axis={axis}
        marks={marks ?? noMarks}
        plot={plot}
        rewoundTo={rewoundTo}
        onIndex={canRewind ? goTo : undefined}
      />
      {hovered !== undefined && (
        <Readout
          graph={graph}
          axis={axis}
          index={hovered}
          hint={canRewind ? t(isAhead ? "forwardHint" : "rewindHint") : undefined}
          anchor={() => anchorOn(plot.current, hoveredAt)}
        />
      )}
    </div>
  )
}

const releaseMarks = ({ releases }: TimeAxis): readonly Mark[] =>
  releases.map(({ at }, i) => ({ at, label: releaseLetter(i), colour: "muted" }))

const dataOf = ({ series }: Graph, { times }: TimeAxis): uPlot.AlignedData => [
  [...times],
  ...series.map(({ values }) => [...values]),
]

/** The charts share one cursor, but only the one under the mouse shows values. */
const hoveredIndex = ({ cursor: { idx, left = -1 }, over }: uPlot): number | undefined =>
  idx == null || left < 0 || !over.matches(":hover") ? undefined : idx
