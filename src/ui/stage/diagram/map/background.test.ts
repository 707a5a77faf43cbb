import { expect, test } from "vitest"
import { en } from "../../../../messages/en.ts"
import { initMessages } from "../../../../messages/format.ts"
import { edgeOf, objectOf } from "../fixtures/facts.ts"
import { mapFactsOf, type HealthShape } from "../fixtures/systems.ts"
import { nodesOf } from "./nodes.ts"

initMessages(en)

const workloads = ["web", "api", "proxy", "controller"].map((name) => ({ name, namespace: "default", replicas: 1 }))
const calls = [
  { from: 0, to: 1, kind: "needed" },
  { from: 2, to: 0, kind: "seen" },
  { from: 2, to: 3, kind: "needed" },
] as const

/** The names of the cards in the graph, and of those aside. */
function cardsOf(hasGateway: boolean, health?: HealthShape) {
  const facts = mapFactsOf({ workloads, calls }, health)
  const { objects, edges } = facts.graph
  const gateway = objectOf("Gateway", "gateway", "public")
  const owned = objects.filter(({ name, role }) => name === "proxy" && role === "workload")
  const graph = {
    ...facts.graph,
    objects: [...objects, gateway],
    edges: [...edges, ...owned.map((each) => edgeOf(gateway, "owns", each))],
  }
  const { nodes, asides } = nodesOf(hasGateway ? { ...facts, graph } : facts)
  return [nodes, asides].map((all) => all.map(({ id }) => id.split("/").at(-1)).join(" "))
}

test("a Gateway stands for its proxy and that proxy's controller", () => {
  expect(cardsOf(false)).toEqual(["api controller proxy web", ""])
  expect(cardsOf(true)).toEqual(["api web public", ""])
})

test("a proxy or CoreDNS that fails stands aside", () => {
  const faults = [undefined, undefined, "podsFail"] as const
  expect(cardsOf(true, { faults, failures: [], isDnsDown: true })).toEqual(["api web public", "proxy kube-dns"])
})
