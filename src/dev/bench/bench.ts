/**
 * A measured value. `beside` has secondary figures, such as the result before the JIT has warmed up or counts by kind.
 */
export interface Measurement {
  readonly value: number
  readonly beside?: Readonly<Record<string, number>>
  /** The target, if it is known only after measuring. */
  readonly aim?: Bench["aim"]
}

/** A benchmark. Each has its own file and is listed in main.ts. */
export interface Bench {
  /** The name that selects it on the command line. It must stay stable, so that runs can be compared. */
  readonly id: string
  readonly title: string
  readonly unit: string
  /** The target for the value. Without one, the value is only reported. */
  readonly aim?: { readonly atLeast: number } | { readonly atMost: number }
  /**
   * Sets the target against the last release, whose checkout `--baseline=DIR` names. 0 means no slower than that
   * release, 0.05 at most 5% slower, and -0.4 at most 0.6 of its cost.
   */
  readonly slowdownMax?: number
  /**
   * Set if the benchmark takes minutes, in which case it runs only when named on the command line. A smaller benchmark
   * measures the same thing.
   */
  readonly long?: true
  run(): Measurement | Promise<Measurement>
  /** Measures another checkout by the same method. Without it, a baseline comes from that checkout's own benchmark. */
  runIn?(checkout: string): Promise<Measurement>
}

/** The target that a baseline implies. Units such as "s/s" are rates, where more is better. */
export function aimAgainst(baseline: number, slowdownMax: number, unit: string): NonNullable<Bench["aim"]> {
  const factor = 1 + slowdownMax
  return unit.includes("/") ? { atLeast: baseline / factor } : { atMost: baseline * factor }
}

/** Whether `value` meets the target; null if there is none. */
export function meets(aim: Bench["aim"], value: number): boolean | null {
  if (!aim) return null
  return "atLeast" in aim ? value >= aim.atLeast : value <= aim.atMost
}
