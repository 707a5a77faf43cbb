import { expect, it } from "vitest"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { termMatches, termsOf } from "./pod-terms.ts"

const labels = new Map([
  ["shop", { tier: "front" }],
  ["data", { tier: "back" }],
])
const podIn = (namespace: string, spec: object = {}): Pod =>
  ({ metadata: { name: "a", namespace, labels: { app: "db" } }, spec }) as unknown as Pod

it.each([
  ["its own namespace by default", {}, ["shop"]],
  ["the namespaces that it lists", { namespaces: ["data"] }, ["data"]],
  ["only the namespaces that it selects", { namespaceSelector: { matchLabels: { tier: "back" } } }, ["data"]],
  ["all namespaces", { namespaceSelector: {} }, ["shop", "data"]],
])("a term matches Pods in %s", (_, where, expected) => {
  const term = { topologyKey: "zone", labelSelector: { matchLabels: { app: "db" } }, ...where }
  const [near] = termsOf(
    podIn("shop", { affinity: { podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } }),
  ).affinity
  expect(near && ["shop", "data"].filter((namespace) => termMatches(near, podIn(namespace), labels))).toEqual(expected)
})
