/** A measured value, with secondary figures such as a cold run or counts by kind. */
export interface Measurement {
  readonly value: number
  readonly beside?: Readonly<Record<string, number>>
  /** The target, if it is known only after measuring. */
  readonly aim?: Bench["aim"]
}

/** A benchmark. Each has its own file and is listed in main.ts. */
export interface Bench {
  /** Stable, so that runs can be compared. */
  readonly id: string
  readonly title: string
  readonly unit: string
  /** The target for the value. Without one, the value is only reported. */
  readonly aim?: { readonly atLeast: number } | { readonly atMost: number }
  /** With `--baseline`, the target is to be this many times faster than the same benchmark in that checkout. */
  readonly speedup?: number
  /** It takes minutes, so it runs only when named. A smaller benchmark measures the same thing. */
  readonly long?: true
  run(): Measurement | Promise<Measurement>
  /** Measures another checkout by the same method. Without it, a baseline comes from that checkout's own benchmark. */
  runIn?(checkout: string): Promise<Measurement>
}

/** Whether `value` meets the target; null if there is none. */
export function meets(aim: Bench["aim"], value: number): boolean | null {
  if (!aim) return null
  return "atLeast" in aim ? value >= aim.atLeast : value <= aim.atMost
}
