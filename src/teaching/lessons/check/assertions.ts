import { formatDuration } from "../../../core/base/duration.ts"
import { millis, seconds } from "../../../core/base/time.ts"
import type { HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import { notSampled, type ExpressionResult } from "../../../world/scenarios/evaluate-expression.ts"
import type { Assertion, Lesson } from "../contract.ts"
import type { LessonState } from "../lesson-state.ts"

/** Tests the facts that a lesson's text states, while a learner goes through it. */
export class AssertionChecker {
  readonly #lesson: Lesson
  readonly #failures = new Map<Assertion, string>()
  #checkedSteps = 0
  #lasting: readonly Assertion[] = []

  constructor(lesson: Lesson) {
    this.#lesson = lesson
  }

  get failures(): readonly string[] {
    return [...this.#failures.values()]
  }

  /** Call this whenever the learner has moved on. */
  arrive(cluster: HeadlessCluster, { open }: LessonState): void {
    const opened = this.#lesson.steps.slice(this.#checkedSteps, open).flatMap(({ assertions = [] }) => assertions)
    this.#checkedSteps = open
    this.#lasting = opened.filter(({ isLasting }) => isLasting)
    this.#test(cluster, opened)
    this.follow(cluster)
  }

  /** Call this when the learner continues in another copy of the cluster. */
  follow(cluster: HeadlessCluster): void {
    cluster.watch(this.#lasting.length > 0 ? () => this.#test(cluster, this.#lasting) : undefined)
  }

  #test(cluster: HeadlessCluster, assertions: readonly Assertion[]): void {
    for (const assertion of assertions.filter((each) => !this.#failures.has(each))) {
      const { expression, line } = assertion
      const result = resultOf(cluster, this.#lesson, expression)
      if ("value" in result && result.value === true) continue
      const verdict = "error" in result ? `has no value (${result.error})` : "is false"
      this.#failures.set(assertion, `lesson.md:${line}: ${expression} ${verdict} at ${formatDuration(cluster.now)}`)
    }
  }
}

/** Longer than a probe's timeout. */
const probingMax = seconds(3)

/**
 * Only the scenario runner can send a request, and it forgets a response soon after the goal that asked for it has
 * passed. An assertion that needs one therefore becomes a goal in a copy of the cluster.
 */
function resultOf(cluster: HeadlessCluster, { script }: Lesson, expression: string): ExpressionResult {
  const lacksResponse = (result: ExpressionResult): boolean => "error" in result && result.error === notSampled
  const result = cluster.evaluate(expression)
  if (!lacksResponse(result)) return result
  const copy = cluster.fork()
  const goal = { name: "checked-assertion", expect: expression, stable: "1m" }
  copy.sendToRunner({ type: "play/update", script: { ...script, goals: [...(script.goals ?? []), goal] } })
  copy.runUntil(() => !lacksResponse(copy.evaluate(expression)), probingMax, millis(100))
  return copy.evaluate(expression)
}
