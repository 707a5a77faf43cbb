import { describe, expect, it } from "vitest"
import { textAt } from "../../../core/base/json-path.ts"
import { ControllerHarness } from "../../../dev/testing/controllers.ts"
import { templateOf, Workloads } from "../../../dev/testing/workloads.ts"
import { garbageCollector } from "./garbage-collector.ts"

const deployments = "/apis/apps/v1/namespaces/default/deployments"
const web = {
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web" },
  spec: { replicas: 2, selector: { matchLabels: { app: "web" } }, template: templateOf({ app: "web" }) },
}

function deployed(): Workloads {
  const world = new Workloads({ hide: / events |status / })
  world.create(deployments, web)
  world.ready()
  world.execute("run 5s")
  return world
}
const remove = (world: Workloads, propagationPolicy: string): string =>
  Workloads.plain(world.execute(`DELETE ${deployments}/web {"propagationPolicy":"${propagationPolicy}"}\nrun 2s`))

describe("the garbage collector", () => {
  it("with Background deletes the Deployment, then its ReplicaSet, then the Pods", () => {
    expect(remove(deployed(), "Background")).toMatchInlineSnapshot(`
      "admin delete deployments web
      generic-garbage-collector delete replicasets web-#
      generic-garbage-collector delete pods web-#-…: going true
      generic-garbage-collector delete pods web-#-…: going true"
    `)
  })

  it("with Foreground keeps the Deployment until its ReplicaSet is gone, and the ReplicaSet until its Pods are", () => {
    const world = deployed()
    expect(remove(world, "Foreground")).toMatchInlineSnapshot(`
      "admin delete deployments web: finalizers foregroundDeletion, going true
      generic-garbage-collector delete replicasets web-#: finalizers foregroundDeletion, going true
      generic-garbage-collector delete pods web-#-…: going true
      generic-garbage-collector delete pods web-#-…: going true"
    `)
    expect(Workloads.plain(world.reap())).toMatchInlineSnapshot(`
      "admin delete pods web-#-…
      admin delete pods web-#-…
      admin delete pods web-#-…
      admin delete pods web-#-…
      generic-garbage-collector patch replicasets web-#
      generic-garbage-collector patch deployments web"
    `)
  })

  it("with Orphan keeps the ReplicaSet, which a recreated Deployment adopts", () => {
    const world = deployed()
    expect(remove(world, "Orphan")).toMatchInlineSnapshot(`
      "admin delete deployments web: finalizers orphan, going true
      generic-garbage-collector patch replicasets web-#: -owner
      generic-garbage-collector patch deployments web"
    `)
    expect(Workloads.plain(world.create(deployments, web))).toMatchInlineSnapshot(`
      "admin create deployments web: wants 2
      deployment-controller patch replicasets web-#: owner web"
    `)
  })

  it("deletes an object whose owner never existed, after a short delay", () => {
    const world = new Workloads({ hide: / events / })
    const lost = {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "lost", ownerReferences: [{ apiVersion: "v1", kind: "ConfigMap", name: "nobody", uid: "1" }] },
    }
    world.create("/api/v1/namespaces/default/configmaps", lost)
    expect(world.object("configmaps/default/lost")).toBeDefined()
    world.execute("run 2s")
    expect(world.object("configmaps/default/lost")).toBeUndefined()
  })

  it("keeps an object that has another owner, even one of an unknown kind", () => {
    const world = deployed()
    const [owner] = world.all("Deployment").map(({ metadata }) => metadata as { uid: string })
    const references = [
      { apiVersion: "apps/v1", kind: "Deployment", name: "web", uid: owner?.uid },
      { apiVersion: "example.com/v1", kind: "Thing", name: "thing", uid: "2" },
    ]
    world.create("/api/v1/namespaces/default/configmaps", {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "shared", ownerReferences: references },
    })
    remove(world, "Background")
    expect(JSON.stringify(world.object("configmaps/default/shared"))).toContain('"name":"thing"')
    expect(JSON.stringify(world.object("configmaps/default/shared"))).not.toContain('"name":"web"')
  })

  it.each([
    ["Background", false, false],
    ["Foreground", false, false],
    ["Orphan", true, true],
  ])("handles custom resources as owners and dependents: %s", (policy, keepsPod, keepsPart) => {
    const world = new Workloads({ hide: / events / })
    const widgets = "/apis/example.com/v1/namespaces/default/widgets"
    const version = { name: "v1", served: true, storage: true, schema: { openAPIV3Schema: { type: "object" } } }
    world.create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: "widgets.example.com" },
      spec: {
        group: "example.com",
        scope: "Namespaced",
        names: { kind: "Widget", plural: "widgets" },
        versions: [version],
      },
    })
    world.execute("run 3s")
    const widget = (name: string, more: object = {}): object => ({
      apiVersion: "example.com/v1",
      kind: "Widget",
      metadata: { name, ...more },
    })
    world.create(widgets, widget("whole"))
    const uid = textAt(world.object("example.com/widgets/default/whole"), "metadata", "uid")
    const ownerReferences = [
      { apiVersion: "example.com/v1", kind: "Widget", name: "whole", uid, blockOwnerDeletion: true },
    ]
    world.create(widgets, widget("part", { ownerReferences }))
    world.create("/api/v1/namespaces/default/configmaps", {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { name: "settings", ownerReferences },
    })
    world.execute("run 5s")
    expect(world.object("configmaps/default/settings")).toBeDefined()
    world.execute(`DELETE ${widgets}/whole {"propagationPolicy":"${policy}"}\nrun 5s`)
    expect(["whole", "part"].map((name) => world.object(`example.com/widgets/default/${name}`) !== undefined)).toEqual([
      false,
      keepsPart,
    ])
    expect(world.object("configmaps/default/settings") !== undefined).toBe(keepsPod)
  })

  it("deletes with preconditions, sparing an object that was replaced or has gained an owner", () => {
    const harness = new ControllerHarness(garbageCollector)
    const lost = {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: {
        name: "lost",
        namespace: "default",
        uid: "u",
        resourceVersion: "7",
        creationTimestamp: "2026-01-01T11:00:00Z",
        ownerReferences: [{ apiVersion: "v1", kind: "ConfigMap", name: "nobody", uid: "1" }],
      },
    }
    harness.put("configMaps", lost)
    const [key = ""] = harness.wakes({
      source: "configMaps",
      key: "default/lost",
      object: lost,
      before: undefined,
    })
    expect(harness.reconcile(key)).toMatchObject({
      type: "write",
      writes: [{ method: "DELETE", body: { preconditions: { uid: "u", resourceVersion: "7" } } }],
    })
  })
})
