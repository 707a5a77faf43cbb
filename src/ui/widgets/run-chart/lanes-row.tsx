import { useId, type ReactNode } from "react"
import { translateMessage as t } from "../../../messages/format.ts"
import { versionIndexOf } from "../../../worker/protocol/figure.ts"
import type { Interval, MarkType } from "../../../worker/protocol/history.ts"
import { fitLabel, labelBox, labelWidth, markPositions, placeLabel, type Box, type PlacedLabel } from "./labels.ts"
import { MarkGlyph } from "./mark-glyph.tsx"
import { Bars } from "./requests-row.tsx"
import type { ChartDelay, ChartLane, ChartLanes, ChartSpan } from "./rows.ts"
import { extentOf, type TimeScale } from "./scale.ts"
import { Hatching, StateBar, versionPaint } from "./state-bar.tsx"
import { timeText } from "./amounts.ts"
import { delayKey, type PlacedRow, type RowProps } from "./row-plan.ts"
import { stateText } from "./row-text.ts"

const textHeightMin = 12
/** A shorter bar has room only for its state. */
const faultLabelPixelsMin = 220
/** The height of the requests under a bar. */
export const laneRequestsHeight = 6

type LaneProps = Omit<RowProps<ChartLanes>, "first"> & {
  /** Gets the key of the row, and the index of the mark in its lane. */
  readonly onMark?: ((key: string, index: number) => void) | undefined
}

const isProbe = (type: MarkType): boolean => type === "readiness" || type === "startup" || type === "liveness"

const laneHeight = ({ body, lanes }: PlacedRow): number => body / lanes - (body / lanes > 12 ? 2 : 1)

const lengthText = ({ from, until }: Interval, { axis }: TimeScale): string =>
  timeText(until - from, axis.until - axis.from)

/** The text inside a span, if it has room. */
export function spanLabel(
  span: ChartSpan,
  { marks = [] }: ChartLane,
  { row, place, scale }: LaneProps,
): PlacedLabel | undefined {
  if (place.lanes === 0 || laneHeight(place) < textHeightMin) return undefined
  const length = lengthText(span, scale)
  const interval =
    span.from > scale.axis.from && span.until < scale.axis.until ? length : t("experiment>atLeast", { value: length })
  const text = row?.of === "interval" ? interval : row?.of === "throttling" ? length : stateText(span)
  return placeLabel(span.labels ?? [text], scale.x(span.from), scale.x(span.until), markPositions(marks, scale.x))
}

function faultLabel(atFault: Interval | undefined, scale: TimeScale): PlacedLabel | undefined {
  const { x = 0, width = 0 } = atFault ? extentOf(atFault, scale) : {}
  const text = t("history>atFault")
  return width >= faultLabelPixelsMin ? { x: x + width - 8 - labelWidth(text), text } : undefined
}

export function laneTextBoxes(props: LaneProps): readonly Box[] {
  const { row, place, scale } = props
  return (row?.lanes ?? []).flatMap((lane, i) =>
    [...lane.spans.map((span) => spanLabel(span, lane, props)), faultLabel(lane.atFault, scale)].flatMap((label) =>
      label ? labelBox(label, (i * place.body) / place.lanes, laneHeight(place)) : [],
    ),
  )
}

export const delaysTopOf = ({ row, place }: LaneProps): number =>
  place.body + (row?.lanes[0]?.requests ? laneRequestsHeight : 0)

/** The ends of a container's CPU periods. */
export function Periods({ row, place, scale }: LaneProps): ReactNode {
  const bottom = place.body + place.delays.length * place.delay + 1 + place.ghost
  return (
    row?.periods && <path d={row.periods.map((at) => `M${scale.x(at)} 0V${bottom}`).join("")} className="run-period" />
  )
}

/** A bar for each Pod, node or value. */
export function Lanes({ first, ...props }: LaneProps & RowProps<ChartLanes>): ReactNode {
  const { row, place, scale } = props
  const delaysTop = delaysTopOf(props)
  const ghostTop = delaysTop + place.delays.length * place.delay + 1
  const ghostPitch = place.ghost / place.lanes
  return (
    <>
      {place.lanes === 1 && place.heading > 0 && (
        <path d={`M${scale.left} ${laneHeight(place) / 2}H${scale.right}`} className="stroke-line" />
      )}
      {row?.lanes.map((lane, i) => (
        <g key={i} transform={`translate(0 ${(i * place.body) / place.lanes})`}>
          <Lane lane={lane} {...props} />
        </g>
      ))}
      {place.delays.map((key, i) => {
        const delay = row?.delays?.find((each) => delayKey(each) === key)
        return delay && <DelayBracket key={key} delay={delay} scale={scale} y={delaysTop + i * place.delay} />
      })}
      <g className="run-ghost">
        {place.ghost > 0 &&
          first?.lanes.map((lane, i) =>
            lane.spans.map((span) => (
              <StateBar
                key={`${i} ${span.from}`}
                {...extentOf(span, scale)}
                y={ghostTop + i * ghostPitch}
                height={ghostPitch > 4 ? ghostPitch - 1 : ghostPitch}
                look={span.look}
                version={versionIndexOf(span)}
              />
            )),
          )}
      </g>
    </>
  )
}

