import { expect, test } from "vitest"
import type { ApiObject } from "../../../core/api/meta.ts"
import { seconds } from "../../../core/base/time.ts"
import { mebibyte } from "../../../machine/containers/resources/resting.ts"
import { cachedBytes, changeCost, responseCost } from "./costs.ts"
import { grown, heldBytesOf, released, type HeapUse } from "./heap.ts"

const objects = (count: number, bytes: number): readonly ApiObject[] =>
  Array.from({ length: count }, () => ({ apiVersion: "v1", kind: "Pod", metadata: { name: "x".repeat(bytes) } }))
const pods = objects(600, 6_000)
const list = responseCost(600, pods, "streamed")
const using = (activeBytes: number): HeapUse => ({ lastingBytes: 30 * mebibyte, activeBytes })

test("a list of 600 Pods takes 30 to 50 ms of CPU, as on the reference", () => {
  expect(list.micros).toBeGreaterThan(30_000)
  expect(list.micros).toBeLessThan(50_000)
})

test("a selector is cheaper than a whole list, and an index or a page is cheaper still", () => {
  const selected = responseCost(600, pods.slice(0, 10), "streamed")
  expect(selected.micros).toBeLessThan(list.micros / 10)
  expect(responseCost(10, pods.slice(0, 10), "streamed").micros).toBeLessThan(selected.micros)
})

test("large objects are expensive, except in a Table", () => {
  const large = objects(10, mebibyte)
  expect(responseCost(10, large, "streamed").bytes).toBeGreaterThan(mebibyte)
  expect(responseCost(10, large, "summary").bytes).toBeLessThan(mebibyte)
})

test("a change costs more for each watcher", () => {
  expect(changeCost(6_000, 1_000).micros).toBeGreaterThan(100 * changeCost(6_000, 1).micros)
})

// The reference's figures are in docs/cluster/resources.md. Its 600 Pods are 1.8 MB of JSON, or 3,000 bytes each.
// `size` is an object's size in memory, which `bytesOfObject` estimates at about twice that for a Pod.
test.each([
  { count: 600, size: 6_000, lists: 100, atOnce: 20, encoding: "streamed", measured: 130 },
  { count: 600, size: 6_000, lists: 100, atOnce: 20, encoding: "pretty", measured: 300 },
  { count: 50, size: 786_432, lists: 20, atOnce: 20, encoding: "streamed", measured: 160 },
  { count: 50, size: 786_432, lists: 20, atOnce: 20, encoding: "pretty", measured: 2_750 },
  { count: 50, size: 786_432, lists: 40, atOnce: 40, encoding: "streamed", measured: 270 },
  { count: 50, size: 786_432, lists: 40, atOnce: 40, encoding: "pretty", measured: 5_550 },
] as const)("$atOnce $encoding lists of $count objects add about $measured MiB", (row) => {
  const { count, size, lists, atOnce, encoding, measured } = row
  const { bytes, garbageBytes } = responseCost(count, objects(count, size), encoding)
  const use: HeapUse = { lastingBytes: count * cachedBytes(size), activeBytes: atOnce * bytes }
  const added = grown(0, lists * (bytes + garbageBytes), use) / mebibyte
  expect(Math.abs(added / measured - 1)).toBeLessThan(0.15)
})

test("lists one by one add far less than many at once", () => {
  expect(grown(0, 100 * list.bytes, using(list.bytes))).toBeLessThan(80 * mebibyte)
})

test("memory is released gradually, but not while it is in use", () => {
  expect(released(1_000, seconds(45), using(0))).toBe(500)
  expect(released(1_000, seconds(600), using(300))).toBe(300)
  expect(grown(1_000 * mebibyte, 1, using(0))).toBe(1_000 * mebibyte)
})

test("a new cluster stays at the resting usage", () => {
  expect(heldBytesOf(10 * mebibyte)).toBe(0)
})
