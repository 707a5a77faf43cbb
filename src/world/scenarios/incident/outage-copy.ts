// Runs the scenario without the learner. This happens only in a copy of the cluster that starts from a savepoint.
import { minutes, seconds } from "../../../core/base/time.ts"
import type { ForkExit } from "../../../core/sim/fork.ts"
import { actorId } from "../../../core/sim/types.ts"
import { syncFaults } from "../fault-injection.ts"
import { lineName, sendInput, type RunContext } from "../run-context.ts"
import { terminalsOf } from "../terminals.ts"
import { dueSteps, runStep } from "../timeline.ts"
import { syncEntrances } from "../users/streams.ts"
import type { OutageAnswer, OutageQuestion } from "./outage-state.ts"
import { errorRateIn, rateMargin, requestsBetween } from "./request-counts.ts"
import { outageInterval as interval } from "./contract.ts"

/** Errors that would have begun this much later anyway are not the learner's. */
const tolerance = seconds(35)
/** One outage is counted for at most this long. */
const horizon = minutes(3)

/** A copy gets no new inputs, but a line such as `sleep 60; kubectl delete ...` would go on. */
export function interruptLearner(ctx: RunContext): void {
  const { runState, scenario, context } = ctx
  const scripted = scenario.steps.filter(({ byLearner }) => byLearner).map(({ name }) => lineName(runState, name))
  const typed = terminalsOf(ctx).flatMap(({ runs }) => runs.keys().filter((run) => runs.get(run)?.by === undefined))
  for (const run of [...scripted, ...typed])
    sendInput(ctx, { to: actorId(context.host, 1), body: { type: "terminal/interrupt", run } })
}

/** Returns false once it has reported its answer. */
export function tickWithoutLearner(ctx: RunContext, question: OutageQuestion): boolean {
  for (const step of dueSteps(ctx)) if (!step.byLearner) runStep(ctx, step)
  syncFaults(ctx)
  syncEntrances(ctx)
  const result = ctx.context.now % interval === 0 ? answerTo(ctx, question) : undefined
  if (result) ctx.context.output({ type: "fork/exit", result } satisfies ForkExit)
  return !result
}

function answerTo(ctx: RunContext, { savepointAt, from, errorRate }: OutageQuestion): OutageAnswer | undefined {
  const { now } = ctx.context
  const ownRate = errorRateIn(ctx, 2 * interval)
  const isComparable = now >= savepointAt + interval && now <= from + tolerance
  if (isComparable && errorRate <= ownRate + rateMargin) return { explainedRate: ownRate }
  if (now < from + horizon) return undefined
  const starts = Array.from({ length: horizon / interval }, (_, i) => from + i * interval)
  return { expected: starts.map((start) => requestsBetween(ctx, start, start + interval)) }
}
