import type { ReactNode } from "react"
import { versionIndexOf, type PlotLine } from "../../../worker/protocol/figure.ts"
import { labelBox, labelWidth, placeLabel, type Box, type PlacedLabel } from "./labels.ts"
import { MarkGlyph } from "./mark-glyph.tsx"
import type { TimeScale } from "./scale.ts"
import { StateBar } from "./state-bar.tsx"
import { amountText, verticalScale, type ValueRange } from "./amounts.ts"
import type { RowProps } from "./row-plan.ts"
import { stackText, stateText } from "./row-text.ts"
import type { ChartLanes, ChartPlot, ChartSpan } from "./rows.ts"
import { readyCount, stackSteps } from "./stack.ts"

type Vertical = (value: number) => number

/** A layer of a stack needs this height for its text. */
const layerTextHeightMin = 13

/** Each value holds until the next point. Nothing is smoothed. */
function stepPath(points: PlotLine["points"], { x }: TimeScale, y: Vertical, until = Infinity): string {
  const steps = points.map(([at, value], i) =>
    value === null
      ? ""
      : `${typeof points[i - 1]?.[1] === "number" ? "L" : "M"}${x(at)} ${y(value)}H${x(points[i + 1]?.[0] ?? until)}`,
  )
  return steps.join("")
}

/** An alert can fire above or below its threshold. The value at which it fired tells which. */
function alertTest({ alert, points }: PlotLine): (value: number) => boolean {
  const { threshold, firedAt = 0 } = alert ?? {}
  const [, firing] = points.find(([at]) => at >= firedAt) ?? points.at(-1) ?? []
  if (threshold === undefined || typeof firing !== "number") return () => false
  return (value) => Math.sign(value - threshold) === Math.sign(firing - threshold)
}

interface AxisProps {
  readonly range: ValueRange
  readonly unit: string
  readonly y: Vertical
  readonly left: number
  readonly right: number
}

/** The two ends of a vertical scale, to the left of its drawing. */
export function ValueAxis({ range: { low, high }, unit, y, left, right }: AxisProps): ReactNode {
  const withUnit = amountText(high, unit)
  const bare = high >= 10_000 ? new Intl.NumberFormat("en", { notation: "compact" }).format(high) : high
  return (
    <g className="run-note" textAnchor="end">
      <path d={`M${left} ${y(0)}H${right}`} className="stroke-line" />
      <text x={left - 6} y={y(high) + 6}>
        {labelWidth(withUnit) <= left ? withUnit : bare}
      </text>
      <text x={left - 6} y={y(low) + 2}>
        {low}
      </text>
    </g>
  )
}

export function Plot({ row, first, place, scale }: RowProps<ChartPlot>): ReactNode {
  const y = verticalScale(place.range, 3, place.body - 1)
  const { lines = [], threshold, unit = "", until = Infinity } = row ?? {}
  const [main = { label: "", points: [] }] = lines
  const isAlerting = alertTest(main)
  return (
    <>
      <ValueAxis range={place.range} unit={unit} y={y} left={scale.left} right={scale.right} />
      {main.points.map(
        ([at, value], i) =>
          value !== null && (
            <path
              key={i}
              d={`M${scale.x(at)} ${y(0)}V${y(value)}H${scale.x(main.points[i + 1]?.[0] ?? until)}V${y(0)}z`}
              shapeRendering="crispEdges"
              className={isAlerting(value) ? "fill-failed/35" : "run-area"}
            >
              <title>{amountText(value, unit)}</title>
            </path>
          ),
      )}
      <path d={stepPath(first?.lines[0]?.points ?? [], scale, y)} data-line="first" />
      {lines.map(({ points }, i) => (
        <path key={i} d={stepPath(points, scale, y, until)} data-line={i} />
      ))}
      {threshold && <path d={stepPath(threshold.points, scale, y)} data-line="threshold" />}
    </>
  )
}

type StackProps = Omit<RowProps<ChartLanes>, "first">

interface StackBar {
  readonly box: Box
  readonly span: ChartSpan
  readonly title: string
  readonly label: PlacedLabel | undefined
}

const stackScale = ({ place }: StackProps): Vertical => verticalScale(place.range, 3, place.body - 1)

function stackBars(props: StackProps): readonly StackBar[] {
  const { row, scale } = props
  const y = stackScale(props)
  return (row ? stackSteps(row) : []).flatMap(({ from, until, layers }) =>
    layers.map(({ span, count }, i) => {
      const below = layers.slice(0, i).reduce((sum, layer) => sum + layer.count, 0)
      const [x, end, top] = [scale.x(from), scale.x(until), y(below + count)]
      const height = y(below) - top
      const label = height >= layerTextHeightMin ? placeLabel([`${count} ${stateText(span)}`], x, end, []) : undefined
      return { box: { x, y: top, width: end - x, height }, span, title: stackText(layers), label }
    }),
  )
}

export const stackTextBoxes = (props: StackProps): readonly Box[] =>
  stackBars(props).flatMap(({ box, label }) =>
    label ? labelBox(label, box.y + (box.height - layerTextHeightMin) / 2, layerTextHeightMin) : [],
  )

/** The number of ready Pods in the first run. */
export function FirstReadyCount(props: RowProps<ChartLanes>): ReactNode {
  const steps = props.first ? stackSteps(props.first) : []
  const counts = steps.map((step) => [step.from, readyCount(step)] as const)
  const end = steps.at(-1)?.until ?? 0
  return <path d={stepPath([...counts, [end, null]], props.scale, stackScale(props))} data-line="first" />
}

/** The number of Pods in each state. */
export function StackedCount(props: StackProps): ReactNode {
  const { row, place, scale } = props
  // Of marks that would cover each other, one is drawn.
  const marks = new Map(
    row?.lanes
      .flatMap((lane) => lane.marks ?? [])
      .map((mark) => [`${mark.type} ${Math.round(scale.x(mark.at) / 8)}`, mark]),
  )
  return (
    <>
      <ValueAxis range={place.range} unit="" y={stackScale(props)} left={scale.left} right={scale.right} />
      {stackBars(props).map(({ box, span, title, label }, i) => (
        <g key={i} shapeRendering="crispEdges">
          <title>{title}</title>
          <StateBar {...box} look={span.look} version={versionIndexOf(span)} />
          {label && (
            <text x={label.x} y={box.y + box.height / 2 + 4}>
              {label.text}
            </text>
          )}
        </g>
      ))}
      {[...marks].map(([key, { at, type }]) => (
        <g key={key} data-mark={type} transform={`translate(${scale.x(at)} ${place.body - 8}) scale(.8)`}>
          <MarkGlyph type={type} />
        </g>
      ))}
    </>
  )
}
