import { describe, expect, it } from "vitest"
import type { Status } from "../../../core/api/meta.ts"
import type { Quota } from "../../../core/api/rules/quotas.ts"
import { templateOf, Workloads } from "../../../dev/testing/workloads.ts"

const core = "/api/v1/namespaces/default"

function limited(hard: object, spec: object = {}): Workloads {
  const world = new Workloads()
  world.create(`${core}/resourcequotas`, {
    apiVersion: "v1",
    kind: "ResourceQuota",
    metadata: { name: "few" },
    spec: { hard, ...spec },
  })
  return world
}

const statusOf = (world: Workloads): object => ({
  ...(world.object("resourcequotas/default/few") as Quota | undefined)?.status,
})

/** Creates an object and returns the API server's error message, or "well" on success. */
function create(world: Workloads, path: string, object: object): string {
  world.create(path, object)
  return (world.responses.at(-1)?.body as Status | undefined)?.message ?? "well"
}

const makePod = (world: Workloads, name: string, resources: object = {}, spec: object = {}): string =>
  create(world, `${core}/pods`, {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name },
    spec: { containers: [{ name: "web", image: "nginx", resources }], ...spec },
  })
const makeMap = (world: Workloads, name: string, query = ""): string =>
  create(world, `${core}/configmaps${query}`, { apiVersion: "v1", kind: "ConfigMap", metadata: { name } })

describe("a resource quota", () => {
  it("counts new objects immediately, rejects those over the limit, and releases deleted ones", () => {
    const world = limited({ pods: "2", "requests.cpu": "1" })
    expect(statusOf(world)).toEqual({
      hard: { pods: "2", "requests.cpu": "1" },
      used: { pods: "0", "requests.cpu": "0" },
    })
    makePod(world, "a", { requests: { cpu: "600m" } })
    expect(statusOf(world)).toMatchObject({ used: { pods: "1", "requests.cpu": "600m" } })
    expect(makePod(world, "b", { requests: { cpu: "500m" } })).toContain(
      'pods "b" is forbidden: exceeded quota: few, requested: requests.cpu=500m, used: requests.cpu=600m, limited: requests.cpu=1',
    )
    expect(makePod(world, "b")).toContain(
      'pods "b" is forbidden: failed quota: few: must specify requests.cpu for: web',
    )
    world.execute(`DELETE ${core}/pods/a {"gracePeriodSeconds":0}\nrun 1s`)
    expect(statusOf(world)).toMatchObject({ used: { pods: "0", "requests.cpu": "0" } })
  })

  it("admits exactly the limit when many Pods are created at once @medium", () => {
    const world = limited({ pods: "5" })
    world.create("/apis/apps/v1/namespaces/default/replicasets", {
      apiVersion: "apps/v1",
      kind: "ReplicaSet",
      metadata: { name: "web" },
      spec: { replicas: 12, selector: { matchLabels: { app: "web" } }, template: templateOf({ app: "web" }) },
    })
    world.execute("run 20s")
    expect(world.pods).toHaveLength(5)
    expect(statusOf(world)).toMatchObject({ used: { pods: "5" } })
    world.patch(`${core}/resourcequotas/few`, { spec: { hard: { pods: "7" } } })
    world.execute("run 120s")
    expect(world.pods).toHaveLength(7)
  })

  it("warns about resources that it does not count", () => {
    const world = limited({ "count/ingresses.networking.k8s.io": "1", "count/deployments.apps": "1" })
    expect(world.responses.at(-1)?.headers["warning"]).toContain(
      "spec.hard[count/ingresses.networking.k8s.io]: not simulated",
    )
    expect(statusOf(world)).toMatchObject({ used: { "count/deployments.apps": "0" } })
  })

  it("ignores objects outside its scopes", () => {
    const world = limited({ pods: "0" }, { scopes: ["Terminating"] })
    makePod(world, "long")
    expect(makePod(world, "short", {}, { activeDeadlineSeconds: 10 })).toContain(
      "exceeded quota: few, requested: pods=1, used: pods=0, limited: pods=0",
    )
    expect(world.pods).toEqual(["long"])
  })

  it("counts a Service that is updated to NodePort, and ignores dry runs", () => {
    const world = limited({ "services.nodeports": "1", "count/configmaps": "2" })
    makeMap(world, "dry", "?dryRun=All")
    expect(statusOf(world)).toMatchObject({ used: { "count/configmaps": "1", "services.nodeports": "0" } })
    makeMap(world, "one")
    expect(makeMap(world, "two")).toContain(
      "exceeded quota: few, requested: count/configmaps=1, used: count/configmaps=2, limited: count/configmaps=2",
    )
    world.create(`${core}/services`, {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "web" },
      spec: { selector: { app: "web" }, ports: [{ port: 80 }] },
    })
    world.patch(`${core}/services/web`, { spec: { type: "NodePort" } })
    expect(statusOf(world)).toMatchObject({ used: { "services.nodeports": "1" } })
    world.patch(`${core}/services/web`, { spec: { type: "ClusterIP" } })
    expect(statusOf(world)).toMatchObject({ used: { "services.nodeports": "0" } })
  })
})
