import { seconds } from "../../../core/base/time.ts"
import type { Input } from "../../../core/sim/recording.ts"
import { latestAttempt } from "../../../teaching/coach/attempts.ts"
import type { FigureHistory } from "../../../world/history/figure-history.ts"

interface Trial {
  readonly goal: string
  readonly history: FigureHistory
  readonly hasPassed: boolean
  readonly showsCauses: boolean
}

interface FailedTrial extends Trial {
  /** The learner's last change before it. A test is repeated without any change too, which is no new attempt. */
  readonly attempt: Input | undefined
}

/** The failed trials that the learner has been shown. They outlast a rewind, but not a reload. */
export class ShownTrials {
  /** The last two attempts, by the input that started the scenario and the goal's name. */
  readonly #failed = new WeakMap<Input, Map<string, readonly FailedTrial[]>>()

  /** Returns the failed trial of the attempt before this one. */
  add(trial: Trial, inputs: readonly Input[]): FigureHistory | undefined {
    const start = inputs.findLast(({ body }) => body.type === "play/start")
    if (!start) return undefined
    const byGoal = this.#failed.get(start) ?? new Map<string, readonly FailedTrial[]>()
    this.#failed.set(start, byGoal)
    const before = inputs.filter(({ at }) => at <= seconds(trial.history.from))
    const attempt = latestAttempt(before, [])
    const earlier = byGoal.get(trial.goal)?.findLast((each) => each.attempt !== attempt)
    if (!trial.hasPassed) byGoal.set(trial.goal, [...(earlier ? [earlier] : []), { ...trial, attempt }])
    return earlier?.showsCauses && !trial.showsCauses ? undefined : earlier?.history
  }
}
