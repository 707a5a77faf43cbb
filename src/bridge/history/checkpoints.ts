import { minutes, type Micros } from "../../base/time.ts"
import { isMomentOf, type Branch } from "./branches.ts"
import type { Moment } from "../shards/sharded-world.ts"

/** The most replay time between two checkpoints near the end of a branch. */
const workBetweenMillis = 25
/**
 * Checkpoints up to this age are evenly spaced. Gaps then grow slowly until `timesFar` times this age (half an hour),
 * and quickly after that.
 */
const ageNear = minutes(12)
const timesFar = 2.5
/**
 * The largest factor by which a gap grows. Checkpoints share unchanged state, so distant ones use the most memory each,
 * but there are few of them.
 */
const spreadMax = 2_000
/** The most checkpoints across all branches. This bounds memory use, whatever the world does. */
const momentsMax = 192

/**
 * A bounded set of checkpoints for all branches of a world. Their spacing grows with the distance from the end of their
 * branch. A branch's first and last checkpoints are retained.
 */
export class Moments {
  #all: Moment[] = []

  get size(): number {
    return this.#all.length
  }

  add(moment: Moment): void {
    this.#all.push(moment)
  }

  /**
   * The latest checkpoint from which `at` can be reached on a branch. A checkpoint's last input may be later than the
   * checkpoint itself, and later than `at`.
   */
  nearest(branch: Branch, at: Micros): Moment | undefined {
    return this.#of(branch).findLast(({ now, last }) => now <= at && (last?.at ?? 0) <= at)
  }

  /** Whether a checkpoint at this point is far enough from its neighbours to be worth taking. */
  wants(branch: Branch, { now, workMillis }: Pick<Moment, "now" | "workMillis">): boolean {
    const gap = workBetweenMillis * spread(branch.end - now)
    let [before, after] = [-Infinity, Infinity]
    for (const moment of this.#of(branch)) {
      if (moment.now <= now) before = moment.workMillis
      else after = Math.min(after, moment.workMillis)
    }
    return workMillis - before >= gap && after - workMillis >= gap / 2
  }

  /** Removes and returns the checkpoints that are too close together, or that no branch needs. */
  thin(branches: readonly Branch[]): readonly Moment[] {
    const gone: Moment[] = []
    for (let victim = this.#victim(branches); victim; victim = this.#victim(branches)) {
      gone.push(victim)
      this.#all.splice(this.#all.indexOf(victim), 1)
    }
    return gone
  }

  #of(branch: Branch): readonly Moment[] {
    return this.#all
      .filter((moment) => isMomentOf(branch, moment))
      .sort((a, b) => a.handled - b.handled || a.given - b.given)
  }

  /** The least useful checkpoint, if one should be removed. */
  #victim(branches: readonly Branch[]): Moment | undefined {
    const worth = new Map<Moment, number>(this.#all.map((moment) => [moment, 0]))
    for (const branch of branches) {
      const line = this.#of(branch)
      line.forEach((moment, i) => {
        const [before, after] = [line[i - 1], line[i + 1]]
        const here =
          before && after ? (after.workMillis - before.workMillis) / spread(branch.end - moment.now) : Infinity
        worth.set(moment, Math.max(worth.get(moment) ?? 0, here))
      })
    }
    let victim: Moment | undefined
    for (const [moment, each] of worth) if (!victim || each < (worth.get(victim) ?? 0)) victim = moment
    return victim && (this.#all.length > momentsMax || (worth.get(victim) ?? 0) < workBetweenMillis)
      ? victim
      : undefined
  }
}

/** The factor by which gaps between checkpoints of this age exceed those near the end of a branch. */
function spread(age: number): number {
  const times = Math.max(1, age / ageNear)
  return Math.min(Math.min(times, timesFar) ** 1.5 * Math.max(1, times / timesFar) ** 4, spreadMax)
}
