// Breaks a card's rows into lines. The page draws exactly these lines, so a card's height is known without measuring.
import { unreachable } from "../../../../core/base/assert.ts"
import type { BadgeSpan, Phrase, Row, Span, TextSpan, Tone } from "./content.ts"
import { textSizeMin } from "./density.ts"
import { textWidth } from "./text-width.ts"

export interface Line {
  readonly phrases: readonly Phrase[]
  readonly height: number
  /** Aligns a continued text with its start, after an icon. */
  readonly indent: number
}

const heavyTones: ReadonlySet<Tone> = new Set([
  "name",
  "problemName",
  "recededName",
  "label",
  "problem",
  "affected",
  "link",
])

export const spanGap = 4
export const phraseGap = 6
export const statusSize = 12
export const probePitch = 10
/** Between the wanted slots and any others. */
export const surplusGap = 6
/** A longer text, such as a runtime's error, ends in an ellipsis. A name may take more lines. */
const linesMaxOf = (spans: readonly Span[]): number =>
  spans.some((span) => span.type === "text" && span.tone === "name") ? 10 : 4

export function spanWidth(span: Span): number {
  switch (span.type) {
    case "text":
      return Math.max(
        span.widthMin ?? 0,
        textWidth(span.text, span.size, heavyTones.has(span.tone) ? "bold" : "regular") +
          textWidth(span.rest ?? "", span.size),
      )
    case "badge":
      return (
        textWidth(span.text, textSizeMin, span.tone === "new" || span.tone === "fault" ? "bold" : "regular") +
        (span.tone === "flag" ? 10 : 8) +
        (span.icon ? statusSize + spanGap : 0)
      )
    case "icon":
    case "ring":
      return span.size
    case "status":
      return statusSize
    case "bar":
      return 28
    case "add-node":
      // It lies over the text before it, and takes no space.
      return -spanGap
    case "log-entry":
      return 8
    case "slots":
      return span.slots.length * span.pitch - 2 + (span.slots.length > span.wanted ? surplusGap : 0)
    case "steps":
      return 11 * span.steps - 1
    case "probe":
      return probePitch * span.results.length
    case "countdown":
    case "silence":
    case "tally":
    case "heartbeat":
    case "seen":
      return span.width
    default:
      return unreachable(span)
  }
}

export const lineHeightOf = (size: number): number => 2 * Math.round(size * 0.7)

function spanHeight(span: Span): number {
  if (span.type === "text" || span.type === "heartbeat" || span.type === "tally") return lineHeightOf(span.size)
  if (span.type === "slots") return Math.max(span.height + 4, lineHeightOf(textSizeMin))
  if (span.type === "icon" || span.type === "ring") return span.size
  if (span.type === "log-entry") return 24
  return span.type === "badge" && (span.tone === "flag" || span.tone === "fault") ? 22 : lineHeightOf(textSizeMin)
}

const sum = (widths: readonly number[], gap: number): number =>
  widths.reduce((total, width) => total + width + gap, widths.length > 0 ? -gap : 0)

const phraseWidth = ({ spans }: Phrase): number => sum(spans.map(spanWidth), spanGap)

export const rowWidth = (phrases: Row): number => sum(phrases.map(phraseWidth), phraseGap)

function lineOf(phrases: readonly Phrase[], indent = 0): Line {
  return { phrases, indent, height: Math.max(...phrases.flatMap(({ spans }) => spans.map(spanHeight))) }
}

/** The lines of these rows at this width. */
export function typeset(rows: readonly Row[], width: number): readonly Line[] {
  const lines: Line[] = []
  for (const phrases of rows) {
    let open: Line | undefined
    for (const next of phrases) {
      if (open && open.indent + rowWidth([...open.phrases, next]) <= width)
        lines[lines.length - 1] = lineOf([...open.phrases, next], open.indent)
      else {
        // Text that wraps to a new line starts at the left, like the line above.
        const wrapped = open && next.align === "end" && next.anchor === undefined ? { ...next, align: undefined } : next
        lines.push(...(phraseWidth(next) <= width ? [lineOf([wrapped])] : breakPhrase(wrapped, width)))
      }
      open = lines.at(-1)
    }
  }
  return lines
}

function breakPhrase({ spans, ...options }: Phrase, width: number): readonly Line[] {
  const [first] = spans
  const linesMax = linesMaxOf(spans)
  const indent = first?.type === "icon" || first?.type === "status" ? spanWidth(first) + spanGap : 0
  const lines: Span[][] = [[]]
  const roomLeft = (): number => {
    const used = sum((lines.at(-1) ?? []).map(spanWidth), spanGap)
    return width - (lines.length > 1 ? indent : 0) - (used > 0 ? used + spanGap : 0)
  }
  for (const span of spans) {
    let rest: Span | undefined = span
    while (rest && lines.length <= linesMax) {
      const isAtStart = lines.at(-1)?.length === (lines.length === 1 && indent > 0 ? 1 : 0)
      const [head, tail]: Split = spanWidth(rest) <= roomLeft() ? [rest, undefined] : split(rest, roomLeft(), isAtStart)
      if (head) lines.at(-1)?.push(head)
      if (tail) lines.push([])
      rest = tail
    }
  }
  const shown = lines.slice(0, linesMax)
  const last = shown.at(-1)?.at(-1)
  if (lines.length > linesMax && last?.type === "text")
    shown.at(-1)?.splice(-1, 1, { ...last, text: `${last.text.slice(0, -4)}…` })
  return shown.map((each, i) => lineOf([i === 0 ? { ...options, spans: each } : { spans: each }], i === 0 ? 0 : indent))
}

type Split = readonly [head: Span | undefined, tail: Span | undefined]

/** Where a text may break, from best to worst: at a space, within a name or path, in camel case, anywhere. */
const breaks = [/(?<= )/, /(?<=[ ./=,:-])/, /(?<=[a-z ./=,:-])(?=[A-Z][a-z])/, /(?:)/u]

/** Splits off as much of a span as fits. Words are broken only if the span starts the line. */
function split(span: Span, room: number, isAtStart: boolean): Split {
  // Slots are counted at a glance, so they get narrower instead of wrapping.
  if (span.type === "slots" && isAtStart)
    return [{ ...span, pitch: span.pitch - Math.ceil((spanWidth(span) - room) / span.slots.length) }, undefined]
  if (span.type !== "text" && span.type !== "badge") return isAtStart ? [span, undefined] : [undefined, span]
  const part = (content: string): TextSpan | BadgeSpan =>
    span.type === "text" ? { ...span, text: content.trimEnd(), rest: undefined } : { ...span, text: content.trimEnd() }
  if (isAtStart && span.type === "text" && span.rest && spanWidth(part(span.text)) <= room)
    return [part(span.text), { ...span, text: span.rest, rest: undefined, tone: "muted" }]
  for (const pattern of isAtStart ? breaks : breaks.slice(0, 1)) {
    let head = ""
    for (const piece of span.text.split(pattern).slice(0, -1)) {
      if (spanWidth(part(head + piece)) > room) break
      head += piece
    }
    const tail = { ...span, text: span.text.slice(head.length) }
    if (head !== "") return [part(head), tail.type === "badge" ? { ...tail, icon: undefined } : tail]
  }
  return isAtStart ? [span, undefined] : [undefined, span]
}
