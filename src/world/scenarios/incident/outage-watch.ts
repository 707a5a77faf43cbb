// Finds the outages that the learner causes. When errors rise after a command, a copy of the cluster goes back to before
// that command and runs without it (outage-copy.ts). Only requests that the copy serves count as lost by the learner.
import { deepFreeze } from "../../../core/base/freeze.ts"
import { micros, seconds, type Micros } from "../../../core/base/time.ts"
import { forkTimer, savepointsMax, savepointTimer, type ForkEnded } from "../../../core/sim/fork.ts"
import type { RunContext } from "../run-context.ts"
import { touchesCluster } from "../script/actions.ts"
import { outageInterval as interval, type OwnOutage } from "./contract.ts"
import { isCommandRunning, processCountOf } from "../terminals.ts"
import type { OutageAnswer, OutageQuestion, OutageWatch, RequestCounts, Savepoint } from "./outage-state.ts"
import { errorRateIn, errorRateOf, rateMargin, requestsBetween, totalOf } from "./request-counts.ts"
import { timeOf } from "../run-state.ts"

const savepointPeriod = seconds(10)

const watchOf = ({ runState }: RunContext): OutageWatch => runState.outageWatch ?? { savepoints: [], outages: [] }

function update(ctx: RunContext, changes: Partial<OutageWatch>): void {
  ctx.runState.outageWatch = deepFreeze({ ...watchOf(ctx), ...changes })
}

export function watchOutages(ctx: RunContext): void {
  const { now } = ctx.context
  if (hasScenarioReacted(ctx)) excuseLearner(ctx)
  excuseManualLoad(ctx)
  const { savepoints, expected } = watchOf(ctx)
  if (now + 1 >= (savepoints.at(-1)?.at ?? -Infinity) + savepointPeriod) save(ctx)
  if (now % interval !== 0) return
  if (expected) countLosses(ctx, expected)
  else askIfSuspect(ctx)
}

/** Call it when the cluster is changed in a way that a copy would miss, and not by the learner. */
export function excuseLearner(ctx: RunContext): void {
  if (ctx.runState.outageWatch) update(ctx, { savepoints: [], expected: undefined })
}

const clockNames = new Set(["elapsed", "since", "happened", "duration"])

/** A step with a condition may be the author's answer to a correct repair. A copy repeats only what the clock repeats. */
function hasScenarioReacted({ scenario, runState, context }: RunContext): boolean {
  return scenario.steps.some(({ name, trigger, action, byLearner }) => {
    if (runState.steps.get(name)?.at !== context.now || byLearner || "at" in trigger) return false
    const readsCluster = "when" in trigger && [...trigger.when.uses].some((used) => !clockNames.has(used))
    const isFirstRun = timeOf(runState)(name) === context.now
    return (isFirstRun || readsCluster) && (touchesCluster(action) || action.type === "traffic")
  })
}

/** Load that was changed in the Traffic pane is an input too, which a copy would miss. */
function excuseManualLoad(ctx: RunContext): void {
  const { scenario, runState, reader, context } = ctx
  const load = Object.values(reader.traffic ?? {}).reduce((sum, { spec }) => sum + spec.rate, 0)
  if (load === watchOf(ctx).load) return
  const isScripted = scenario.steps.some(
    ({ name, action }) =>
      action.type === "traffic" && (runState.steps.get(name)?.at ?? -Infinity) >= context.now - seconds(1),
  )
  if (!isScripted) excuseLearner(ctx)
  update(ctx, { load })
}

function save(ctx: RunContext): void {
  const savepoint: Savepoint = {
    at: micros(ctx.context.now + 1),
    processCount: processCountOf(ctx),
    isBusy: isCommandRunning(ctx),
    explainedRate: errorRateIn(ctx, interval),
  }
  ctx.context.backgroundTimer(savepointTimer, savepoint.at, { type: "outage/saved" })
  update(ctx, { savepoints: [...watchOf(ctx).savepoints, savepoint].slice(-savepointsMax) })
}

/** The answers of copies arrive a few microseconds after it. */
const intervalEndOf = ({ context: { now } }: RunContext): Micros => micros(now - (now % interval))

/** Asks about the latest savepoint that a command followed, and that does not yet explain the errors. */
function askIfSuspect(ctx: RunContext): void {
  const { context } = ctx
  const { savepoints, outages } = watchOf(ctx)
  const end = intervalEndOf(ctx)
  const errorRate = Math.min(errorRateIn(ctx, interval, end), errorRateIn(ctx, interval, end - interval))
  const suspect = savepoints.findLast(({ at, processCount, isBusy, explainedRate }, i) => {
    const hasCommand = isBusy || processCount !== (savepoints[i + 1]?.processCount ?? processCountOf(ctx))
    return hasCommand && at < end - interval && errorRate > explainedRate + rateMargin
  })
  if (!suspect || context.armed(forkTimer) !== undefined) return
  const from = micros(Math.max(end - 2 * interval, outages.at(-1)?.until ?? 0))
  const question: OutageQuestion = { type: "outage/compare", savepointAt: suspect.at, from, errorRate }
  update(ctx, { question })
  context.backgroundTimer(forkTimer, micros(context.now + 1), question)
}

export function receiveAnswer(ctx: RunContext, { savepointAt, from }: OutageQuestion, ended: ForkEnded): void {
  const { savepoints, outages } = watchOf(ctx)
  // A copy that could not run proves nothing against the learner.
  const answer = "result" in ended ? (ended.result as OutageAnswer) : { explainedRate: 1 }
  if ("expected" in answer) {
    const outage: OwnOutage = { from, until: from, lostRequests: 0, downtime: micros(0) }
    return update(ctx, { ...answer, question: undefined, savepoints: [], outages: [...outages, outage] })
  }
  const explained = savepoints.map((each) => (each.at === savepointAt ? { ...each, ...answer } : each))
  update(ctx, { question: undefined, savepoints: explained })
  askIfSuspect(ctx)
}

function countLosses(ctx: RunContext, expected: readonly RequestCounts[]): void {
  const { now } = ctx.context
  const { outages } = watchOf(ctx)
  const from = outages.at(-1)?.from ?? now
  const expectedSoFar = expected.slice(0, (now - from) / interval)
  const inCopy = totalOf(expectedSoFar)
  const lostRequests = Math.max(0, requestsBetween(ctx, from, now).failed - inCopy.failed)
  const lostShare = Math.min(1, lostRequests / Math.max(1, inCopy.succeeded))
  const servingTime = interval * expectedSoFar.filter(({ succeeded }) => succeeded > 0).length
  const outage: OwnOutage = { from, until: now, lostRequests, downtime: micros(Math.round(servingTime * lostShare)) }
  // The outage is over once the errors are no worse than the fault alone can make them.
  const errorRate = errorRateIn(ctx, interval)
  const hasRecovered = errorRate < 1 && errorRate <= Math.max(...expected.map(errorRateOf))
  const isOver = hasRecovered || expectedSoFar.length === expected.length
  update(ctx, { outages: outages.with(-1, outage), ...(isOver && { expected: undefined }) })
}
