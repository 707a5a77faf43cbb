import { describe, expect, it, test } from "vitest"
import { equalJson, type Json } from "../../../core/base/json.ts"
import type { Audit } from "../../apiserver/audit.ts"
import type { Instant } from "../../../core/base/instant.ts"
import { describeTable, type Case, type Row } from "../../../dev/testing/tables.ts"
import { templateOf, Workloads } from "../../../dev/testing/workloads.ts"
import type { Condition } from "../conditions.ts"
import { problemConditions, updatedConditions, type DeletionResult } from "./conditions.ts"
import { types } from "./content.ts"

const shop = { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } }
const settings = (finalizers: readonly string[] = []): object => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name: "settings", finalizers },
  data: { a: "b" },
})
const podOf = (seconds: number): object => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web" },
  spec: { nodeName: "node-1", terminationGracePeriodSeconds: seconds, containers: [{ name: "web", image: "nginx" }] },
})

/**
 * A test cluster with the namespace "shop" and these objects in it. It has no kubelet, so the test removes Pods itself.
 */
function filled(...contents: readonly (readonly [path: string, object: object])[]): Workloads {
  const world = new Workloads({ hide: / events |root-ca|service-account-controller/ })
  world.create("/api/v1/namespaces", shop)
  for (const [path, object] of contents) world.create(`/api/v1/namespaces/shop/${path}`, object)
  return world
}
const remove = (world: Workloads, more = ""): string =>
  Workloads.plain(world.execute(`DELETE /api/v1/namespaces/shop\nrun 6s\n${more}`))
const conditionsOf = (world: Workloads): Readonly<Record<string, string>> => {
  const found = world.object("namespaces/shop") as { status: { conditions: Condition[] } } | undefined
  return Object.fromEntries(
    (found?.status.conditions ?? [])
      .filter(({ status }) => status === "True")
      .map(({ type, message = "" }) => [type, message]),
  )
}

