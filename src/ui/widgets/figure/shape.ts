// The shape of a line, as the eye sees it: where it is level, rises, falls or has a gap.
import type { FigureText } from "./text.ts"

export type Samples = readonly (number | null)[]

/** `from` and `until` are indexes of samples. Neighbouring phases of an unbroken line share one. */
export interface Phase {
  readonly type: "steady" | "rose" | "fell" | "gap"
  readonly from: number
  readonly until: number
}

/** A change of less than this share of the figure's height is not worth a word. */
const visibleShare = 0.1

export const toleranceOf = (height: number): number => height * visibleShare

/** `height` is the range of values that the figure has room for. */
export function phasesOf(samples: Samples, height: number): readonly Phase[] {
  const phases: Phase[] = []
  for (let from = 0; from < samples.length;) {
    const isGap = samples[from] === null
    let until = from
    while (until + 1 < samples.length && (samples[until + 1] === null) === isGap) until++
    if (isGap) phases.push({ type: "gap", from, until })
    else phases.push(...unbrokenPhases((i) => samples[i] ?? 0, from, until, toleranceOf(height)))
    from = until + 1
  }
  return phases
}

type ValueAt = (index: number) => number

function unbrokenPhases(valueAt: ValueAt, from: number, until: number, tolerance: number): readonly Phase[] {
  const phases: Phase[] = []
  let start = from
  for (const end of cornersOf(valueAt, from, until, tolerance)) {
    const change = valueAt(end) - valueAt(start)
    const type = Math.abs(change) <= tolerance ? "steady" : change > 0 ? "rose" : "fell"
    const last = phases.at(-1)
    if (last?.type === type) phases[phases.length - 1] = { ...last, until: end }
    else phases.push({ type, from: start, until: end })
    start = end
  }
  return withExactEdges(phases, valueAt)
}

/** A change that starts gently starts where the level line before it ends, and not where it becomes steep. */
function withExactEdges(phases: readonly Phase[], valueAt: ValueAt): readonly Phase[] {
  const exact = [...phases]
  for (const [i, phase] of phases.entries()) {
    const next = exact[i + 1]
    if (phase.type !== "steady" || !next) continue
    const middle = Math.floor((phase.from + phase.until) / 2)
    const level = Array.from({ length: middle - phase.from + 1 }, (_, offset) => valueAt(phase.from + offset))
    const [low, high] = [Math.min(...level), Math.max(...level)]
    const hasLeft = (index: number): boolean => (next.type === "rose" ? valueAt(index) > high : valueAt(index) < low)
    let until = phase.until
    while (until > middle && hasLeft(until)) until--
    exact.splice(i, 2, { ...phase, until }, { ...next, from: until })
  }
  return exact
}

/** The ends of the straight pieces that follow a line to within `tolerance` (Ramer-Douglas-Peucker). */
function cornersOf(valueAt: ValueAt, from: number, until: number, tolerance: number): readonly number[] {
  let farthest = { index: from, distance: 0 }
  for (let index = from + 1; index < until; index++) {
    const straight = valueAt(from) + ((valueAt(until) - valueAt(from)) * (index - from)) / (until - from)
    const distance = Math.abs(valueAt(index) - straight)
    if (distance > farthest.distance) farthest = { index, distance }
  }
  if (farthest.distance <= tolerance) return [until]
  return [
    ...cornersOf(valueAt, from, farthest.index, tolerance),
    ...cornersOf(valueAt, farthest.index, until, tolerance),
  ]
}

export interface ShapeWords {
  readonly t: FigureText
  readonly valueText: (value: number) => string
  readonly timeText: (index: number) => string
}

const phasesMax = 6

/** Joins steps in one direction into one rise or fall. */
function withoutStairs(phases: readonly Phase[]): readonly Phase[] {
  const joined: Phase[] = []
  for (const phase of phases) {
    const [step, landing] = [joined.at(-2), joined.at(-1)]
    const goesOn = phase.type !== "gap" && step?.type === phase.type && landing?.type === "steady"
    if (goesOn) joined.splice(-2, 2, { ...phase, from: step.from })
    else joined.push(phase)
  }
  return joined
}

/** "0% until 12:04:05, then rose to 87% by 12:04:40, then stayed there until 12:06:10". */
export function shapeText(samples: Samples, height: number, words: ShapeWords): string {
  const { t, valueText, timeText } = words
  const exact = phasesOf(samples, height)
  const phases = exact.length > phasesMax ? withoutStairs(exact) : exact
  const valuesIn = (from: number, until: number): readonly number[] =>
    samples.slice(from, until + 1).filter((value) => value !== null)
  const textAt = (index: number): string => valueText(samples[index] ?? 0)
  const levelOf = ({ from, until }: Phase): string => {
    const sorted = valuesIn(from, until).toSorted((a, b) => a - b)
    const value = valueText(sorted[Math.floor(sorted.length / 2)] ?? 0)
    const [min = 0, max = 0] = [sorted[0], sorted.at(-1)]
    if (max - min > toleranceOf(height) / 2) return t("shape>between", { min: valueText(min), max: valueText(max) })
    return sorted.every((each) => valueText(each) === value) ? value : t("shape>about", { value })
  }
  const hasDrift = ({ from, until }: Phase): boolean =>
    valuesIn(from, until).some((value) => Math.abs(value - (samples[from] ?? 0)) > toleranceOf(height) / 2)
  const [first] = phases
  if (!first || (phases.length === 1 && first.type === "gap")) return t("shape>empty")
  if (phases.length === 1 && first.type === "steady") return t("shape>constant", { value: levelOf(first) })
  const described = phases.length > phasesMax ? phases.slice(0, 2) : phases
  const parts = described.flatMap((phase, i): readonly string[] => {
    const { type, from, until } = phase
    const isStart = i === 0 || phases[i - 1]?.type === "gap"
    if (type === "gap")
      return until === samples.length - 1
        ? [t("shape>ended", { from: timeText(from - 1) })]
        : [t("shape>gap", { until: timeText(until + 1) })]
    if (type === "steady")
      return [
        t(isStart || hasDrift(phase) ? "shape>steady" : "shape>stayed", {
          value: levelOf(phase),
          until: timeText(until),
        }),
      ]
    const start = isStart ? [t("shape>began", { value: textAt(from) })] : []
    return [...start, t(`shape>${type}`, { value: textAt(until), until: timeText(until) })]
  })
  const rest = phases[described.length]
  if (rest) {
    const values = valuesIn(rest.from, samples.length - 1)
    const last = samples.findLastIndex((value) => value !== null)
    const [min, max] = [Math.min(...values), Math.max(...values)].map(valueText)
    parts.push(t("shape>varied", { min, max, until: timeText(last), value: textAt(last) }))
  }
  return parts.join(t("shape>separator"))
}
