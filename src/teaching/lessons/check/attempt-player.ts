import type { HeadlessCluster } from "../../../world/cluster/headless-cluster.ts"
import type { Lesson } from "../contract.ts"
import type { Action } from "./actions.ts"
import { Learner, type Habits } from "./learner.ts"
import type { Observer } from "./observer.ts"
import { perform } from "./perform.ts"

/**
 * Plays attempts in copies of one cluster. Most attempts begin as the solution does, and the simulation is
 * deterministic, so each continues from the furthest point that an earlier one reached with the same actions.
 */
export class AttemptPlayer {
  readonly #lesson: Lesson
  readonly #cluster: HeadlessCluster
  readonly #checkpoints = new Map<string, Learner>()

  constructor(lesson: Lesson, cluster: HeadlessCluster) {
    this.#lesson = lesson
    this.#cluster = cluster
  }

  /** Returns the learner after these actions. The observer sees only those that had to be simulated. */
  play(actions: readonly Action[], habits: Habits, observer: Observer): Learner {
    const checkpoints = actions.map((_, i) => this.#checkpoints.get(checkpointKey(actions.slice(0, i + 1), habits)))
    // A log must show every attempt in full.
    const lastShared = observer.log ? -1 : checkpoints.findLastIndex((each) => each !== undefined)
    const learner =
      checkpoints[lastShared]?.fork(habits, observer) ??
      Learner.begin(this.#lesson, this.#cluster.fork(), habits, observer)

    const done = actions.slice(0, lastShared + 1)
    const saveAfter = (action: Action): void => {
      const key = checkpointKey([...done, action], habits)
      if (!this.#checkpoints.has(key)) this.#checkpoints.set(key, learner.fork())
    }
    for (const action of actions.slice(lastShared + 1)) {
      perform(learner, action, (goal) => saveAfter({ ...action, type: "follow", until: goal }))
      saveAfter(action)
      done.push(action)
    }
    return learner
  }
}

/** Everything that determines where a learner is. An answer counts from the start, wherever its line stands. */
function checkpointKey(done: readonly Action[], { actions, pause, isIdle }: Habits): string {
  const answers = actions.filter(({ type }) => type === "answer")
  return JSON.stringify([pause, isIdle, answers.map(withoutSource), done.map(withoutSource)])
}

const withoutSource = (action: Action): Action => ({ ...action, line: 0, text: "" })
