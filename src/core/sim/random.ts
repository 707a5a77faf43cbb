import { xoroshiro128plus, xoroshiro128plusFromState } from "pure-rand/generator/xoroshiro128plus"
import { hashString } from "../base/hash.ts"

/** A stream of random numbers. Drawing mutates it, so a checkpoint keeps a clone. */
export type Stream = ReturnType<typeof xoroshiro128plus>

/**
 * Opens a named random stream. Each simulated process has its own stream for each purpose, so adding a draw in one
 * place never shifts the numbers in another. The stream's initial state mixes the simulation's seed with two different
 * 32-bit hashes of the name.
 */
export function openStream(seed: number, name: string): Stream {
  const mixed = xoroshiro128plus(seed ^ hashString(name))
  for (let i = 0; i < 20; i++) mixed.next()
  const [a = 0, b = 0, c = 0, d = 0] = mixed.getState()
  return xoroshiro128plusFromState([a, b ^ hashString(`${seed}/${name}`), c, d | 1])
}

/** The stream's next integer in [0, below). `below` is at most 2 ** 32. */
export function drawFrom(stream: Stream, below: number): number {
  // Multiply and keep the high bits. The bias is under below / 2 ** 32, too small to affect any simulated quantity.
  return Math.floor(((stream.next() >>> 0) / 4294967296) * below)
}

const streamPrototype: unknown = Object.getPrototypeOf(xoroshiro128plus(0))

export const isStream = (value: object): value is Stream => Object.getPrototypeOf(value) === streamPrototype

/** Continues the stream whose `getState` returned these numbers. */
export const streamFromState = (state: readonly number[]): Stream => xoroshiro128plusFromState(state)
