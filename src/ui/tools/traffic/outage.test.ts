import { expect, it } from "vitest"
import { seconds } from "../../../core/base/time.ts"
import type { EventLogLine } from "../../../worker/protocol/protocol.ts"
import type { SpanView } from "../../../worker/protocol/traffic.ts"
import { endOf, lastOutage } from "./outage.ts"

/** The request counts for one second (a span), of which `failed` timed out at the endpoint `place`. */
const span = (at: number, failed = 0, place = "10.244.2.2:80"): SpanView => ({
  at: seconds(at),
  span: seconds(1),
  sent: 10,
  ok: { "2xx": 10 - failed },
  errors: failed > 0 ? { timeout: failed } : {},
  latency: {},
  endpoints: {},
  failing: failed > 0 ? { [place]: failed } : {},
})
const line = (at: number, subject: string): EventLogLine => ({
  id: at,
  at: seconds(at),
  event: at,
  say: "service/endpoints",
  about: { service: "web", count: 2 },
  subject,
  tone: "normal",
  interesting: false,
})

const spans = [
  span(1, 5, "10.244.9.9:80"),
  ...Array.from({ length: 10 }, (_, i) => span(2 + i)),
  span(12, 3),
  span(13, 4),
  span(14),
  span(15, 2),
  span(16),
  span(17),
]

it("reports the last outage, its endpoints, and whether it is ongoing", () => {
  expect(lastOutage({ spans: spans.slice(1, 5) }, seconds(6))).toBeUndefined()
  expect(lastOutage({ spans }, seconds(18))).toEqual({
    from: seconds(12),
    until: seconds(16),
    isOngoing: true,
    failed: 9,
    failedInDns: 0,
    failedAtEndpoints: 9,
    onlyTimeouts: true,
    endpoints: ["10.244.2.2:80"],
  })
  expect(lastOutage({ spans }, seconds(21))).toMatchObject({ isOngoing: false, failed: 9 })
  // After a rewind, later failures have not happened yet.
  expect(lastOutage({ spans }, seconds(9))).toMatchObject({
    from: seconds(1),
    isOngoing: false,
    endpoints: ["10.244.9.9:80"],
  })
})

it("finds the endpoint change that ended an outage, although pending requests timed out later", () => {
  const outage = lastOutage({ spans }, seconds(30))
  const lines = [
    line(2, "services/default/web"),
    line(13, "services/default/web"),
    line(14, "services/default/other"),
    line(20, "services/default/web"),
  ]
  expect(outage && endOf(outage, { timeoutMillis: 2_000 }, "services/default/web", lines)?.at).toBe(seconds(13))
  expect(
    outage && endOf({ ...outage, isOngoing: true }, { timeoutMillis: 2_000 }, "services/default/web", lines),
  ).toBeUndefined()
})

it("does not attribute failed DNS lookups to a Pod or its Service", () => {
  const lookups = { ...span(13), errors: { dns: 10 } }
  expect(lastOutage({ spans: [span(12, 3), lookups] }, seconds(30))).toMatchObject({
    failed: 13,
    failedInDns: 10,
    failedAtEndpoints: 3,
  })
  const outage = lastOutage({ spans: [lookups] }, seconds(30))
  expect(outage && endOf(outage, { timeoutMillis: 2_000 }, "web", [line(13, "web")])).toBeUndefined()
})
