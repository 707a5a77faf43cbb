import { expect, test } from "vitest"
import type { LessonTitle } from "../../../teaching/lessons/contract.ts"
import { layOutMap, mapColumns } from "./map-layout.ts"

const lessonsOf = (needs: Readonly<Record<string, readonly string[]>>): readonly LessonTitle[] =>
  Object.entries(needs).map(([id, own]) => ({ id, folder: id, title: id, minutes: 5, needs: own }))

test("lessons lie below their prerequisites, on the map and apart", () => {
  const wide = Object.fromEntries(Array.from({ length: 15 }, (_, i) => [`wide-${i}`, [i % 2 ? "a" : "b"]]))
  const { nodes, edges } = layOutMap(lessonsOf({ late: ["wide-14"], a: [], b: ["a"], ...wide }))
  expect(edges).toHaveLength(17)
  for (const [from, to] of edges) expect(from.row).toBeLessThan(to.row)
  for (const node of nodes) {
    expect(node.column).toBeGreaterThanOrEqual(0)
    expect(node.column).toBeLessThanOrEqual(mapColumns - 1)
    expect(nodes.filter(({ row, column }) => row === node.row && Math.abs(column - node.column) < 1)).toEqual([node])
  }
})

test("an edge that a chain implies, or to a lesson that is not shown, is left out", () => {
  const { edges } = layOutMap(lessonsOf({ a: [], b: ["a"], c: ["a", "b", "absent"] }))
  expect(edges.map(([from, to]) => from.lesson.id + to.lesson.id)).toEqual(["ab", "bc"])
})

test("a cycle of prerequisites still gives a map", () => {
  expect(layOutMap(lessonsOf({ a: ["b"], b: ["a"], c: ["c"] })).nodes).toHaveLength(3)
})
