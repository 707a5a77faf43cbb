import { expect, test } from "vitest"
import { findCycle } from "./import-cycle.ts"

test.each<[string, Record<string, string[]>, string[] | undefined]>([
  ["two paths to one module are no cycle", { a: ["b", "c"], b: ["d"], c: ["d"] }, undefined],
  ["a cycle omits the modules that lead to it", { a: ["d", "b"], b: ["c"], c: ["d", "b"] }, ["b", "c", "b"]],
  ["a module that imports itself is a cycle", { a: [], b: ["b"] }, ["b", "b"]],
])("%s", (_, imports, cycle) => {
  expect(findCycle(new Map(Object.entries(imports)))).toEqual(cycle)
})
