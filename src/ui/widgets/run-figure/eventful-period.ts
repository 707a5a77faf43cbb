import type { Interval } from "../../../worker/protocol/history.ts"
import { extentOf, type Run } from "./run-finding.ts"

const marginSecondsMin = 10

/** The part of some runs in which the most happens. Undefined unless they are quiet for more than half of their time. */
export function eventfulPeriod(runs: readonly Run[]): Interval | undefined {
  const end = Math.max(...runs.map((run) => extentOf(run).until))
  const timesOf = (read: (history: Run["history"]) => readonly number[]): readonly number[] =>
    runs.flatMap(({ history, origin }) => read(history).map((at) => at - origin)).filter((at) => at > 0)
  const failures = timesOf(({ traffic }) =>
    traffic.flatMap(({ counts }) => counts.flatMap(({ failed, from, until }) => (failed > 0 ? [from, until] : []))),
  )
  const marks = timesOf(({ lanes }) => lanes.flatMap((lane) => lane.marks.map(({ at }) => at)))
  const changes = timesOf(({ lanes }) => lanes.flatMap(({ spans }) => spans.map(({ from }) => from)))
  const moments = [0, ...failures, ...marks, ...changes, end].toSorted((a, b) => a - b)
  const afterQuiet = moments.findIndex((at, i) => at - (moments[i - 1] ?? at) > end / 2)
  // The wait after a machine's failure is what such a run shows.
  const hasMachineFailure = runs.some(({ history }) => history.lanes.some((lane) => lane.failures.length > 0))
  if (afterQuiet < 0 || hasMachineFailure) return undefined
  const early = { from: 0, until: moments[afterQuiet - 1] ?? 0 }
  const late = { from: moments[afterQuiet] ?? end, until: end }
  const decisive = [failures, marks, changes].find((times) => times.length > 0) ?? []
  const lateCount = decisive.filter((at) => at >= late.from).length
  const { from, until } = lateCount >= decisive.length / 2 ? late : early
  if (decisive.length === 0 || failures.some((at) => at < from || at > until)) return undefined
  const margin = Math.max(marginSecondsMin, (until - from) / 4)
  return { from: Math.max(0, from - margin), until: Math.min(until + margin, end + margin / 4) }
}
