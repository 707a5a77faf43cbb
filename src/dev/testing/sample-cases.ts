import { Picker } from "../../teaching/practice/picker.ts"
import { runsEveryCase, seed } from "../../tooling/test-tiers.ts"

/** `count` of the cases, in their order. Consecutive turns take different cases, until all have been taken. */
export function casesOfTurn<Case>(cases: readonly Case[], count: number, turn: number): readonly Case[] {
  // Neighbouring cases are often alike, such as the answers to one task.
  const order = new Picker(count, "cases").shuffled([...cases.keys()])
  const taken = new Set(Array.from({ length: count }, (_, i) => order[(turn * count + i) % order.length]))
  return cases.filter((_, index) => taken.has(index))
}

/** For a long test that repeats one check: the `count` cases that the seed chooses, unless every case was asked for. */
export const sampleCases = <Case>(cases: readonly Case[], count: number): readonly Case[] =>
  runsEveryCase ? cases : casesOfTurn(cases, count, seed)
