import { expect, test } from "vitest"
import { bytesMax, megabytes, checkLimits } from "./limits.ts"

test("accepts a megabyte, but not one byte more", () => {
  expect(checkLimits("a".repeat(bytesMax))).toBeUndefined()
  expect(checkLimits("a".repeat(bytesMax + 1))).toEqual({ type: "bytes", bytes: bytesMax + 1 })
})

test("counts non-ASCII characters by their UTF-8 size", () => {
  expect(checkLimits("€".repeat(bytesMax / 3))).toBeUndefined()
  expect(checkLimits("€".repeat(bytesMax / 3 + 1))).toEqual({ type: "bytes", bytes: 1_000_002 })
})

test("accepts 200 documents, but not 201", () => {
  const documents = (count: number): string => Array.from({ length: count }, (_, i) => `a: ${i}\n`).join("---\n")
  expect(checkLimits(documents(200))).toBeUndefined()
  expect(checkLimits(`---\n${documents(200)}`)).toBeUndefined()
  expect(checkLimits(documents(201))).toEqual({ type: "documents", documents: 201 })
})

test("formats sizes in megabytes", () => {
  expect([1_000_000, 10_432_100].map(megabytes)).toEqual(["1 MB", "10.4 MB"])
})
