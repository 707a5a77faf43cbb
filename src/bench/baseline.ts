import { execFileSync } from "node:child_process"
import type { Bench } from "./bench.ts"

/** Runs a benchmark in another checkout. Undefined if that checkout does not have it. */
export function baselineOf(checkout: string, { id }: Bench): number | undefined {
  const output = execFileSync(process.execPath, ["src/bench/main.ts", "--json", id], {
    cwd: checkout,
    encoding: "utf8",
  })
  const rows = JSON.parse(output) as readonly { readonly value: number }[]
  return rows[0]?.value
}

/** The target that a benchmark's speedup implies. Units such as "s/s" are rates, where more is better. */
export const aimAgainst = (baseline: number, speedup: number, unit: string): NonNullable<Bench["aim"]> =>
  unit.includes("/") ? { atLeast: baseline * speedup } : { atMost: baseline / speedup }
