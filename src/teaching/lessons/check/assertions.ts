import { formatDuration } from "../../../core/base/duration.ts"
import type { HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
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
      const result = cluster.evaluate(expression)
      if ("value" in result && result.value === true) continue
      const verdict = "error" in result ? `has no value (${result.error})` : "is false"
      this.#failures.set(assertion, `lesson.md:${line}: ${expression} ${verdict} at ${formatDuration(cluster.now)}`)
    }
  }
}
