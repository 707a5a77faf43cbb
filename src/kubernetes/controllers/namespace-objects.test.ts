import type { Controller } from "./runtime/contract.ts"
import { describe, expect, it, test } from "vitest"
import { keyOf, type ApiObject } from "../../core/api/meta.ts"
import { ControllerHarness } from "../../dev/testing/controllers.ts"
import { casesOf, describeTable } from "../../dev/testing/tables.ts"
import { Workloads } from "../../dev/testing/workloads.ts"
import { rootCaPublisher } from "./root-ca-publisher.ts"
import { serviceAccount } from "./service-account.ts"

const named = (world: Workloads, kind: string): string[] => world.all(kind).map((object) => keyOf(object as ApiObject))

describe("the default ServiceAccount and the root CA ConfigMap", () => {
  it("are created soon after their namespace, and recreated when deleted", () => {
    const world = new Workloads()
    expect(named(world, "ServiceAccount")).toEqual([
      "default/default",
      "kube-node-lease/default",
      "kube-public/default",
      "kube-system/default",
    ])
    world.create("/api/v1/namespaces", { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } })
    expect(named(world, "ServiceAccount")).toContain("shop/default")
    expect(named(world, "ConfigMap")).toContain("shop/kube-root-ca.crt")
    world.execute(
      "DELETE /api/v1/namespaces/shop/serviceaccounts/default\nDELETE /api/v1/namespaces/shop/configmaps/kube-root-ca.crt\nrun 1s",
    )
    expect(named(world, "ServiceAccount")).toContain("shop/default")
    expect(named(world, "ConfigMap")).toContain("shop/kube-root-ca.crt")
  })

  it("restore a modified CA certificate", () => {
    const world = new Workloads()
    world.patch("/api/v1/namespaces/default/configmaps/kube-root-ca.crt", { data: { "ca.crt": "forged" } })
    expect(JSON.stringify(world.object("configmaps/default/kube-root-ca.crt"))).not.toContain("forged")
  })

  it("are not created in a terminating namespace, although the root CA publisher tries after a deletion", () => {
    const terminating = {
      apiVersion: "v1",
      kind: "Namespace",
      metadata: { name: "old" },
      status: { phase: "Terminating" },
    }
    const wakesAt = (controller: Controller): readonly (readonly string[])[] => {
      const harness = new ControllerHarness(controller)
      harness.put("namespaces", terminating)
      const deleted = {
        apiVersion: "v1",
        kind: "",
        metadata: { namespace: "old", name: controller === serviceAccount ? "default" : "kube-root-ca.crt" },
      }
      return [
        harness.wakes({ source: "namespaces", key: "old", object: terminating, before: undefined }),
        harness.wakes({ source: "configMaps", key: "", object: undefined, before: deleted }),
        [harness.reconcile("old").type],
      ]
    }
    expect(wakesAt(serviceAccount)).toEqual([[], ["old"], ["settled"]])
    expect(wakesAt(rootCaPublisher)).toEqual([[], ["old"], ["write"]])
  })
})

describeTable("garbage-collection", (cases) => {
  test.each(casesOf(cases, "TestServiceAccountCreation").map(({ id, value }) => [id, value as never] as const))(
    "%s",
    (_id, row: Record<string, unknown>) => {
      const harness = new ControllerHarness(serviceAccount)
      const field = <T>(name: string): T => row[name] as T
      const namespace =
        field<ApiObject | undefined>("AddedNamespace") ??
        field<ApiObject | undefined>("UpdatedNamespace") ??
        field<ApiObject | undefined>("ExistingNamespace")
      if (namespace) harness.put("namespaces", { ...namespace, kind: "Namespace" })
      for (const account of field<ApiObject[] | undefined>("ExistingServiceAccounts") ?? [])
        harness.put("serviceAccounts", account)
      const deleted = field<ApiObject | undefined>("DeletedServiceAccount")
      const changed = field<ApiObject | undefined>("AddedNamespace") ?? field<ApiObject | undefined>("UpdatedNamespace")
      const keys = deleted
        ? harness.wakes({ source: "serviceAccounts", key: deleted.metadata.name, object: undefined, before: deleted })
        : harness.wakes({ source: "namespaces", key: changed?.metadata.name ?? "", object: changed, before: undefined })
      const created = keys.flatMap((key) => {
        const plan = harness.reconcile(key)
        return plan.type === "write" ? plan.writes : []
      })
      // Upstream's test manages two ServiceAccounts. This controller manages only `default`, as in real clusters.
      const expected = field<string[] | undefined>("ExpectCreatedServiceAccounts") ?? []
      expect(created.map(({ body }) => (body as ApiObject).metadata.name)).toEqual(
        expected.filter((name) => name === "default"),
      )
    },
  )
})
