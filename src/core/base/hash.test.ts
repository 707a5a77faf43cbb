import { expect, test } from "vitest"
import { hashValue, cacheHash } from "./hash.ts"

test("a cached hash matches an equal value and differs from other values", () => {
  const metadata = (name: string): object => Object.freeze({ name, labels: Object.freeze({ app: "web" }) })
  const remembered = metadata("a")
  cacheHash(remembered)
  expect(hashValue(remembered)).toBe(hashValue(metadata("a")))
  expect(hashValue({ items: [remembered] })).not.toBe(hashValue({ items: [metadata("b")] }))
})

test("the hash depends on order and nesting", () => {
  const values: readonly unknown[] = [
    [],
    {},
    [null],
    [1, 2],
    [2, 1],
    [[1], 2],
    [1, [2]],
    [[1, 2]],
    { a: 1, b: 2 },
    { a: 2, b: 1 },
    { a: { b: 2 } },
    { 0: 1, 1: 2 },
  ]
  expect(new Set(values.map(hashValue)).size).toBe(values.length)
})
