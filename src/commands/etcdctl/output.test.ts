import { expect, test } from "vitest"
import { humanBytes, jsonId, render, tookText } from "./output.ts"
import { shownKey } from "./registry-keys.ts"

test("sizes have a decimal only below 10", () => {
  expect([9, 999, 1_000, 9_940, 9_960, 2 ** 31].map(humanBytes)).toEqual([
    "9 B",
    "999 B",
    "1.0 kB",
    "9.9 kB",
    "10 kB",
    "2.1 GB",
  ])
})

test("durations are written as in Go", () => {
  expect([999, 1_000, 999_999, 1_000_000].map(tookText)).toEqual(["999µs", "1ms", "999.999ms", "1s"])
})

test("JSON has all 64 bits of an ID", () => {
  expect(render("json", { json: [jsonId("ffffffffffffffff")] })).toBe("[18446744073709551615]\n")
})

test.each([
  ["ingresses", "ingress"],
  ["replicationcontrollers", "controllers"],
  ["ingressclasses", "ingressclasses"],
  ["endpointslices", "endpointslices"],
])("%s are shown under /registry/%s", (plural, prefix) => {
  expect(shownKey(`/registry/${plural}/a`)).toBe(`/registry/${prefix}/a`)
})
