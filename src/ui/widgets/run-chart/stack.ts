// Counts the Pods of a row by their state.
import { groupBy } from "../../../core/base/group.ts"
import { versionIndexOf } from "../../../worker/protocol/figure.ts"
import type { ChartLanes, StackStep } from "./rows.ts"

const order = ["ready", "notReady", "starting", "failed", "unknown", "terminating", "completed"]

/** The scales are worked out again from all runs whenever one arrives. */
const cache = new WeakMap<ChartLanes, readonly StackStep[]>()

export function stackSteps(row: ChartLanes): readonly StackStep[] {
  const steps = row.steps ?? cache.get(row) ?? countSteps(row)
  cache.set(row, steps)
  return steps
}

function countSteps({ lanes }: ChartLanes): readonly StackStep[] {
  const spans = lanes.flatMap((lane) => lane.spans).toSorted((a, b) => order.indexOf(a.look) - order.indexOf(b.look))
  const times = [...new Set(spans.flatMap(({ from, until }) => [from, until]))].toSorted((a, b) => a - b)
  return times.slice(1).map((until, i) => {
    const from = times[i] ?? until
    const current = spans.filter((span) => span.from <= from && from < span.until)
    const groups = [...groupBy(current, (span) => `${span.state} ${span.age} ${versionIndexOf(span)}`).values()]
    const layers = groups.flatMap((own) => (own[0] ? [{ span: own[0], count: own.length }] : []))
    return { from, until, total: current.length, layers }
  })
}

export const readyCount = ({ layers }: StackStep): number =>
  layers.reduce((sum, { span, count }) => sum + (span.look === "ready" ? count : 0), 0)
