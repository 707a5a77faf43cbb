import { expect, test } from "vitest"
import type { ApiObject } from "../../../core/api/meta.ts"
import { seconds } from "../../../core/base/time.ts"
import { mebibyte } from "../../../machine/containers/resources/resting.ts"
import { changeCost, responseCost } from "./costs.ts"
import { grown, heldBytesOf, released, type HeapUse } from "./heap.ts"

const objects = (count: number, bytes: number): readonly ApiObject[] =>
  Array.from({ length: count }, () => ({ apiVersion: "v1", kind: "Pod", metadata: { name: "x".repeat(bytes) } }))
const pods = objects(600, 6_000)
const list = responseCost(600, pods, false)
const using = (activeBytes: number): HeapUse => ({ lastingBytes: 30 * mebibyte, activeBytes })

test("a list of 600 Pods costs about 46 ms", () => {
  expect(list.micros / 46_000).toBeCloseTo(1, 1)
})

test("a selector is cheaper than a whole list, and an index or a page is cheaper still", () => {
  const selected = responseCost(600, pods.slice(0, 10), false)
  expect(selected.micros).toBeLessThan(list.micros / 10)
  expect(responseCost(10, pods.slice(0, 10), false).micros).toBeLessThan(selected.micros)
})

test("large objects are expensive, except in a Table", () => {
  const large = objects(10, mebibyte)
  expect(responseCost(10, large, false).bytes).toBeGreaterThan(10 * mebibyte)
  expect(responseCost(10, large, true).bytes).toBeLessThan(mebibyte)
})

test("a change costs more for each watcher", () => {
  expect(changeCost(6_000, 1_000).micros).toBeGreaterThan(100 * changeCost(6_000, 1).micros)
})

test("100 lists add about 260 MiB if 20 run at once, and far less one by one", () => {
  const added = (atOnce: number): number => grown(0, 100 * list.bytes, using(atOnce * list.bytes)) / mebibyte
  expect(Math.abs(added(20) - 260)).toBeLessThan(26)
  expect(added(1)).toBeLessThan(80)
})

test("memory is released gradually, but not while it is in use", () => {
  expect(released(1_000, seconds(45), using(0))).toBe(500)
  expect(released(1_000, seconds(600), using(300))).toBe(300)
  expect(grown(1_000 * mebibyte, 1, using(0))).toBe(1_000 * mebibyte)
})

test("a new cluster stays at the resting usage", () => {
  expect(heldBytesOf(10 * mebibyte)).toBe(0)
})
