import { describe, expect, it, test } from "vitest"
import { limitRangeRules } from "../../../core/api/rules/limit-ranges.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject, Status } from "../../../core/api/meta.ts"
import { ApiWorld } from "../../../dev/testing/apiserver.ts"
import { casesOf, describeTable } from "../../../dev/testing/tables.ts"

const core = "/api/v1/namespaces/default"

/** An API server with these limits in the default namespace. */
function limited(...limits: readonly object[]): ApiWorld {
  const world = new ApiWorld()
  world.account()
  world.object("POST", `${core}/limitranges`, {
    apiVersion: "v1",
    kind: "LimitRange",
    metadata: { name: "limits" },
    spec: { limits },
  })
  return world
}

const podOf = (resources: object, more: object = {}): object => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web" },
  spec: { containers: [{ name: "c", image: "nginx", resources }], ...more },
})
const claimOf = (storage: string, labels: object = {}): object => ({
  apiVersion: "v1",
  kind: "PersistentVolumeClaim",
  metadata: { name: "data", labels },
  spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage } } },
})

function refusal(world: ApiWorld, method: "POST" | "PATCH", path: string, body: object): string {
  const { status, body: result } = world.request(
    method,
    `${core}/${path}`,
    body,
    method === "PATCH" ? "application/strategic-merge-patch+json" : undefined,
  )
  return status < 300 ? "" : `${status} ${(result as Status).message}`
}

describe("a LimitRange", () => {
  it("sets missing requests and limits on containers, and records that in an annotation", () => {
    const world = limited({
      type: "Container",
      default: { cpu: "500m", memory: "1Gi" },
      defaultRequest: { cpu: "100m" },
    })
    const { metadata, spec } = world.object(
      "POST",
      `${core}/pods`,
      podOf({ requests: { cpu: "200m" } }, { initContainers: [{ name: "i", image: "nginx" }] }),
    ) as Pod
    expect(spec.containers[0]?.resources).toEqual({
      requests: { cpu: "200m", memory: "1Gi" },
      limits: { cpu: "500m", memory: "1Gi" },
    })
    expect(spec.initContainers?.[0]?.resources).toEqual({
      requests: { cpu: "100m", memory: "1Gi" },
      limits: { cpu: "500m", memory: "1Gi" },
    })
    expect(metadata.annotations?.["kubernetes.io/limit-ranger"]).toBe(
      "LimitRanger plugin set: memory request for container c; cpu, memory limit for container c; cpu, memory request for init container i; cpu, memory limit for init container i",
    )
  })

  it("rejects a Pod with all of its minimum, maximum and ratio violations at once", () => {
    const world = limited({
      type: "Pod",
      min: { cpu: "100m" },
      max: { memory: "1Gi" },
      maxLimitRequestRatio: { cpu: "2" },
    })
    const pods = 'pods "web" is forbidden:'
    expect(
      refusal(world, "POST", "pods", podOf({ requests: { cpu: "50m" }, limits: { cpu: "150m", memory: "2Gi" } })),
    ).toBe(
      `403 ${pods} [minimum cpu usage per Pod is 100m, but request is 50m, maximum memory usage per Pod is 1Gi, but limit is 2Gi, cpu max limit to request ratio per Pod is 2, but provided ratio is 3.000000]`,
    )
    expect(refusal(world, "POST", "pods", podOf({ limits: { cpu: "1" } }))).toBe(
      `403 ${pods} maximum memory usage per Pod is 1Gi.  No limit is specified`,
    )
    expect(refusal(world, "POST", "pods", podOf({ limits: { cpu: "1", memory: "1Gi" } }))).toBe("")
  })

  it("applies to Pod resizes but not other Pod updates, and to every update of a claim", () => {
    const world = new ApiWorld()
    world.account()
    world.object("POST", `${core}/pods`, podOf({ limits: { cpu: "2" } }))
    world.object("POST", `${core}/persistentvolumeclaims`, claimOf("5Gi"))
    const limits = [
      { type: "Container", max: { cpu: "1" } },
      { type: "PersistentVolumeClaim", max: { storage: "1Gi" } },
    ]
    world.object("POST", `${core}/limitranges`, {
      apiVersion: "v1",
      kind: "LimitRange",
      metadata: { name: "limits" },
      spec: { limits },
    })
    expect(refusal(world, "PATCH", "pods/web", { metadata: { labels: { a: "b" } } })).toBe("")
    expect(
      refusal(world, "PATCH", "pods/web/resize", {
        spec: { containers: [{ name: "c", resources: { requests: { cpu: "1500m" } } }] },
      }),
    ).toBe('403 pods "web" is forbidden: maximum cpu usage per Container is 1, but limit is 2')
    expect(refusal(world, "PATCH", "persistentvolumeclaims/data", { metadata: { labels: { a: "b" } } })).toBe(
      '403 persistentvolumeclaims "data" is forbidden: maximum storage usage per PersistentVolumeClaim is 1Gi, but request is 5Gi',
    )
  })
})

describeTable("admission-plugins", (cases) => {
  interface Row {
    readonly limitRange: ApiObject
    readonly pod?: ApiObject
    readonly pvc?: ApiObject
  }
  const rows = ["TestPodLimitFunc", "TestPersistentVolumeClaimLimitFunc"].flatMap((name) => casesOf(cases, name))
  test.each(rows.map(({ id, table, value }) => [id, table, value as unknown as Row] as const))(
    "%s",
    (_id, table, { limitRange, pod, pvc }) => {
      expect(limitRangeRules.violation(limitRange, (pod ?? pvc) as ApiObject) === undefined).toBe(
        table === "successCases",
      )
    },
  )
})
