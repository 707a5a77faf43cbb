import { expect, test } from "vitest"
import { explainSkipped } from "./skipped-tests.ts"

test("names each missing prerequisite once, and no others", () => {
  const lines = explainSkipped(["a needs tables/a.json", "b needs tables/b.json", "charts (needs helm 4) render"])
  expect(lines.flatMap((line) => /Without (.+?) \(/.exec(line)?.[1] ?? [])).toEqual(["tables/", "helm 4"])
  expect(lines.join("\n")).not.toContain("Skipped:")
})

test("lists a test that was skipped for another reason by its title", () => {
  expect(explainSkipped(["a Pod starts"])).toEqual(["Skipped: a Pod starts"])
})

test("says nothing if every test ran", () => {
  expect(explainSkipped([])).toEqual([])
})
