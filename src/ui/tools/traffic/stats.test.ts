import { expect, it } from "vitest"
import { micros, seconds } from "../../../core/base/time.ts"
import type { FlowView, SpanView } from "../../../worker/protocol/traffic.ts"
import { openCatalogue } from "../../../messages/catalogue.ts"
import { translateMessage } from "../../../messages/format.ts"
import { mergeFlows, noFlows } from "../../cluster/engine/flows.ts"
import { seriesOf, recentStatsOf, latencyText, outcomeText, rowsOf, shareText } from "./stats.ts"
import { flowHistory } from "./flow-history.ts"
import { emptyFlow } from "../../cluster/fixtures/empty-views.ts"

openCatalogue()

const span = (at: number, ok: number, errors: Readonly<Record<string, number>> = {}): SpanView => ({
  at: seconds(at),
  span: micros(100_000),
  sent: ok,
  ok: { "2xx": ok },
  errors,
  latency: { 14_335: ok },
  endpoints: {},
  failing: {},
})
const flow = (spans: readonly SpanView[], reset = false): FlowView => ({ ...emptyFlow, reset, spans })

it("summarizes the last ten seconds", () => {
  expect(
    outcomeText(
      translateMessage,
      recentStatsOf(flow([span(5, 50, { timeout: 50 }), span(65, 94, { timeout: 6 })]), seconds(70)),
    ),
  ).toMatch(/^94% of requests succeed, 6% time out; p95 14 ms, not counting 6 failed requests$/)
  expect(outcomeText(translateMessage, recentStatsOf(flow([span(65, 94)]), seconds(70)))).toMatch(
    /^all requests succeed; p95/,
  )
  expect(outcomeText(translateMessage, recentStatsOf(flow([span(65, 0, { dns: 3 })]), seconds(70)))).toBe(
    "no requests succeed, 100% fail DNS lookup",
  )
  expect(outcomeText(translateMessage, recentStatsOf(flow([]), seconds(70)))).toBeUndefined()
  // A span at or after the given time belongs to the next window.
  expect(recentStatsOf(flow([span(60, 10), span(65, 10), span(70, 10)]), seconds(70)).answered).toBe(20)
})

it("never rounds a partial share to 0% or 100%", () => {
  expect([shareText(1, 1_000), shareText(999, 1_000), shareText(1_000, 1_000), shareText(0, 10)]).toEqual([
    "1",
    "99",
    "100",
    "0",
  ])
})

it("aggregates spans into steps, including empty ones, and omits the incomplete last step", () => {
  const series = seriesOf([span(1, 5), span(1.5, 5), span(3, 10), span(4, 3)], seconds(4.5), seconds(60))
  expect(series.map(({ at, answered }) => [at / 1_000_000, answered])).toEqual([
    [1, 10],
    [2, 0],
    [3, 10],
  ])
})

it("keeps table rows for seconds with failures, however old", () => {
  const spans = Array.from({ length: 200 }, (_, i) => [
    span(i, 5, i === 20 || i === 22 ? { timeout: 3 } : {}),
    span(i + 0.5, 5),
  ]).flat()
  const rows = rowsOf(spans, seconds(200)).map(({ at, answered, failed }) => [at / 1_000_000, answered, failed])
  expect(rows).toHaveLength(62)
  expect(rows[0]).toEqual([199, 10, 0])
  expect(rows.slice(-3)).toEqual([
    [140, 10, 0],
    [22, 10, 3],
    [20, 10, 3],
  ])
  expect(rowsOf([], seconds(5))).toEqual([])
})

it("appends new request counts (spans) to earlier ones, and drops the request streams (flows) that were removed", () => {
  const first = mergeFlows(noFlows, { ids: ["web"], flows: [flow([span(1, 1)], true)] })
  const next = mergeFlows(first, { ids: ["web"], flows: [flow([span(2, 1)])] })
  expect(next.get("web")?.spans.length).toBe(2)
  expect(mergeFlows(next, { ids: ["web"], flows: [flow([span(9, 1)], true)] }).get("web")?.spans.length).toBe(1)
  expect(mergeFlows(next, undefined)).toBe(next)
  expect(mergeFlows(next, { ids: [], flows: [] }).size).toBe(0)
})

it("formats latencies with two or three digits", () => {
  expect([340, 1_240, 12_400, 2_000_000].map(latencyText)).toEqual(["340 µs", "1.2 ms", "12 ms", "2.0 s"])
})

it("turns a flow into a history, with a gap in the latency where nothing was answered", () => {
  const spans = [span(1, 5), span(2, 0, { timeout: 3 }), span(9, 1)]
  const { traffic, plots } = flowHistory(translateMessage, flow(spans), [], seconds(3))
  expect(traffic).toMatchObject([{ succeeded: 5, failed: 3, counts: [{ from: 1 }, { from: 2, failed: 3 }] }])
  expect(plots?.[0]?.points.map(([, value]) => value)).toEqual([expect.any(Number), null])
})
