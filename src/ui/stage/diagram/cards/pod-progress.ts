import type { Text } from "../../../../messages/format.ts"
import type { PodProgress, Starting, Stopping } from "../../../../worker/protocol/marks.ts"
import { atEnd, phrase, row, text, type Row, type Span } from "../layout/content.ts"
import { level } from "../layout/density.ts"
import type { Sheet } from "../layout/sheet.ts"
import { textWidth } from "../layout/text-width.ts"
import { rowWidth, spanGap, statusSize } from "../layout/typeset.ts"

/** One line about a Pod that is starting or stopping, in the longest form that fits. */
export function progressRow(sheet: Sheet, progress: PodProgress | undefined, room: number): Row {
  if (!progress || sheet.density.level === level.packed) return []
  const forms = progress.type === "starting" ? startingForms(sheet, progress) : stoppingForms(sheet, progress)
  return forms.find((form) => rowWidth(form) <= room) ?? forms.at(-1) ?? []
}

function startingForms({ t, density }: Sheet, { stage, step, steps, container }: Starting): readonly Row[] {
  const [long, short] = (["long", "short"] as const).map((form) =>
    phrase(text(t(`marks>start>${stage}>${form}`, { container }), "plain", density.small)),
  )
  const bar = atEnd(phrase({ type: "steps", step, steps }))
  return [row(long, bar), row(short, bar), row(short)]
}

function stoppingForms({ t, density }: Sheet, { stage, until, graceSeconds }: Stopping): readonly Row[] {
  const [long, short] = (["long", "short"] as const).map((form) =>
    phrase(text(t(`marks>stop>${stage}>${form}`), "plain", density.small)),
  )
  if (until === undefined) return [row(long), row(short)]
  const countdown = (wording: CountdownSpan["wording"]): Row => {
    const widest = t(`marks>countdown>${wording}`, { seconds: "4".repeat(String(graceSeconds).length) })
    const width = statusSize + spanGap + textWidth(widest, density.small, "bold")
    return [atEnd(phrase({ type: "countdown", until, graceSeconds, wording, width }))]
  }
  return [
    row(long, ...countdown(stage === "sigterm" ? "kill" : "left")),
    row(long, ...countdown("left")),
    row(long, ...countdown("bare")),
    row(short, ...countdown("bare")),
  ]
}

type CountdownSpan = Extract<Span, { type: "countdown" }>

/** The same for a card's accessible name. It leaves out the seconds that are left, which would be announced. */
export function progressText(t: Text, progress: PodProgress | undefined): string {
  if (!progress) return ""
  if (progress.type === "starting") return t(`marks>start>${progress.stage}>long`, { container: progress.container })
  return t(`marks>stop>${progress.stage}>spoken`, { seconds: progress.graceSeconds })
}
