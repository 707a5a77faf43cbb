import { expect, test } from "vitest"
import { listing } from "./candidates.ts"

const named = (...texts: readonly string[]) => texts.map((text) => ({ text }))

test("lists names in columns, ordered downwards", () => {
  expect(listing(named("bindings", "componentstatuses", "configmaps", "endpoints", "events"), 60)).toEqual([
    "bindings           configmaps         events",
    "componentstatuses  endpoints",
  ])
  expect(listing(named("a", "b"), 1)).toEqual(["a", "b"])
})

test("shows a description next to each candidate, and truncates long ones", () => {
  expect(
    listing(
      [
        { text: "pods", what: "Pod" },
        { text: "podtemplates", what: "PodTemplate" },
      ],
      20,
    ),
  ).toEqual(["pods          Pod", "podtemplates  PodTe…"])
})

test("counts the candidates over the limit", () => {
  expect(listing(named(...Array.from({ length: 250 }, (_, i) => `pod-${i}`)), 10).at(-1)).toBe("… 50 more")
})
