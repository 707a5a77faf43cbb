import type { Text } from "../../../../messages/format.ts"
import type { ProbeMark } from "../../../../worker/protocol/marks.ts"
import { atEnd, phrase, row, text, type Row, type Span } from "../layout/content.ts"
import type { Sheet } from "../layout/sheet.ts"
import { rowWidth } from "../layout/typeset.ts"

type Results = Extract<Span, { type: "probe" }>["results"]

/** A higher threshold is only written as a number. */
const resultsMax = 5

/** A tick or a cross for each result in a row, and a circle for each that is missing to the threshold. */
function resultsOf({ state, streak }: ProbeMark): Results {
  const last = state === "notRun" ? "open" : state === "passing" ? "passed" : "failed"
  if (!streak || streak.threshold > resultsMax) return [last]
  return Array.from({ length: streak.threshold }, (_, i) => (i < streak.times ? last : "open"))
}

/** One probe, such as "Readiness ✕✕○ 2 of 3", in the longest form that fits. */
export function probeRow({ t, density }: Sheet, probe: ProbeMark, room: number): Row {
  const { id, kind, container = "", state, streak } = probe
  const isFailing = state === "failing"
  const results: Span = { type: "probe", id, results: resultsOf(probe), isFailing }
  const count = streak && text(t("marks>probe>count", streak), isFailing ? "problem" : "label", density.small)
  const [long = [], short = []] = (["long", "short"] as const).map((form) =>
    row(
      phrase(
        text(container && `${container}:`, "reference", density.small),
        text(t(`marks>probe>${kind}>${form}`), "muted", density.small),
      ),
      atEnd(phrase(results, count)),
    ),
  )
  return rowWidth(long) <= room ? long : short
}

export function probeText(t: Text, { kind, container, state, streak }: ProbeMark): string {
  const name = t(`marks>probe>${kind}>long`)
  const probe = container === undefined ? name : t("marks>probe>ofContainer", { probe: name, container })
  if (!streak) return t(`marks>probe>${state}`, { probe })
  return t(state === "passing" ? "marks>probe>passed" : "marks>probe>failed", { probe, ...streak })
}
