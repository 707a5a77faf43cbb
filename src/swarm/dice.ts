import { drawFrom, openStream, type Stream } from "../sim/random.ts"

/** Draws numbers from a stream of its own. */
export class Dice {
  readonly #stream: Stream

  constructor(seed: number, stream: string) {
    this.#stream = openStream(seed, stream)
  }

  below(count: number): number {
    return drawFrom(this.#stream, count)
  }

  one<T>(list: readonly T[]): T {
    return list[this.below(list.length)] as T
  }
}
