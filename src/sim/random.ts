import { xoroshiro128plus, xoroshiro128plusFromState } from "pure-rand/generator/xoroshiro128plus"
import { hashString } from "../base/hash.ts"

/** A stream of random numbers. A draw moves it on: who keeps a moment keeps a clone. */
export type Stream = ReturnType<typeof xoroshiro128plus>

/**
 * The stream of that name. Each actor and purpose has its own, so that a new draw in one place never moves the numbers of
 * another. Names are hashed twice, with different salts, for 64 bits of seed beside the world's.
 */
export function openStream(seed: number, name: string): Stream {
  const mixed = xoroshiro128plus(seed ^ hashString(name))
  for (let i = 0; i < 20; i++) mixed.next()
  const [a = 0, b = 0, c = 0, d = 0] = mixed.getState()
  return xoroshiro128plusFromState([a, b ^ hashString(`${seed}/${name}`), c, d | 1])
}

/** The stream's next whole number in [0, below). `below` is at most 2 ** 32. */
export function drawFrom(stream: Stream, below: number): number {
  // The high bits of a multiplication: biased by less than below / 2 ** 32, which no simulated quantity can show.
  return Math.floor(((stream.next() >>> 0) / 4294967296) * below)
}
