import { execFileSync } from "node:child_process"
import type { Bench, Measurement } from "./bench.ts"

/** Measures another checkout. Undefined if the benchmark takes no baseline, or that checkout does not have it. */
export async function baselineOf(checkout: string, bench: Bench): Promise<Measurement | undefined> {
  if (bench.runIn) return bench.runIn(checkout)
  if (bench.speedup === undefined) return undefined
  const output = execFileSync(process.execPath, ["src/dev/bench/main.ts", "--json", bench.id], {
    cwd: checkout,
    encoding: "utf8",
  })
  const [row] = JSON.parse(output) as readonly Measurement[]
  return row && { value: row.value }
}

/** The target that a benchmark's speedup implies. Units such as "s/s" are rates, where more is better. */
export const aimAgainst = (baseline: number, speedup: number, unit: string): NonNullable<Bench["aim"]> =>
  unit.includes("/") ? { atLeast: baseline * speedup } : { atMost: baseline / speedup }
