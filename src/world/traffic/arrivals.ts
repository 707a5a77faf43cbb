// When a flow's next user arrives.
import { naturalLog } from "../../core/base/logarithm.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import type { Context } from "../../core/sim/types.ts"
import type { FlowState } from "./types.ts"

const second = seconds(1)
/** A flow that falls this far behind, for example after a hang, restarts its schedule instead of catching up. */
const behindMax = seconds(1)
const drawSteps = 1_048_576
const logOfDrawSteps = naturalLog(drawSteps)

export function planArrival(flow: FlowState, context: Context): void {
  if (flow.spec.arrivals === "random") planAtRandom(flow, context)
  else planEvenly(flow, context)
}

/** Starts the schedule again, as after a change of the rate. */
export function restartArrivals(flow: FlowState, context: Context): void {
  flow.since = context.now
  flow.dueAt = context.now
  flow.planned = 0
  planArrival(flow, context)
}

/** Independent users are a Poisson process: the gaps between them are exponentially distributed. */
function planAtRandom(flow: FlowState, context: Context): void {
  const { id, rate } = flow.spec
  const meanGaps = logOfDrawSteps - naturalLog(1 + context.drawFor(id, "arrival", drawSteps))
  const last = context.now - flow.dueAt > behindMax ? context.now : flow.dueAt
  flow.dueAt = (last + Math.round((meanGaps * second) / rate)) as Micros
}

/** Even intervals, with a jitter of up to a fifth of the interval. */
function planEvenly(flow: FlowState, context: Context): void {
  const { rate } = flow.spec
  if (context.now - flow.since > behindMax + second) {
    flow.since = context.now
    flow.planned = 0
  }
  const spacing = Math.floor(second / rate)
  const jitter = spacing >= 5 ? context.draw("pace", Math.floor(spacing / 5)) : 0
  flow.dueAt = (flow.since + Math.floor((flow.planned * second) / rate) + jitter) as Micros
  flow.planned++
  if (flow.planned >= rate) {
    flow.planned -= rate
    flow.since = (flow.since + second) as Micros
  }
}
