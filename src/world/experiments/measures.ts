// Turns the samples that the scenario runner took into readouts, plots and lanes.
import type { Measurement } from "../scenarios/run-state.ts"
import type { HistoryPlot, Interval, Lane, StateSpan, TrafficLane } from "../history/contract.ts"
import { joinAdjacent, meanOverTime, toSeconds, totalOverTime } from "../history/intervals.ts"
import type { SettingValue } from "../scenarios/script/experiment.ts"
import type { Readout } from "./contract.ts"
import type { Measure } from "../scenarios/script/experiment-plan.ts"

interface Held extends Interval {
  readonly value: SettingValue | null
}

export interface Measured {
  readonly readouts: readonly Readout[]
  /** A plot for each measure with numbers, and a lane for each with other values. */
  readonly series: ReadonlyMap<Measure, HistoryPlot | Lane>
}

export function readMeasures(
  measures: readonly Measure[],
  samples: readonly Measurement[],
  window: Interval,
  traffic: readonly TrafficLane[] = [],
): Measured {
  const measured = { readouts: [] as Readout[], series: new Map<Measure, HistoryPlot | Lane>() }
  const starts = samples.map(({ at }, i) => (i === 0 ? window.from : toSeconds(at)))
  for (const [index, measure] of measures.entries()) {
    const { label, unit } = measure
    const held = joinAdjacent(
      samples.map(({ values }, i): Held => ({
        from: starts[i] ?? 0,
        until: starts[i + 1] ?? window.until,
        value: values[index] ?? null,
      })),
      (a, b) => a.value === b.value,
    )
    const leftOutOfRun = traffic
      .filter(({ name }) => samples.some(({ leftOut }) => leftOut?.[index]?.[name] !== undefined))
      .map(({ failed }) => failed)
    if (measure.type !== "plot") {
      const leftOutOfLast = Object.values(samples.at(-1)?.leftOut?.[index] ?? {})
      const leftOut = measure.type === "value" ? leftOutOfLast : leftOutOfRun
      measured.readouts.push({ ...readoutOf(measure, held), ...failedLeftOut(leftOut) })
    } else if (held.some(({ value }) => value !== null && typeof value !== "number"))
      measured.series.set(measure, valueLane(index, label, held))
    else
      measured.series.set(measure, {
        label,
        unit,
        points: held.map(({ from, value }) => [from, value as number | null]),
        ...failedLeftOut(leftOutOfRun),
      })
  }
  return measured
}

function failedLeftOut(counts: readonly number[]): Pick<Readout, "failedLeftOut"> {
  const total = counts.reduce((sum, count) => sum + count, 0)
  return total > 0 ? { failedLeftOut: total } : {}
}

function readoutOf({ type, label, unit }: Measure, held: readonly Held[]): Readout {
  const last = held.at(-1)?.value ?? null
  if (type === "mean") return { label, unit, value: meanOverTime(held) }
  if (type === "total") return { label, unit, value: totalOverTime(held) }
  if (type === "min" || type === "max") {
    const numbers = held.flatMap(({ value }) => (typeof value === "number" ? [value] : []))
    return { label, unit, value: numbers.length > 0 ? Math[type](...numbers) : null }
  }
  if (type !== "while" || held.every(({ value }) => value === null)) return { label, unit, value: last }
  const total = held.reduce((sum, { from, until, value }) => sum + (value === true ? until - from : 0), 0)
  return { label, unit, value: Number(total.toFixed(total < 10 ? 1 : 0)), ...(last === true && { isAtLeast: true }) }
}

function valueLane(index: number, name: string, held: readonly Held[]): Lane {
  const first = held.find(({ value }) => value !== null)?.value
  // A value is neither good nor bad, so its colour says only whether it is still the first one.
  const spans = held.flatMap(({ from, until, value }): StateSpan[] =>
    value === null ? [] : [{ from, until, state: String(value), look: value === first ? "completed" : "unknown" }],
  )
  return {
    key: `values/${index}`,
    type: "value",
    name,
    group: "values",
    spans,
    failures: [],
    marks: [],
    delays: [],
    requests: [],
  }
}
