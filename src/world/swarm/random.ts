import { millis, type Micros } from "../../core/base/time.ts"
import { drawFrom, openStream, type Stream } from "../../core/sim/random.ts"

/** A named stream of a seed's random numbers. Each part of a plan has its own, so that changing one part leaves the others alone. */
export class Random {
  readonly #stream: Stream

  constructor(seed: number, stream: string) {
    this.#stream = openStream(seed, `swarm/${stream}`)
  }

  /** An integer in [0, count). */
  below(count: number): number {
    return drawFrom(this.#stream, count)
  }

  /** An integer in [min, max]. */
  between(min: number, max: number): number {
    return min + this.below(max - min + 1)
  }

  oneIn(count: number): boolean {
    return this.below(count) === 0
  }

  pick<T>(list: readonly T[]): T {
    return list[this.below(list.length)] as T
  }

  /** Up to `count` distinct items. */
  sample<T>(list: readonly T[], count: number): readonly T[] {
    const rest = [...list]
    return Array.from({ length: Math.min(count, list.length) }, () => rest.splice(this.below(rest.length), 1)).flat()
  }

  /** A time in [from, until), to the millisecond. */
  time(from: Micros, until: Micros): Micros {
    return (from + millis(this.below((until - from) / millis(1)))) as Micros
  }
}
