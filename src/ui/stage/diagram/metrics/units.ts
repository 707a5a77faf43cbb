import type { GraphUnit } from "../../../../worker/protocol/metrics.ts"

/** Three significant digits, without trailing zeros. */
const rounded = (value: number): string =>
  String(Math.abs(value) >= 1_000 ? Math.round(value) : Number(value.toPrecision(3)))

function withPrefix(value: number, base: number, prefixes: readonly string[]): string {
  const power = Math.max(
    0,
    prefixes.findLastIndex((_, i) => Math.abs(value) >= base ** i),
  )
  return `${rounded(value / base ** power)}${prefixes[power]}`
}

const plain = (value: number): string => withPrefix(value, 1_000, ["", "k", "M", "G", "T", "P", "E"])

/** CPU and memory are written as in a Pod's requests and limits. */
const formats: Readonly<Record<GraphUnit, (value: number) => string>> = {
  number: plain,
  rate: (value) => `${plain(value)}/s`,
  ratio: (value) => `${rounded(value * 100)}%`,
  seconds: (value) => (value < 1 ? `${rounded(value * 1_000)} ms` : `${rounded(value)} s`),
  cores: (value) => (value < 1 ? `${rounded(value * 1_000)}m` : rounded(value)),
  bytes: (value) => withPrefix(value, 1_024, ["", "Ki", "Mi", "Gi", "Ti"]),
}

/** Without a floor, noise would fill the graph. */
const topMin: Partial<Record<GraphUnit, number>> = { ratio: 0.1, rate: 1, cores: 0.01 }

/** The ends of the vertical axis for these values. */
export const valueRange = (unit: GraphUnit, min: number, max: number): [bottom: number, top: number] => [
  Math.min(0, min * 1.25),
  Math.max(max * 1.25, topMin[unit] ?? 0) || 1,
]

export const valueText = (value: number, unit: GraphUnit): string => formats[unit](value)
