// Fits the chart's texts into the room that they have.
import type { HistoryMark, Lane, MarkType } from "../../../worker/protocol/history.ts"

/** An estimate for Inter at 12 px, so that the layout needs no browser. */
export const labelWidth = (text: string): number =>
  Array.from(text).reduce(
    (sum, each) =>
      sum + (/[ .,:;·'|ijlIftr()/]/.test(each) ? 3.9 : /[A-Zmw]/.test(each) ? 8.8 : each > "\u2000" ? 12 : 7.1),
    0,
  )

/** A text and the place of its middle. */
export interface CentredLabel {
  readonly middle: number
  readonly text: string
}

/** A badge is this much wider than its text on each side. */
export const badgePadding = 8

export const isUnderBadge = (label: CentredLabel, badge: CentredLabel): boolean =>
  Math.abs(label.middle - badge.middle) < (labelWidth(label.text) + labelWidth(badge.text)) / 2 + badgePadding

/** The text, or its start with an ellipsis. Empty if hardly any of it fits. */
export function fitLabel(text: string, width: number): string {
  if (labelWidth(text) <= width) return text
  let start = text.slice(0, Math.max(0, width / 4))
  while (start.length > 0 && labelWidth(`${start}…`) > width) start = start.slice(0, -1)
  return start.length < 3 ? "" : `${start.trimEnd()}…`
}

/** Keeps the end of a name, which tells the Pods of a workload apart. */
export function laneLabel({ name, type, group }: Lane, width: number): string {
  if (type === "service") return fitLabel(`svc/${name}`, width)
  const suffix = name.slice(name.lastIndexOf("-") + 1)
  const workload = group.slice(group.lastIndexOf("/") + 1)
  // A Job that was created from a CronJob by hand has a name of its own, and so have its Pods.
  const hasGeneratedMiddle =
    type === "pod" && /^(deployments|cronjobs)\//.test(group) && name.startsWith(`${workload}-`)
  const prefix = hasGeneratedMiddle ? `${workload}-…` : undefined
  const whole = prefix ? prefix + suffix : name
  if (labelWidth(whole) <= width || type === "value" || suffix === name) return fitLabel(whole, width)
  return fitLabel(fitLabel(prefix ?? name, width - suffix.length * 8.8) + suffix, width)
}

export interface PlacedLabel {
  readonly x: number
  readonly text: string
}

export type Box = Readonly<Record<"x" | "y" | "width" | "height", number>>

/** What a label takes of the bar that it is written in. */
export const labelBox = ({ x, text }: PlacedLabel, y: number, height: number): Box => ({
  x: x - 2,
  y,
  width: labelWidth(text) + 4,
  height,
})

const markRadius = 5
const padding = 5

/** A mark that would cover one of another type moves just to the right of it. Of crowded ones, some still overlap. */
export function markPositions(
  marks: readonly Pick<HistoryMark, "at" | "type">[],
  x: (at: number) => number,
): readonly number[] {
  const pitch = 2 * markRadius + 2
  let last: { readonly x: number; readonly type: MarkType } | undefined
  return marks.map(({ at, type }) => {
    if (type === "sigterm") return x(at)
    const free = last ? last.x + (last.type === type ? 0 : pitch) : 0
    last = { x: Math.max(x(at), Math.min(free, x(at) + 2 * pitch)), type }
    return last.x
  })
}

/** The first of the texts that fits between the marks of a span. Failing that, the last one is shortened. */
export function placeLabel(
  texts: readonly string[],
  start: number,
  end: number,
  marks: readonly number[],
): PlacedLabel | undefined {
  const inside = marks.filter((x) => x > start - markRadius && x < end + markRadius).toSorted((a, b) => a - b)
  const gaps = [start - markRadius, ...inside].map((from, i) => {
    const x = from + markRadius + padding
    return { x, width: Math.min(end, (inside[i] ?? Infinity) - markRadius) - x - 1 }
  })
  for (const text of texts) {
    const gap = gaps.find(({ width }) => labelWidth(text) <= width)
    if (gap) return { x: gap.x, text }
  }
  const [widest] = gaps.toSorted((a, b) => b.width - a.width)
  return widest && widest.width > 70 ? { x: widest.x, text: fitLabel(texts.at(-1) ?? "", widest.width) } : undefined
}

export interface ActionLabel extends PlacedLabel {
  readonly fullText: string
  readonly row: number
  readonly isLeftOfLine: boolean
}

/** Gives each action a row in which its text reaches no later action's line. Row 0 is the lowest. */
export function placeActionLabels(
  actions: readonly PlacedLabel[],
  right: number,
  rowsMax: number,
): readonly ActionLabel[] {
  const freeUntil = Array.from({ length: rowsMax }, () => right)
  const placed = actions.toReversed().map(({ x, text: fullText }, i): ActionLabel => {
    const previous = actions[actions.length - i - 2]
    const text = previous?.text === fullText ? "" : fullText
    const rooms = freeUntil.map((end) => end - x - 2 * padding)
    const fitting = rooms.findIndex((room) => text === "" || labelWidth(text) <= room)
    const row = fitting < 0 ? rooms.indexOf(Math.max(...rooms)) : fitting
    const roomOnLeft = x - (previous?.x ?? 0) - 2 * padding
    const isLeftOfLine = fitting < 0 && roomOnLeft > (rooms[row] ?? 0)
    const fitted = fitLabel(text, isLeftOfLine ? roomOnLeft : (rooms[row] ?? 0))
    freeUntil.fill(isLeftOfLine ? x - labelWidth(fitted) - padding : x, 0, row + 1)
    return { x, text: fitted, fullText, row, isLeftOfLine }
  })
  return placed.toReversed()
}
