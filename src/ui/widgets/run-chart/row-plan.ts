// The scale and the size of each row. They come from all runs, so that none changes when another run is shown.
import { looksAlike, rowIn, type Drawing, type FigureRow, type LanesRow } from "../../../worker/protocol/figure.ts"
import type { Interval } from "../../../worker/protocol/history.ts"
import type { ChartDelay } from "./rows.ts"
import type { TimeScale } from "./scale.ts"
import { roundRange, type ValueRange } from "./amounts.ts"
import { stackSteps } from "./stack.ts"

export interface RowPlan {
  /** The row in one of the runs. It stands in for a run that lacks it. */
  readonly sample: FigureRow
  readonly range: ValueRange
  /** The number of lanes. With 0, Pods are drawn as a stacked count. */
  readonly lanes: number
  /** The `delayKey` of each bracket that it has room for. */
  readonly delays: readonly string[]
  /** A row that is alike in all runs needs no copy of the first, unless requests fail in it. */
  readonly varies: boolean
  /** Set for requests whose rate varies so much that they need the height of a plot. */
  readonly isTall?: boolean
  /** The height of its heading, if that has been measured. */
  readonly heading?: number | undefined
  /** A label to the left of the row, which then has no heading. */
  readonly beside?: string
  /** Heights that replace the usual ones: of its drawing, of each delay's bracket, and of the gap under it. */
  readonly size?: Partial<Record<"body" | "delay" | "gap", number>>
}

export interface PlacedRow extends RowPlan {
  readonly top: number
  readonly heading: number
  /** The heights of the run's drawing, and of the first run's copy under it. */
  readonly body: number
  readonly ghost: number
  readonly delay: number
  readonly height: number
}

export const rowMetrics = { heading: 18, delay: 16, gap: 5 } as const
const lanesMax = 8
const delaysMax = 2
/** A delay gets a bracket if it takes this share of the axis in some run. */
const delayShareMin = 0.07
const stretch = { min: 0.3, max: 2 }

export const isOfPods = (row: FigureRow): boolean => row.type === "lanes" && row.of.startsWith("pod")

export const delayKey = ({ type, setting, caption }: ChartDelay): string => (caption ? setting : type)

export function planRows(keys: readonly string[], runs: readonly Drawing[], axis: Interval): readonly RowPlan[] {
  const plans = keys.flatMap((key): RowPlan[] => {
    const rows = runs.flatMap((run) => rowIn(run, key) ?? [])
    // An expression without any value gives an empty plot, even if it has texts in other runs.
    const laneRows = rows.filter((row) => row.type === "lanes")
    const sample = laneRows[0] ?? rows[0]
    const lanes = Math.max(1, ...laneRows.map((row) => row.lanes.length))
    const isStacked = lanes > lanesMax
    if (!sample) return []
    const longDelays = laneRows
      .flatMap(({ delays = [] }) => delays)
      .filter(({ from, until }) => until - from >= (axis.until - axis.from) * delayShareMin)
    const delays = [...new Set(longDelays.map(({ type }) => type))].toSorted().slice(0, isStacked ? 0 : delaysMax)
    const range = roundRange(isStacked ? laneRows.flatMap(stackHeights) : rows.flatMap(valuesIn))
    const hasFailures = sample.type === "requests" && sample.bursts.length > 0
    const varies =
      hasFailures || runs.length < 2 || rows.length < runs.length || rows.some((row) => !looksAlike(sample, row, axis))
    return [{ sample, range, lanes: isStacked ? 0 : lanes, delays, varies }]
  })
  // Bins are not drawn over time, so they come after the time axis.
  return plans.toSorted((a, b) => Number(a.sample.type === "bins") - Number(b.sample.type === "bins"))
}

const stackHeights = (row: LanesRow): readonly number[] => stackSteps(row).map(({ total }) => total)

function valuesIn(row: FigureRow): readonly number[] {
  switch (row.type) {
    case "requests":
      return row.succeeded.map((count, i) => count + (row.failed[i] ?? 0) + (row.retried?.[i] ?? 0))
    case "plot":
      return [...row.lines, row.threshold].flatMap((line) => line?.points.flatMap(([, value]) => value ?? []) ?? [])
    case "bins":
      return [...row.nodes.map(({ capacity }) => capacity), ...row.pending.map(({ request }) => request)]
    case "lanes":
      return []
  }
}

function naturalSize({ sample, lanes, isTall }: RowPlan): Pick<PlacedRow, "body" | "ghost"> {
  if (sample.type === "requests") return { body: isTall ? 60 : 28, ghost: 12 }
  if (sample.type === "bins") return { body: 130, ghost: 0 }
  if (sample.type === "plot" || lanes === 0) return { body: 60, ghost: 0 }
  return { body: Math.min(6 + lanes * 16, 96), ghost: Math.max(10, lanes * 3.5) }
}

/** Stretches or shrinks the drawings to fill `height`, if there is one. Texts keep their size. */
export function placeRows(plans: readonly RowPlan[], hasGhost: boolean, height?: number): readonly PlacedRow[] {
  const sized = plans.map((plan) => {
    const { body, ghost, delay, gap } = { ...rowMetrics, ...naturalSize(plan), ...plan.size }
    const { heading = plan.beside === undefined ? rowMetrics.heading : 0 } = plan
    const text = heading + gap + plan.delays.length * delay
    return { plan: { ...plan, heading, delay }, body, ghost: hasGhost && plan.varies ? ghost : 0, text }
  })
  const fixed = sized.reduce((sum, { text }) => sum + text, 0)
  const flexible = sized.reduce((sum, { body, ghost }) => sum + body + ghost, 0)
  const factor = height === undefined ? 1 : Math.min(stretch.max, Math.max(stretch.min, (height - fixed) / flexible))
  const placed: PlacedRow[] = []
  for (const each of sized) {
    const [body, ghost] = [Math.floor(each.body * factor), Math.floor(each.ghost * factor)]
    placed.push({ ...each.plan, top: bottomOf(placed), body, ghost, height: each.text + body + ghost })
  }
  return placed
}

export const bottomOf = (rows: readonly PlacedRow[]): number => rows.reduce((sum, { height }) => sum + height, 0)

/** What a row's components get. */
export interface RowProps<Row extends FigureRow> {
  readonly row: Row | undefined
  readonly first: Row | undefined
  readonly place: PlacedRow
  readonly scale: TimeScale
}