function Lane({ lane, ...props }: LaneProps & { readonly lane: ChartLane }): ReactNode {
  const { row, place, scale, onMark } = props
  const { spans, marks = [], outages = [], failedAt = [], requests, atFault } = lane
  const hatching = useId()
  const height = laneHeight(place)
  const positions = markPositions(marks, scale.x)
  const size = Math.max(0.7, Math.min(1, height / 16))
  // Failed probes make room for the restart that they cause. A mark that can be pointed at keeps its size.
  const isCrowded = row?.lanes.some((each) =>
    each.marks?.some(({ type, text }) => !text && (type === "startup" || type === "liveness")),
  )
  const probes = marks.filter(({ type }) => isProbe(type)).map(({ at }) => scale.x(at))
  const probeSize = height >= 24 && probes.every((x, i) => x - (probes[i - 1] ?? -Infinity) > 14) ? size : 0.55
  const levelOf = (type: MarkType): number => (!isCrowded ? 0.5 : isProbe(type) ? 0.75 : 0.3)
  return (
    <>
      {requests && (
        <g transform="scale(1 -1)">
          <Bars bars={requests} scale={scale} bottom={-height - 1} />
        </g>
      )}
      {spans.map((span, i) => (
        <StateBar
          key={i}
          {...extentOf(span, scale)}
          height={height}
          rx={2}
          look={span.look}
          version={versionIndexOf(span)}
          {...(row?.of.startsWith("pod") && { state: span.state })}
        >
          <title>
            {span.title ?? `${row?.of === "interval" ? "" : `${stateText(span)} · `}${lengthText(span, scale)}`}
          </title>
        </StateBar>
      ))}
      <g pointerEvents="none">
        {lane.name !== undefined && height >= 8 && (
          <text x={scale.left - 5} y={height / 2 + 4} textAnchor="end" className="run-note">
            {labelWidth(lane.name) < scale.left ? lane.name : lane.name.replace(/.*-/, "…-")}
          </text>
        )}
        {outages.length > 0 && <Hatching id={hatching} />}
        {outages.map((outage) => (
          <rect
            key={outage.from}
            {...extentOf(outage, scale)}
            height={height}
            fill={`url(#${hatching})`}
            className="run-outage"
          />
        ))}
        {place.lanes > 1 && (
          <path d={failedAt.map((at) => `M${scale.x(at) - 1} ${height}h2v-4h-2z`).join("")} data-outcome="failed" />
        )}
        {atFault && <FaultUnderline atFault={atFault} scale={scale} bottom={height} />}
        {spans.map((span, i) => {
          const label = spanLabel(span, lane, props)
          return (
            label && (
              <text
                key={i}
                x={label.x}
                y={height / 2 + 4}
                fontSize={height < 16 ? 11 : 12}
                className="history-span-label"
                data-look={span.look}
                {...versionPaint(versionIndexOf(span))}
                data-pod={row?.of.startsWith("pod") || undefined}
              >
                {label.text}
              </text>
            )
          )
        })}
      </g>
      {marks.map(({ type, at, text }, i) => (
        <g
          key={i}
          data-mark={type}
          transform={`translate(${isCrowded ? scale.x(at) : positions[i]} ${height * levelOf(type)}) scale(${isCrowded && isProbe(type) ? probeSize : size})`}
          className={onMark && "cursor-help"}
          onClick={() => onMark?.(place.sample.key, i)}
        >
          <title>{text ?? t(`history>mark>${type}`)}</title>
          <rect x={-7} y={-11} width={14} height={type === "sigterm" ? 8 : 20} fill="transparent" />
          <MarkGlyph type={type} />
        </g>
      ))}
    </>
  )
}

interface FaultProps {
  readonly atFault: Interval
  readonly scale: TimeScale
  readonly bottom: number
}

function FaultUnderline({ atFault, scale, bottom }: FaultProps): ReactNode {
  const label = faultLabel(atFault, scale)
  return (
    <g className="fill-failed">
      <rect {...extentOf(atFault, scale)} y={bottom - 3} height={4} />
      {label && (
        <text x={label.x} y={bottom - 6} fontWeight={600}>
          {label.text}
        </text>
      )}
    </g>
  )
}

interface BracketProps {
  readonly delay: ChartDelay
  readonly scale: TimeScale
  readonly y: number
}

/** A caption lies under it. Its length alone lies inside it if it fits, and otherwise on the side with more room. */
function DelayBracket({ delay, scale, y }: BracketProps): ReactNode {
  const [start, end] = [scale.x(delay.from), scale.x(delay.until)]
  const [text, setting] = delay.caption ?? [t(`history>delay>${delay.type}`, { time: lengthText(delay, scale) })]
  const note = setting ? fitLabel(` · ${setting}`, scale.right - 12 - labelWidth(text)) : ""
  const width = labelWidth(text + note) + 8
  const isInside = !setting && width + 8 < end - start
  const beside = end + width < scale.right ? end : start - width
  const left = Math.max(
    0,
    isInside ? (start + end - width) / 2 : setting ? Math.min(start, scale.right - 4 - width) : beside,
  )
  const line = isInside ? `H${left}m${width} 0H${end}` : `H${end}`
  const depth = setting ? 4 : 7
  return (
    <>
      <path d={`M${start} ${y}v${depth}${line}v${-depth}`} fill="none" className="stroke-text" />
      <text
        {...(setting ? { x: left + 4, y: y + 18 } : { x: left + width / 2, y: y + 11, textAnchor: "middle" })}
        className="history-halo"
      >
        <tspan fontWeight={setting && 600}>{text}</tspan>
        <tspan className="fill-muted">{note}</tspan>
      </text>
    </>
  )
}
