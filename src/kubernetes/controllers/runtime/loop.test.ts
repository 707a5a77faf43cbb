import { describe, expect, it } from "vitest"
import type { ApiObject } from "../../../core/api/meta.ts"
import { Table } from "../../../core/base/table.ts"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { apiClient, type ApiReply } from "../../client/api-client.ts"
import { informer } from "../../client/informer.ts"
import { noSockets } from "../../../machine/net/sockets.ts"
import type { Context } from "../../../core/sim/types.ts"
import { ClusterScript } from "../../../dev/testing/transcript.ts"
import { settled, sources, type Controller, type Plan, type Write } from "./contract.ts"
import type { ManagerState } from "./manager.ts"
import { newControllerState, onResponse, onChanges } from "./loop.ts"

const write: Write = { method: "PATCH", path: "/api/v1/nodes/a", body: {}, sees: { source: "nodes", key: "a" } }
const node = (revision: number, uid = "u"): ApiObject => ({
  apiVersion: "v1",
  kind: "Node",
  metadata: { name: "a", uid, resourceVersion: String(revision) },
})

/** A loop without a network, around a controller that writes once and is then settled. */
function bench(more: Partial<Controller> = {}) {
  let reconciles = 0
  const plan: Plan = { type: "write", writes: [write], because: { say: "test", read: [] } }
  const controller: Controller = {
    name: "test",
    account: "test",
    qps: 20,
    burst: 30,
    workers: 1,
    watches: ["nodes"],
    wakes: ({ key }) => [key],
    reconcile: () => (reconciles++ === 0 ? plan : settled),
    ...more,
  }
  const nodes = informer("nodes", sources.nodes, newControllerState(controller).requester)
  nodes.synced = true
  const working = newControllerState(controller)
  const host = {
    net: noSockets(),
    client: apiClient(["10.0.0.10"]),
    config: { server: "", clusterCidr: "10.244.0.0/16" },
    informers: { nodes },
    working: { test: working },
  }
  const nothing = (): void => undefined
  const context = {
    now: 0 as Micros,
    cause: 1,
    causes: [1],
    onBehalf: (_: unknown, act: () => void) => act(),
    epochMicros: 0,
    host: 1,
    self: 1,
    incarnation: 1,
    stack: {},
    fabric: { places: [], addresses: new Table(), rules: [] },
    timer: nothing,
    cancel: nothing,
    armed: nothing,
    because: nothing,
  } as unknown as Context
  return {
    working,
    looks: () => reconciles,
    /**
     * Sets the cached object (or none) and the informer's revision. If `isChange` is set, the controller is also
     * notified of a change to the object.
     */
    see: (object: ApiObject | undefined, revision: number, isChange: boolean): void => {
      if (object) nodes.cache.set("a", object)
      else nodes.cache.delete("a")
      nodes.revision = String(revision)
      onChanges(
        host,
        context,
        [controller],
        isChange ? [{ source: "nodes", key: "a", object, before: undefined, cause: context.cause }] : [],
      )
    },
    answer: (body: ApiObject): void => {
      const event = {
        type: "answer",
        tag: { controller: "test", key: "a", write },
        response: { status: 200, headers: {}, body },
      } as ApiReply
      onResponse(host, context, controller, event)
    },
  }
}

describe("a work queue key with a write in flight", () => {
  it("is held until the write's response has arrived and the cache shows it, in either order", () => {
    for (const seenFirst of [true, false]) {
      const { working, looks: reconciles, see, answer } = bench()
      see(node(5), 5, false)
      see(node(5), 5, true)
      if (seenFirst) see(node(7), 7, true)
      else answer(node(7))
      expect([working.held.size, reconciles()]).toEqual([1, 1])
      if (seenFirst) answer(node(7))
      else see(node(7), 7, true)
      expect([working.held.size, reconciles()]).toEqual([0, 2])
    }
  })

  it("is requeued after the batching delay if its controller batches changes", () => {
    const { working, looks: reconciles, see, answer } = bench({ batching: { micros: seconds(1), wakes: () => [] } })
    see(node(5), 5, false)
    answer(node(7))
    see(node(7), 7, false)
    expect([working.held.size, reconciles(), working.queue.later.get("a")?.at]).toEqual([0, 1, seconds(1)])
  })

  it("is released if the object was deleted or replaced before the response arrived", () => {
    for (const [object, revision] of [
      [undefined, 8],
      [node(8, "other"), 8],
    ] as const) {
      const { working, see, answer } = bench()
      see(node(5), 5, false)
      see(node(5), 5, true)
      see(object, revision, true)
      expect(working.held.size).toBe(1)
      answer(node(7))
      expect(working.held.size).toBe(0)
    }
  })

  it("is released by a bookmark past the write's revision", () => {
    const { working, see, answer } = bench()
    see(node(5), 5, false)
    see(node(5), 5, true)
    answer(node(7))
    see(undefined, 6, false)
    expect(working.held.size).toBe(1)
    see(undefined, 9, false)
    expect(working.held.size).toBe(0)
  })
})

describe("the controllers", () => {
  it("keep no state for deleted Nodes, whenever and however many are deleted @medium", () => {
    const script = new ClusterScript({ nodes: 3 })
    script.execute("run 20s")
    const working = (): ManagerState["working"] =>
      script.state<ManagerState>("control-plane", "kube-controller-manager").working
    const before = Object.values(working()).map(({ memory }) => memory.keys())
    for (let i = 0; i < 30; i++)
      script.execute(`
        POST /api/v1/nodes {"apiVersion":"v1","kind":"Node","metadata":{"name":"brief-${i}","labels":{"topology.kubernetes.io/zone":"z${i}"}}}
        run ${i * 0.2}ms
        DELETE /api/v1/nodes/brief-${i}
        run 20ms
      `)
    script.execute("run 70s")
    for (let i = 0; i < 30; i++) script.execute(`DELETE /api/v1/nodes/brief-${i}\nrun 20ms`)
    script.execute("run 10s")
    expect(Object.values(working()).map(({ memory }) => memory.keys())).toEqual(before)
    for (const { held, queue } of Object.values(working()))
      expect([held.size, queue.processing.size, queue.queued.size, queue.failures.size]).toEqual([0, 0, 0, 0])
  })
})
