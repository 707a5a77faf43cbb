// Reduces a run to what its figure shows.
import type { Drawing } from "../figures/contract.ts"
import { endedRequestCount, failedRequestCount, type ClusterHistory } from "../history/contract.ts"
import { meanOverTime } from "../history/intervals.ts"
import type { ExperimentRun, FigurePlan, FigureRun, Result, ResultPlan } from "./contract.ts"

/** The seeds over which a figure shows the range of a result, including the experiment's own. */
export const figureSeeds = 3

const emptyDrawing: Drawing = { actions: [], rows: [] }

export function figureRunOf(run: ExperimentRun, plan: FigurePlan | undefined, drawing = emptyDrawing): FigureRun {
  const { values, lines, status, problems, goals, history } = run
  const results = history && status === "done" ? plan?.results.map((each) => resultOf(each, run, history)) : undefined
  return { values, lines, status, problems, goals, results: results ?? [], seeds: 1, ...drawing }
}

function resultOf(
  { type, readout = 0, label, streams }: ResultPlan,
  run: ExperimentRun,
  history: ClusterHistory,
): Result {
  switch (type) {
    case "failed": {
      const counted = { ...history, traffic: history.traffic.filter(({ name }) => streams?.includes(name) ?? true) }
      return { value: endedRequestCount(counted) === 0 ? null : failedRequestCount(counted) }
    }
    case "readout": {
      const { label: _label, unit: _unit, ...result } = run.readouts[readout] ?? { label, unit: "", value: null }
      return result
    }
    case "plotMean": {
      const points = history.plots?.find((plot) => plot.label === label)?.points ?? []
      const held = points.map(([from, value], i) => ({ from, until: points[i + 1]?.[0] ?? history.until, value }))
      return { value: meanOverTime(held) }
    }
    case "readyMean": {
      const spans = history.lanes.flatMap((lane) => (lane.type === "pod" ? lane.spans : []))
      const total = spans.reduce((sum, { from, until, look }) => sum + (look === "ready" ? until - from : 0), 0)
      return { value: Number((total / (history.until - history.from)).toFixed(1)) }
    }
  }
}

/** Widens the range of each result to include a run of the same values with another seed. */
export function withOtherSeed(run: FigureRun, other: FigureRun): FigureRun {
  const results = run.results.map((result, i): Result => {
    const numbers = [result.value, other.results[i]?.value, ...(result.range ?? [])].filter(
      (value) => typeof value === "number",
    )
    const range = [Math.min(...numbers), Math.max(...numbers)] as const
    return range[0] < range[1] ? { ...result, range } : result
  })
  return { ...run, results, seeds: run.seeds + 1 }
}
