// `kubectl apply` ends before its Pods are ready, so a user also waits for things that no command shows. If Pods now
// start more slowly, a later command can reach a Pod that is not ready, or one that should have been replaced.
import { numberAt, textAt } from "../../../../../core/base/json-path.ts"
import type { Json } from "../../../../../core/base/json.ts"
import type { Sliced } from "../../../../../core/base/slices.ts"
import { micros, plus, seconds, type Micros } from "../../../../../core/base/time.ts"
import type { Input } from "../../../../../core/sim/recording.ts"
import { outcomeOf, userWorkloads } from "../../../outcomes.ts"
import type { CommandReplay } from "../command-replay.ts"
import type { WaitBudget } from "../wait.ts"

const waits: readonly Micros[] = [0, 1, 2, 4, 8, 16].map((count) => seconds(count))
/** A command that takes longer, or that needs further input, is not tried again. */
const trialMax = seconds(10)

function isRollingOut(workload: Json): boolean {
  const count = (field: string): number => numberAt(workload, "status", field)
  const counts =
    textAt(workload, "kind") === "DaemonSet"
      ? ["desiredNumberScheduled", "updatedNumberScheduled", "numberReady"].map(count)
      : [numberAt(workload, "spec", "replicas"), ...["replicas", "updatedReplicas", "readyReplicas"].map(count)]
  return new Set(counts).size > 1
}

/**
 * How much later than `at` a command must be entered to end as it was recorded. That is 0 unless a rollout is in
 * progress and waiting helps. The trials count against `budget`. The replay stops just before `at`.
 */
export function* rolloutWait(
  replay: CommandReplay,
  input: Input,
  at: Micros,
  recorded: string,
  budget: WaitBudget,
): Sliced<Micros> {
  yield* replay.runTo(micros(at - 1))
  for (const wait of userWorkloads(replay.kernel).some(isRollingOut) ? waits : []) {
    if (budget.left <= 0) break
    const trial = replay.fork()
    trial.send(input, plus(at, wait))
    yield* trial.runTo(micros(at + wait + trialMax), () => outcomeOf(trial.kernel, input) === undefined)
    budget.left -= trial.now - replay.now
    const outcome = outcomeOf(trial.kernel, input)
    if (outcome === recorded) return wait
    if (outcome === undefined) break
  }
  return micros(0)
}
