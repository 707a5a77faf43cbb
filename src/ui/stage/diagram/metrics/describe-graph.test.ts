import { expect, test } from "vitest"
import { seconds, type Micros } from "../../../../core/base/time.ts"
import { openCatalogue } from "../../../../messages/catalogue.ts"
import type { GraphSeries, Release } from "../../../../worker/protocol/metrics.ts"
import type { FigureDescription } from "../../../widgets/figure/description.ts"
import { figureText as t } from "../../../widgets/figure/text.ts"
import { describeGraph } from "./describe-graph.ts"

openCatalogue()

const timeText = (at: Micros): string => `${at / seconds(1)} s`

function describe(series: readonly GraphSeries[], releases: readonly Release[] = []): FigureDescription {
  const times = (series[0]?.values ?? []).map((_, i) => seconds(10 * i))
  const axis = { from: seconds(0), until: times.at(-1) ?? seconds(0), times, releases }
  return describeGraph(
    { name: "Errors", graph: { query: "", unit: "ratio", series }, axis, marks: [] },
    { t, timeText },
  )
}

const failing = (name: string, top: number): GraphSeries => ({ name, values: [0, 0, 0, top, top, top] })
const commit = (at: number): Release => ({
  at: seconds(at),
  key: "",
  workload: "",
  images: "",
  commit: { hash: "abc", subject: "Break it" },
})

test("lines that overlap get one sentence, and commits are given by time, without blame", () => {
  const { sentences, columns, rows } = describe([failing("/", 0.85), failing("/cart", 0.89)], [commit(12), commit(18)])
  expect(sentences).toEqual([
    "Errors, from 0 s to 50 s.",
    "All 2 series (/, /cart), on average: 0% until 20 s, then rose to 87% by 30 s, then stayed there until 50 s.",
    "2 commits are marked at 12 s, 18 s.",
  ])
  expect([columns, ...rows]).toEqual([
    ["Time", "/", "/cart"],
    ["0 s", "0%", "0%"],
    ["20 s", "0%", "0%"],
    ["30 s", "85%", "89%"],
    ["50 s", "85%", "89%"],
  ])
})

test("the line that differs from the others comes first", () => {
  expect(describe([failing("/", 0), failing("/cart", 0.5), failing("/help", 0)]).sentences.slice(1)).toEqual([
    "/cart: 0% until 20 s, then rose to 50% by 30 s, then stayed there until 50 s.",
    "/, /help: constant at 0%.",
  ])
})

test("many restless lines still give a short text and a short table", () => {
  const series = Array.from({ length: 20 }, (_, n) => ({
    name: `pod-${n}`,
    values: Array.from({ length: 240 }, (__, i) => (i % (n + 2) === 0 ? 1 : 0)),
  }))
  const { sentences, columns, rows } = describe(series)
  expect(sentences.at(-1)).toBe("16 more series are not described.")
  expect(columns).toHaveLength(7)
  expect(rows.length).toBeLessThanOrEqual(10)
})