describe("a namespace that is deleted", () => {
  it("is removed after five seconds, with its content", () => {
    const world = filled(["configmaps", settings()])
    world.execute("DELETE /api/v1/namespaces/shop\nrun 4900ms")
    expect(world.object("configmaps/shop/settings")).toBeDefined()
    world.execute("run 500ms")
    expect(world.object("configmaps/shop/settings")).toBeUndefined()
    expect(world.object("namespaces/shop")).toBeUndefined()
  })

  it("keeps its other content until the last Pod is gone, and retries quickly once the grace period has passed", () => {
    const world = filled(["configmaps", settings()], ["pods", podOf(2)])
    remove(world)
    expect(conditionsOf(world)).toEqual({
      NamespaceDeletionContentFailure:
        "Failed to delete all resource types, 1 remaining: unexpected items still remain in namespace: shop for gvr: /v1, Resource=pods",
    })
    expect(world.object("configmaps/shop/settings")).toBeDefined()
    world.execute(`DELETE /api/v1/namespaces/shop/pods/web {"gracePeriodSeconds":0}\nrun 3s`)
    expect(world.object("namespaces/shop")).toBeUndefined()
  })

  it("waits half the Pods' grace period before retrying", () => {
    const world = filled(["pods", podOf(60)])
    remove(world)
    world.execute(`DELETE /api/v1/namespaces/shop/pods/web {"gracePeriodSeconds":0}\nrun 3s`)
    expect(world.object("namespaces/shop")).toBeDefined()
    world.execute("run 30s")
    expect(world.object("namespaces/shop")).toBeUndefined()
  })

  it("is blocked by a finalizer, reports it in its conditions, and retries", () => {
    const world = filled(["configmaps", settings(["example.com/hold"])])
    remove(world)
    expect(conditionsOf(world)).toEqual({
      NamespaceContentRemaining: "Some resources are remaining: configmaps. has 1 resource instances",
      NamespaceFinalizersRemaining:
        "Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances",
    })
    world.patch("/api/v1/namespaces/shop/configmaps/settings", { metadata: { finalizers: null } })
    world.execute("run 12s")
    expect(world.object("namespaces/shop")).toBeUndefined()
  })

  it("has its custom resources deleted too", () => {
    const world = filled()
    const versions = ["v1", "v1beta1"].map((name) => ({
      name,
      served: true,
      storage: name === "v1",
      schema: { openAPIV3Schema: { type: "object" } },
    }))
    world.create("/apis/apiextensions.k8s.io/v1/customresourcedefinitions", {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: "widgets.example.com" },
      spec: { group: "example.com", scope: "Namespaced", names: { kind: "Widget", plural: "widgets" }, versions },
    })
    world.execute("run 3s")
    world.create("/apis/example.com/v1/namespaces/shop/widgets", {
      apiVersion: "example.com/v1",
      kind: "Widget",
      metadata: { name: "a", finalizers: ["example.com/hold"] },
    })
    remove(world)
    expect(conditionsOf(world)["NamespaceContentRemaining"]).toBe(
      "Some resources are remaining: widgets.example.com has 1 resource instances",
    )
    world.patch("/apis/example.com/v1/namespaces/shop/widgets/a", [{ op: "remove", path: "/metadata/finalizers" }])
    world.execute("run 12s")
    expect(world.object("namespaces/shop")).toBeUndefined()
  })

  it("refuses only one request from a ReplicaSet that tries to replace its Pods", () => {
    const set = {
      apiVersion: "apps/v1",
      kind: "ReplicaSet",
      metadata: { name: "rs" },
      spec: { replicas: 1, selector: { matchLabels: { app: "rs" } }, template: templateOf({ app: "rs" }) },
    }
    const world = filled()
    world.create("/apis/apps/v1/namespaces/shop/replicasets", set)
    remove(world)
    const { audit } = world.state<{ readonly audit: Audit }>("control-plane", "kube-apiserver")
    expect(
      audit.entries.values().filter(({ user, code }) => user.endsWith(":replicaset-controller") && code === 403),
    ).toHaveLength(1)
  })

  it("is emptied even if the API server was down at the first attempt", () => {
    const world = filled(["configmaps", settings()], ["pods", podOf(2)])
    world.execute(
      "DELETE /api/v1/namespaces/shop\nrun 4500ms\nhang kube-apiserver on control-plane\nrun 3s\nresume kube-apiserver on control-plane\nrun 1s",
    )
    world.execute(`DELETE /api/v1/namespaces/shop/pods/web {"gracePeriodSeconds":0}\nrun 20s`)
    expect(world.object("namespaces/shop")).toBeUndefined()
  })

  it("is emptied one type at a time, waiting for each response", () => {
    const world = filled(["configmaps", settings()])
    remove(world)
    const { audit } = world.state<{ readonly audit: Audit }>("control-plane", "kube-apiserver")
    const requests = audit.entries.values().filter(({ verb }) => verb === "deletecollection")
    expect(requests.map(({ resource }) => resource)).toEqual(
      types.toSorted((a, b) => Number(b.plural === "pods") - Number(a.plural === "pods")).map(({ plural }) => plural),
    )
    expect(requests.every(({ at }, i) => at > (requests[i - 1]?.answeredAt ?? 0))).toBe(true)
  })

  it("has each namespaced type listed once, including Pods", () => {
    expect(types.some(({ plural }) => plural === "pods")).toBe(true)
    expect(new Set(types.map(({ group, plural }) => `${plural}.${group}`)).size).toBe(types.length)
    expect(types.every(({ namespaced }) => namespaced)).toBe(true)
  })
})

const given = <T>(value: Row, field: string): T => value[field] as unknown as T
const same = (a: unknown, b: unknown): boolean => equalJson(a as Json, b as Json)
const untimed = (conditions: readonly Condition[] = []): readonly object[] =>
  conditions.map(({ lastTransitionTime: _time, ...rest }) => rest)

/** Checks a row of upstream's test table, ignoring `lastTransitionTime`. Returns undefined for rows of other tests. */
function agrees({ test: name, value = {} as Row }: Case): boolean | undefined {
  if (name === "TestUpdateConditions") {
    const status = given<{ conditions?: Condition[] }>(value, "startingStatus")
    return same(
      untimed(updatedConditions(status.conditions ?? [], given(value, "newConditions"), 0 as Instant)),
      untimed(given(value, "expecteds")),
    )
  }
  if (name !== "TestProcessContentTotals") return undefined
  const { finalizersToNumRemaining = {}, gvrToNumRemaining } = given<{
    finalizersToNumRemaining?: Record<string, number>
    gvrToNumRemaining: { $map: [{ Group: string; Resource: string }, number][] }
  }>(value, "contentTotals")
  const remaining = Object.fromEntries(
    gvrToNumRemaining.$map.map(([{ Group, Resource }, count]) => [`${Resource}.${Group}`, count]),
  )
  const result: DeletionResult = { remaining, finalizers: finalizersToNumRemaining, errors: [] }
  return same(problemConditions(result), untimed(given(value, "expecteds")))
}

describeTable("garbage-collection", (cases) => {
  test.each(cases.flatMap((item) => (agrees(item) === undefined ? [] : [[item.id, agrees(item)] as const])))(
    "%s",
    (_id, verdict) => expect(verdict).toBe(true),
  )
})
