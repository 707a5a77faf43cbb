import { expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { differingObjects } from "./objects.ts"

const pod = (metadata: JsonObject = {}, more: JsonObject = {}): JsonObject => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web", namespace: "shop", ...metadata },
  ...more,
})
const compare = (before: Record<string, JsonObject>, after: Record<string, JsonObject>) =>
  differingObjects(new Map(Object.entries(before)), new Map(Object.entries(after)))
const owned = pod({ ownerReferences: [{ kind: "ReplicaSet", name: "web" }] })

test("lists created, deleted and changed objects in the order of their keys", () => {
  const [old, current] = [pod({ labels: { app: "a" } }), pod({ labels: { app: "b" } })]
  expect(compare({ d: pod(), c: old, b: pod() }, { d: pod(), c: current, a: pod() })).toEqual([
    { key: "a", before: undefined, after: pod(), fields: [] },
    { key: "b", before: pod(), after: undefined, fields: [] },
    { key: "c", before: old, after: current, fields: [{ path: "metadata.labels.app", before: "a", after: "b" }] },
  ])
})

test.each([
  ["the spec", 1, pod({}, { spec: { nodeName: "a" } })],
  ["a user's annotation", 1, pod({ annotations: { team: "a" } })],
  ["the deletion timestamp", 1, pod({ deletionTimestamp: "2025-01-01T00:00:00Z" })],
  ["the status", 0, pod({}, { status: { phase: "Running" } })],
  ["an Argo CD operation", 0, pod({}, { operation: { sync: {} } })],
  ["the finalizers", 0, pod({ finalizers: ["a"] })],
  ["the revision", 0, pod({ annotations: { "deployment.kubernetes.io/revision": "2" } })],
  [
    "the last applied configuration",
    0,
    pod({ annotations: { "kubectl.kubernetes.io/last-applied-configuration": "{}" } }),
  ],
])("a change to %s gives %i differences", (_, count, changed) => {
  expect(compare({ a: pod() }, { a: changed })).toHaveLength(count)
})

test.each([
  ["an owned Pod", owned],
  ["a static Pod", pod({ annotations: { "kubernetes.io/config.mirror": "a" } })],
  ["a Lease", { kind: "Lease" }],
])("%s is not listed when it is created or deleted", (_, object) => {
  expect(compare({ a: object }, { b: object })).toEqual([])
})

test("a Pod that a label change releases from its owner is listed", () => {
  expect(compare({ a: owned }, { a: pod({ labels: { app: "debug" } }) })).toHaveLength(1)
})
