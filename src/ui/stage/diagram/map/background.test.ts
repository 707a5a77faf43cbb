import { expect, test } from "vitest"
import { en } from "../../../../messages/en.ts"
import { initMessages } from "../../../../messages/format.ts"
import { mapFactsOf, type HealthShape } from "../fixtures/systems.ts"
import { nodesOf } from "./nodes.ts"

initMessages(en)

const workloads = [
  ...["web", "api", "db"].map((name) => ({ name, namespace: "shop", replicas: 1 })),
  { name: "operator", namespace: "db-system", replicas: 1 },
]

function cardsOf(callees: readonly number[], health?: HealthShape) {
  const calls = callees.map((to) => ({ from: 0, to, kind: "needed" }) as const)
  const { nodes, asides } = nodesOf(mapFactsOf({ workloads, calls }, health))
  return [nodes, asides].map((all) => all.map(({ id }) => id.split("/").at(-1)).join(" "))
}

test("a controller is left out of a map of calls, unless it is called", () => {
  expect(cardsOf([1, 2])).toEqual(["api db web", ""])
  expect(cardsOf([1, 3])).toEqual(["api db web operator", ""])
  expect(cardsOf([])).toEqual(["api db web operator", ""])
})

test("a controller or CoreDNS that fails stands aside", () => {
  const faults = [undefined, undefined, undefined, "podsFail"] as const
  expect(cardsOf([1, 2], { faults, failures: [], isDnsDown: true })).toEqual(["api db web", "operator kube-dns"])
})
