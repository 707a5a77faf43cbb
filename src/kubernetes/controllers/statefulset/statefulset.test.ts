import { describe, expect, it } from "vitest"
import type { JsonObject } from "../../../core/base/json.ts"
import { templateOf, Workloads } from "../../../dev/testing/workloads.ts"

const path = "/apis/apps/v1/namespaces/default/statefulsets"
const storage = {
  metadata: { name: "data" },
  spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } },
}
const db = (spec: object = {}): object => ({
  apiVersion: "apps/v1",
  kind: "StatefulSet",
  metadata: { name: "db" },
  spec: {
    replicas: 3,
    serviceName: "db",
    selector: { matchLabels: { app: "db" } },
    template: templateOf({ app: "db" }),
    ...spec,
  },
})

const lab = (): Workloads => new Workloads({ hide: / nodes|\/status pods|namespaces|events/ })
const claims = (world: Workloads): readonly string[] =>
  world.all("PersistentVolumeClaim").map(({ metadata }) => {
    const { name, ownerReferences = [] } = metadata as { name: string; ownerReferences?: readonly { kind: string }[] }
    return `${name}${ownerReferences.map(({ kind }) => ` of the ${kind}`).join("")}`
  })

const terminating = (world: Workloads): readonly unknown[] =>
  world
    .all("Pod")
    .filter(({ metadata }) => (metadata as JsonObject)["deletionTimestamp"] !== undefined)
    .map(({ metadata }) => (metadata as JsonObject)["name"])

describe("a StatefulSet", () => {
  it("creates its Pods one at a time, each after its claim", () => {
    const world = lab()
    const lines = Workloads.plain(world.create(path, db({ volumeClaimTemplates: [storage] })))
      .split("\n")
      .filter((line) => / create /.test(line) && line.startsWith("statefulset"))
    expect(lines.map((line) => line.split(" ").slice(2, 4).join(" "))).toEqual([
      "controllerrevisions db-#:",
      "persistentvolumeclaims data-db-0:",
      "pods db-0:",
    ])
    world.ready("node-1")
    expect(world.pods).toEqual(["db-0", "db-1"])
  })

  it("scales down one Pod at a time from the highest ordinal, waiting for each to be deleted", () => {
    const world = lab()
    world.create(path, db())
    for (let i = 0; i < 3; i++) world.ready()
    world.patch(`${path}/db`, { spec: { replicas: 1 } })
    expect([world.pods, terminating(world)]).toEqual([["db-0", "db-1", "db-2"], ["db-2"]])
    world.reap()
    expect([world.pods, terminating(world)]).toEqual([["db-0", "db-1"], ["db-1"]])
  })

  it("updates its Pods from the highest ordinal, waiting for each to become available", () => {
    const world = lab()
    world.create(path, db({ replicas: 2 }))
    for (let i = 0; i < 2; i++) world.ready()
    world.patch(`${path}/db`, { spec: { template: templateOf({ app: "db" }, "nginx:2") as JsonObject } })
    expect(world.all("StatefulSet")[0]?.["status"]).toMatchObject({ replicas: 2, currentReplicas: 1 })
    world.reap()
    const images = (): readonly unknown[] =>
      world.all("Pod").map(({ spec }) => (spec as { containers: readonly { image: string }[] }).containers[0]?.image)
    world.execute("run 5s")
    expect([images(), terminating(world)]).toEqual([["nginx", "nginx:2"], []])
    world.ready()
    world.reap()
    expect(images()).toEqual(["nginx:2", "nginx:2"])
  })

  it("keeps the revisions that Pods use, and others only up to revisionHistoryLimit", () => {
    const world = lab()
    world.create(path, db({ replicas: 1, updateStrategy: { type: "OnDelete" }, revisionHistoryLimit: 0 }))
    world.ready()
    for (const image of ["nginx:2", "nginx:3"])
      world.patch(`${path}/db`, { spec: { template: templateOf({ app: "db" }, image) as JsonObject } })
    expect(world.all("ControllerRevision").map(({ revision }) => revision)).toEqual(expect.arrayContaining([1, 3]))
    expect(world.all("ControllerRevision")).toHaveLength(2)
  })

  it("with Parallel creates and deletes Pods all at once", () => {
    const world = lab()
    world.create(path, db({ podManagementPolicy: "Parallel" }))
    expect(world.pods).toEqual(["db-0", "db-1", "db-2"])
    world.ready()
    world.patch(`${path}/db`, { spec: { replicas: 1 } })
    world.reap()
    expect(world.pods).toEqual(["db-0"])
  })

  it.each(["OrderedReady", "Parallel"])(
    "with two billion replicas (%s) starts with the first Pods",
    (podManagementPolicy) => {
      const world = lab()
      world.create(path, db({ podManagementPolicy, replicas: 2_147_483_647 }))
      expect(world.pods).toContain("db-0")
      expect(world.pods.length).toBeLessThanOrEqual(500)
    },
  )

  it("deletes the claim of a scaled-down Pod with whenScaled Delete, by making the Pod its owner", () => {
    const world = lab()
    const keeps = { whenScaled: "Delete", whenDeleted: "Retain" }
    world.create(
      path,
      db({
        podManagementPolicy: "Parallel",
        replicas: 2,
        volumeClaimTemplates: [storage],
        persistentVolumeClaimRetentionPolicy: keeps,
      }),
    )
    world.ready()
    expect(claims(world)).toEqual(["data-db-0", "data-db-1"])
    world.patch(`${path}/db`, { spec: { replicas: 1 } })
    expect(claims(world)).toEqual(["data-db-0", "data-db-1 of the Pod"])
    world.reap()
    world.execute("run 2s")
    expect(claims(world)).toEqual(["data-db-0"])
  })

  it("keeps the old template below the partition, even for a recreated Pod", () => {
    const world = lab()
    world.create(path, db({ podManagementPolicy: "Parallel", replicas: 2 }))
    world.ready()
    world.patch(`${path}/db`, {
      spec: {
        updateStrategy: { rollingUpdate: { partition: 1 } },
        template: templateOf({ app: "db" }, "nginx:2") as JsonObject,
      },
    })
    world.reap()
    world.ready()
    world.execute(`DELETE /api/v1/namespaces/default/pods/db-0 {"gracePeriodSeconds":0}\nrun 1s`)
    const images = world
      .all("Pod")
      .map(({ spec }) => (spec as { containers: readonly { image: string }[] }).containers[0]?.image)
    expect(images).toEqual(["nginx", "nginx:2"])
  })
})
