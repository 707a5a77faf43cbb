import { describe, expect, it } from "vitest"
import { templateOf, Workloads } from "../../../dev/testing/workloads.ts"

const sets = "/apis/apps/v1/namespaces/default/replicasets"
const setOf = (replicas: number, spec: object = {}): object => ({
  apiVersion: "apps/v1",
  kind: "ReplicaSet",
  metadata: { name: "rs" },
  spec: { replicas, selector: { matchLabels: { app: "rs" } }, template: templateOf({ app: "rs" }), ...spec },
})

describe("a ReplicaSet", () => {
  it("creates Pods in slow-start batches, and then counts them", () => {
    const world = new Workloads({ hide: / events / })
    expect(Workloads.plain(world.create(sets, setOf(5)))).toMatchInlineSnapshot(`
      "admin create replicasets rs: wants 5, replicas 0
      replicaset-controller create pods rs-…: owner rs, phase Pending
      replicaset-controller create pods rs-…: owner rs, phase Pending
      replicaset-controller create pods rs-…: owner rs, phase Pending
      replicaset-controller create pods rs-…: owner rs, phase Pending
      replicaset-controller create pods rs-…: owner rs, phase Pending
      replicaset-controller update replicasets/status rs: generation 1, terminating 0
      replicaset-controller update replicasets/status rs: replicas 5"
    `)
    expect(Workloads.plain(world.ready())).toMatchInlineSnapshot(`
      "replicaset-controller update replicasets/status rs: ready 1, available 1
      replicaset-controller update replicasets/status rs: ready 5, available 5"
    `)
  })

  it("also manages ReplicationControllers, whose Pods count towards disruption budgets", () => {
    const world = new Workloads({ hide: / (events|poddisruptionbudgets)/ })
    const path = "/api/v1/namespaces/default/replicationcontrollers"
    expect(
      Workloads.plain(
        world.create(path, {
          apiVersion: "v1",
          kind: "ReplicationController",
          metadata: { name: "old" },
          spec: { replicas: 2, template: templateOf({ app: "old" }) },
        }),
      ),
    ).toMatchInlineSnapshot(`
      "admin create replicationcontrollers old: wants 2, replicas 0
      replication-controller create pods old-…: owner old, phase Pending
      replication-controller create pods old-…: owner old, phase Pending
      replication-controller update replicationcontrollers/status old: generation 1
      replication-controller update replicationcontrollers/status old: replicas 2"
    `)
    world.ready()
    expect(world.object("replicationcontrollers/default/old")).toMatchObject({
      status: { replicas: 2, readyReplicas: 2, availableReplicas: 2 },
    })
    world.create("/apis/policy/v1/namespaces/default/poddisruptionbudgets", {
      apiVersion: "policy/v1",
      kind: "PodDisruptionBudget",
      metadata: { name: "old" },
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: "old" } } },
    })
    expect(world.object("poddisruptionbudgets/default/old")).toMatchObject({
      status: { expectedPods: 2, disruptionsAllowed: 1 },
    })
    world.execute(`DELETE ${path}/old\nrun 5s`)
    expect(world.all("Pod").filter(({ metadata }) => !("deletionTimestamp" in (metadata as object)))).toEqual([])
  })

  it("records Events for created and deleted Pods", () => {
    const world = new Workloads({ hide: /pods |replicasets/ })
    expect(Workloads.plain(world.create(sets, setOf(2)))).toMatchInlineSnapshot(`
      "replicaset-controller create events SuccessfulCreate: Created pod: rs-…
      replicaset-controller create events SuccessfulCreate: Created pod: rs-…"
    `)
    expect(Workloads.plain(world.patch(`${sets}/rs`, { spec: { replicas: 1 } }))).toMatchInlineSnapshot(
      `"replicaset-controller create events SuccessfulDelete: Deleted pod: rs-…"`,
    )
  })

  it("adopts a matching Pod, releases it when its labels change, and deletes the younger Pod when it matches again", () => {
    const world = new Workloads({ hide: / events / })
    world.create("/api/v1/namespaces/default/pods", {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "orphan", labels: { app: "rs" } },
      spec: { containers: [{ name: "web", image: "nginx" }] },
    })
    world.ready()
    expect(Workloads.plain(world.create(sets, setOf(2)))).toMatchInlineSnapshot(`
      "admin create replicasets rs: wants 2, replicas 0
      replicaset-controller patch pods orphan: owner rs
      replicaset-controller create pods rs-…: owner rs, phase Pending
      replicaset-controller update replicasets/status rs: generation 1, replicas 1, ready 1, available 1, terminating 0
      replicaset-controller update replicasets/status rs: replicas 2"
    `)
    world.ready()
    expect(
      Workloads.plain(
        world.patch("/api/v1/namespaces/default/pods/orphan", { metadata: { labels: { app: "other" } } }),
      ),
    ).toMatchInlineSnapshot(`
      "admin patch pods orphan
      replicaset-controller patch pods orphan: -owner
      replicaset-controller create pods rs-…: owner rs, phase Pending
      replicaset-controller update replicasets/status rs: replicas 1, ready 1, available 1
      replicaset-controller update replicasets/status rs: replicas 2"
    `)
    world.ready()
    expect(
      Workloads.plain(world.patch("/api/v1/namespaces/default/pods/orphan", { metadata: { labels: { app: "rs" } } })),
    ).toMatchInlineSnapshot(`
      "admin patch pods orphan
      replicaset-controller patch pods orphan: owner rs
      replicaset-controller delete pods rs-…: going true
      replicaset-controller update replicasets/status rs: replicas 3, ready 3, available 3
      replicaset-controller update replicasets/status rs: replicas 2, ready 2, available 2, terminating 1"
    `)
    expect(Workloads.plain(world.reap())).toMatchInlineSnapshot(`
      "admin delete pods rs-…
      admin delete pods rs-…
      replicaset-controller update replicasets/status rs: terminating 0"
    `)
  })

  it("replaces a Pod as soon as it is terminating or terminated", () => {
    const world = new Workloads({ hide: / events |status/ })
    world.create(sets, setOf(1))
    world.ready()
    const [pod] = world.pods
    expect(Workloads.plain(world.execute(`DELETE /api/v1/namespaces/default/pods/${pod}\nrun 1s`)))
      .toMatchInlineSnapshot(`
      "admin delete pods rs-…: going true
      replicaset-controller create pods rs-…: owner rs, phase Pending"
    `)
  })

  it("counts a Pod as available when it has been ready for minReadySeconds", () => {
    const world = new Workloads({ hide: / events |pods / })
    world.create(sets, setOf(1, { minReadySeconds: 20 }))
    expect(world.ready()).toMatchInlineSnapshot(`"   9.2  replicaset-controller update replicasets/status rs: ready 1"`)
    expect(world.execute("run 20s")).toMatchInlineSnapshot(
      `"  20.0  replicaset-controller update replicasets/status rs: available 1"`,
    )
  })

  it("reports a failure to create Pods, and retries with back-off", () => {
    const world = new Workloads({ hide: /pods / })
    const template = {
      ...(templateOf({ app: "rs" }) as object),
      metadata: { labels: { app: "rs" }, finalizers: ["no/name/like/this"] },
    }
    const [, status = "", event = "", ...again] = Workloads.plain(world.create(sets, setOf(3, { template }))).split(
      "\n",
    )
    expect(status).toBe(
      "replicaset-controller update replicasets/status rs: generation 1, terminating 0, ReplicaFailure True(FailedCreate)",
    )
    expect(event).toContain(
      'create events FailedCreate: Error creating: Pod "rs-…" is invalid: metadata.finalizers: Invalid value: "no/name/like/this"',
    )
    // One attempt per retry, after 5 ms, 10 ms, 20 ms and so on.
    expect(again).toHaveLength(7)
  })
})
