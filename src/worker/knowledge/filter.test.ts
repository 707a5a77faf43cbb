import { expect, test } from "vitest"
import { sandboxPolicy, type RunPolicy } from "../protocol/policy.ts"
import { KnowledgeFilter } from "./filter.ts"

const parts = ["graph", "visits", "machines", "history", "metrics"] as const
const requestAt = (level: RunPolicy["level"], can: Partial<RunPolicy["can"]> = {}) =>
  new KnowledgeFilter().diagramRequest(
    { parts, hiddenNamespaces: [] },
    { ...sandboxPolicy, level, can: { ...sandboxPolicy.can, ...can } },
  )

test.each([
  ["Everything", parts],
  ["API", ["graph", "visits", "history", "metrics"]],
  ["Commands", ["visits", "history", "metrics"]],
] as const)("the level %s has the parts %j, and hides causes if the policy does", (level, shown) => {
  expect(requestAt(level)).toMatchObject({ parts: shown, withoutCauses: false })
  expect(requestAt(level, { seeCauses: false }).withoutCauses).toBe(true)
})

test("journeys are drawn only for a learner who may see the paths of requests", () => {
  expect([true, false].map((seeRequestPaths) => requestAt("Everything", { seeRequestPaths }).withoutJourneys)).toEqual([
    false,
    true,
  ])
})
