import { expect, test } from "vitest"
import { edgesByRules, haveSameTables } from "./service-rules.ts"

const tablesWith = (...comments: readonly string[]) =>
  Object.freeze({ nat: { "KUBE-SVC": comments.map((comment) => ({ comment })) }, filter: {} }) as never

function statesOf(address: string, tables: readonly never[], type = "selects") {
  const objects = [
    { key: "web", namespace: "shop", name: "web", address },
    { key: "a", pod: { ip: "10.244.1.2" } },
    { key: "b", pod: { ip: "10.244.1.3" } },
  ]
  const edges = [
    { from: "web", to: "a", type, state: "inactive" },
    { from: "web", to: "b", type, state: "active" },
  ]
  return edgesByRules({ objects, edges } as never, tables).map(({ state }) => state)
}

const rules = [tablesWith("shop/other -> 10.244.1.3:80"), tablesWith("shop/web:http -> 10.244.1.2:8080")]

test("a Service's edge is active if any node sends there, whatever its EndpointSlices say", () => {
  expect(statesOf("10.96.0.5", rules)).toEqual(["active", "inactive"])
})

test("edges stay as declared for a headless Service, for other references, and without any node's rules", () => {
  const declared = ["inactive", "active"]
  expect(statesOf("None", rules)).toEqual(declared)
  expect(statesOf("10.96.0.5", rules, "uses")).toEqual(declared)
  expect(statesOf("10.96.0.5", [])).toEqual(declared)
})

test("tables differ once those of one node are replaced, or a node is added", () => {
  const [a, b] = [tablesWith(), tablesWith()]
  const mapOf = (tables: Record<string, never>) => new Map(Object.entries(tables))
  expect(haveSameTables(mapOf({ a, b }), mapOf({ a, b }))).toBe(true)
  expect(haveSameTables(mapOf({ a, b }), mapOf({ a, b: a }))).toBe(false)
  expect(haveSameTables(mapOf({ a }), mapOf({ a, b }))).toBe(false)
})
