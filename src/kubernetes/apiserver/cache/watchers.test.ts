import { expect, test } from "vitest"
import type { Resource } from "../resources.ts"
import type { CacheEvent } from "./cache.ts"
import { addWatcher, noWatchers, watchersOf, type WatchPlan } from "./watchers.ts"

const nodes = { id: "/v1/nodes" } as Resource
const node = (podCIDR: string | undefined, heartbeat: number) => ({
  metadata: { name: "node-1" },
  spec: podCIDR ? { podCIDR } : {},
  status: { heartbeat },
})

test.each([
  ["a new Node", "ADDED", undefined, node(undefined, 1), true],
  ["a heartbeat", "MODIFIED", node("10.244.1.0/24", 1), node("10.244.1.0/24", 2), false],
  ["a new Pod CIDR", "MODIFIED", node(undefined, 1), node("10.244.1.0/24", 1), true],
  ["a deletion", "DELETED", node("10.244.1.0/24", 1), node("10.244.1.0/24", 1), true],
])("%s (%s) reaches a field-filtered watcher only if it affects those fields", (_, type, previous, object, matters) => {
  const watchers = noWatchers()
  const [all, some] = ["", "spec.podCIDR,status.addresses"].map((reads, stream) => {
    const plan = { resource: nodes.id, namespace: "", labels: [], fields: [], reads } as unknown as WatchPlan
    return addWatcher(watchers, { connection: "", stream }, plan).id
  })
  const event = { type, previous, object } as unknown as CacheEvent
  expect(watchersOf(watchers, nodes, event)).toEqual(matters ? [all, some] : [all])
})
