import { minutes, type Micros } from "../../core/base/time.ts"
import { isCheckpointOf, type Branch } from "./branches.ts"
import type { Checkpoint } from "../shards/sharded-world.ts"

/**
 * The target gap between checkpoints near the end of a branch of the history, as the milliseconds of work needed to
 * replay it.
 */
const workBetweenMillis = 25
/**
 * A checkpoint's age is how long before the end of its branch it lies, in simulated time. Up to `ageNear`, checkpoints
 * are evenly spaced. Gaps then grow slowly until `timesFar` times that age (an hour), and quickly after that.
 */
const ageNear = minutes(12)
const timesFar = 5
/**
 * The largest factor by which a gap grows. Checkpoints that are far apart share little state, so each uses more memory,
 * but there are few of them.
 */
const gapFactorMax = 2_000
/** The most checkpoints across all branches. This bounds memory use, whatever the simulation does. */
const checkpointsMax = 192

/**
 * A bounded set of checkpoints for all branches of a simulation's history. Their spacing grows with the distance from
 * the end of their branch. A branch's first and last checkpoints are retained.
 */
export class Checkpoints {
  #all: Checkpoint[] = []

  get size(): number {
    return this.#all.length
  }

  add(checkpoint: Checkpoint): void {
    this.#all.push(checkpoint)
  }

  /**
   * The latest checkpoint from which `at` can be reached on a branch. A checkpoint can hold an input that is due after
   * the checkpoint's own time, so one whose last input is later than `at` is skipped.
   */
  nearest(branch: Branch, at: Micros): Checkpoint | undefined {
    return this.#of(branch).findLast(({ now, lastInput }) => now <= at && (lastInput?.at ?? 0) <= at)
  }

  /** Whether a checkpoint at this point is far enough from its neighbours to be worth taking. */
  shouldAdd(branch: Branch, { now, workMillis }: Pick<Checkpoint, "now" | "workMillis">, sparseness = 1): boolean {
    const gap = sparseness * workBetweenMillis * gapFactor(branch.end - now)
    let [before, after] = [-Infinity, Infinity]
    for (const checkpoint of this.#of(branch)) {
      if (checkpoint.now <= now) before = checkpoint.workMillis
      else after = Math.min(after, checkpoint.workMillis)
    }
    return workMillis - before >= gap && after - workMillis >= gap / 2
  }

  /**
   * Removes and returns the checkpoints that are too close together or that no branch needs, and the least useful ones
   * beyond `checkpointsMax`.
   */
  prune(branches: readonly Branch[]): readonly Checkpoint[] {
    const removed: Checkpoint[] = []
    for (let victim = this.#victim(branches); victim; victim = this.#victim(branches)) {
      removed.push(victim)
      this.#all.splice(this.#all.indexOf(victim), 1)
    }
    return removed
  }

  #of(branch: Branch): readonly Checkpoint[] {
    return this.#all
      .filter((checkpoint) => isCheckpointOf(branch, checkpoint))
      .sort((a, b) => a.handled - b.handled || a.inputCount - b.inputCount)
  }

  /** The least useful checkpoint, if one should be removed. */
  #victim(branches: readonly Branch[]): Checkpoint | undefined {
    const closest = this.#leastUseful(branches, gapFactor)
    if (closest && closest.worth < workBetweenMillis) return closest.checkpoint
    return this.#all.length > checkpointsMax ? this.#leastUseful(branches, gapFactorAtLimit)?.checkpoint : undefined
  }

  /** A checkpoint's worth is the gap that it would leave, divided by the factor for its age. */
  #leastUseful(
    branches: readonly Branch[],
    factorOf: (age: number) => number,
  ): { readonly checkpoint: Checkpoint; readonly worth: number } | undefined {
    const worth = new Map<Checkpoint, number>(this.#all.map((checkpoint) => [checkpoint, 0]))
    for (const branch of branches) {
      const line = this.#of(branch)
      line.forEach((checkpoint, i) => {
        const [before, after] = [line[i - 1], line[i + 1]]
        const here =
          before && after ? (after.workMillis - before.workMillis) / factorOf(branch.end - checkpoint.now) : Infinity
        worth.set(checkpoint, Math.max(worth.get(checkpoint) ?? 0, here))
      })
    }
    let victim: Checkpoint | undefined
    for (const [checkpoint, each] of worth) if (!victim || each < (worth.get(victim) ?? 0)) victim = checkpoint
    return victim && { checkpoint: victim, worth: worth.get(victim) ?? 0 }
  }
}

/** The factor by which gaps between checkpoints of this age exceed those near the end of a branch. */
function gapFactor(age: number): number {
  const times = Math.max(1, age / ageNear)
  return Math.min(Math.min(times, timesFar) ** 1.5 * Math.max(1, times / timesFar) ** 4, gapFactorMax)
}

/**
 * Like {@link gapFactor}, for a busy cluster that has reached `checkpointsMax`. All its gaps are long enough to notice,
 * so those of the last hour are nearly even, which shortens the slowest seek.
 */
function gapFactorAtLimit(age: number): number {
  const times = Math.max(1, age / ageNear)
  return Math.min(Math.min(times, timesFar) ** 0.25 * Math.max(1, times / timesFar) ** 6, gapFactorMax)
}
