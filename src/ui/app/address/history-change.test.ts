import { expect, test } from "vitest"
import { historyChange } from "./history-change.ts"

test.each([
  ["another page", "?page=course&lang=de", {}, "?lesson=pods", {}, "pushState ?lesson=pods&lang=de"],
  ["the same page", "?page=course", {}, "?page=course", {}, undefined],
  ["another sandbox", "", { sandbox: "a" }, "", { sandbox: "b" }, "pushState "],
  [
    "a drill's second run",
    "?scenario=x",
    { cluster: "a" },
    "?scenario=x",
    { cluster: "b" },
    "replaceState ?scenario=x",
  ],
  ["a run whose name is not known yet", "?scenario=x", { cluster: "a" }, "", { cluster: "a" }, undefined],
  ["a run that was taken over", "", { taken: "a" }, "?scenario=x", { cluster: "a" }, "replaceState ?scenario=x"],
])("the history entry of %s", (_, search, before, query, state, expected) => {
  const change = historyChange({ search, hash: "", state: before }, { query, state }, false)
  expect(change && `${change.method} ${change.search}`).toBe(expected)
})
