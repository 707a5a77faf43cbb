/** Replaces a match in a file of src/. */
export type Edit = readonly [file: string, pattern: RegExp, value: string]

const runtimeMillis = (operation: string, millis: number): Edit => [
  "machine/containers/delays.ts",
  new RegExp(`(?<=${operation}Micros: millis\\()[\\d_]+`),
  `${millis}`,
]

const laptopLatency: Edit = ["machine/net/places.ts", /(?<=edge: .*typical: )[\d_]+/, "12_000"]

/** The changes of timing that a later release might make. */
export const alterations = {
  slower: [runtimeMillis("sandbox", 1_200)],
  slowest: [runtimeMillis("sandbox", 2_700), runtimeMillis("start", 400), runtimeMillis("stop", 600), laptopLatency],
  faster: [runtimeMillis("sandbox", 10), runtimeMillis("start", 5), runtimeMillis("stop", 10)],
} as const

export type Timings = keyof typeof alterations
