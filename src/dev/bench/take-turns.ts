import type { Measurement } from "./bench.ts"

/**
 * Measures two sides once in each round, and returns their means. The order is A B, B A and so on, so that a computer
 * whose speed drifts favours neither.
 */
export function takeTurns(rounds: number, a: () => Measurement, b: () => Measurement): [Measurement, Measurement] {
  const ofA: Measurement[] = []
  const ofB: Measurement[] = []
  const turns = [() => ofA.push(a()), () => ofB.push(b())]
  for (let round = 0; round < rounds; round++) for (const turn of round % 2 === 0 ? turns : turns.toReversed()) turn()
  return [meanOf(ofA), meanOf(ofB)]
}

function meanOf(runs: readonly Measurement[]): Measurement {
  const names = Object.keys(runs[0]?.beside ?? {})
  return {
    value: mean(runs.map(({ value }) => value)),
    beside: Object.fromEntries(names.map((name) => [name, mean(runs.flatMap(({ beside }) => beside?.[name] ?? []))])),
  }
}

const mean = (values: readonly number[]): number => values.reduce((sum, value) => sum + value, 0) / values.length
