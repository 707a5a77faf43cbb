import { expect, test } from "vitest"
import { micros } from "../../core/base/time.ts"
import { latencySlot, percentile } from "./buckets.ts"

test("a percentile is within 2% of the latency, from a microsecond to half an hour", () => {
  for (let latency = 1; latency < 1_800_000_000; latency = Math.ceil(latency * 1.007)) {
    const reported = Number(percentile({ [latencySlot(micros(latency))]: 1 }, 500))
    expect(Math.abs(reported / latency - 1)).toBeLessThan(0.02)
  }
})

test("a percentile is the latency that this share of the responses does not exceed", () => {
  const latencies = { 1_000: 95, 50_000: 5 }
  expect([500, 950, 951].map((permille) => percentile(latencies, permille))).toEqual([1_000, 1_000, 50_000])
  expect(percentile({}, 500)).toBeUndefined()
})
