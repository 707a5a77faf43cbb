import { useEffect, useEffectEvent, useRef, useState, type ReactNode } from "react"
import { createPortal } from "react-dom"
import type uPlot from "uplot"
import type { Graph, TimeAxis } from "../../../../worker/protocol/metrics.ts"
import { rewindTo } from "../../../tools/actions/scrub.ts"
import { createPlot } from "../../../widgets/plot.ts"
import { colourOf, plotOptions, type Mark } from "./plot-options.ts"
import { Readout, type Pointer } from "./readout.tsx"
import { useCanRewind, useRewoundTo } from "./rewind.ts"
import { t, timeText } from "./text.ts"
import { valueText } from "./units.ts"

interface Props {
  readonly name: string
  readonly graph: Graph
  readonly axis: TimeAxis
  /** By default, the releases. */
  readonly marks?: readonly Mark[]
}

/** A graph over time. Pointing shows its values, and a click moves the cluster to that time. */
export function Chart({ name, graph, axis, marks }: Props): ReactNode {
  const box = useRef<HTMLDivElement>(null)
  const plot = useRef<uPlot>(undefined)
  const [pointer, setPointer] = useState<Pointer>()
  const rewoundTo = useRewoundTo()
  const canRewind = useCanRewind()
  const drawn = useEffectEvent(() => ({ axis, rewoundTo, marks: marks ?? releaseMarks(axis) }))
  const goTo = useEffectEvent((index: number): void => {
    const at = axis.times[index]
    if (canRewind && at !== undefined) rewindTo(at)
  })
  const create = useEffectEvent((element: HTMLElement): uPlot => {
    const options = plotOptions(graph, drawn, (chart) => setPointer(pointerOn(chart)))
    const chart = createPlot(element, options, dataOf(graph, axis))
    chart.over.addEventListener("click", ({ offsetX }) => goTo(chart.posToIdx(offsetX)))
    return chart
  })
  // uPlot fixes the number and style of its lines when it is created.
  const styles = `${graph.unit} ${graph.series.map((_, i) => colourOf(graph, i)).join()}`
  useEffect(() => {
    const chart = box.current ? create(box.current) : undefined
    plot.current = chart
    return () => chart?.destroy()
  }, [styles])
  useEffect(() => plot.current?.setData(dataOf(graph, axis)), [graph, axis, marks, rewoundTo])
  return (
    <div className="relative min-h-0 flex-1" data-testid="metrics-chart">
      <p className="sr-only">{summaryOf(name, graph, axis)}</p>
      <div
        ref={box}
        aria-hidden="true"
        className={`absolute inset-0 overflow-hidden ${canRewind ? "[&_.u-over]:cursor-pointer" : ""}`}
      />
      {pointer && createPortal(<Readout graph={graph} axis={axis} pointer={pointer} />, document.body)}
    </div>
  )
}

const releaseMarks = ({ releases }: TimeAxis): readonly Mark[] =>
  releases.map(({ at }, i) => ({ at, label: String(i + 1), colour: "muted" }))

const dataOf = ({ series }: Graph, { times }: TimeAxis): uPlot.AlignedData => [
  [...times],
  ...series.map(({ values }) => [...values]),
]

/** The charts share one cursor, but only the one under the mouse shows values. */
function pointerOn({ cursor: { idx, left = -1 }, over }: uPlot): Pointer | undefined {
  if (idx == null || left < 0 || !over.matches(":hover")) return undefined
  const origin = over.getBoundingClientRect()
  return { index: idx, x: origin.x + left, y: origin.bottom }
}

function summaryOf(name: string, { series, unit }: Graph, { from, until }: TimeAxis): string {
  const samples = series.flatMap(({ values, isLimit }) => (isLimit ? [] : values)).filter((value) => value !== null)
  if (samples.length === 0) return t("noFiniteValues")
  const [min, max] = [Math.min(...samples), Math.max(...samples)].map((value) => valueText(value, unit))
  return t(min === max ? "constantSummary" : "summary", {
    name,
    from: timeText(from),
    until: timeText(until),
    min,
    max,
  })
}
