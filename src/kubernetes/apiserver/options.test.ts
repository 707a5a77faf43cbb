import { describe, expect, it, test } from "vitest"
import type { ApiObject, List, Status } from "../../core/api/meta.ts"
import { ApiWorld } from "../../dev/testing/apiserver.ts"

const configMaps = "/api/v1/namespaces/default/configmaps"
const services = "/api/v1/namespaces/default/services"
const configMap = (name: string, data: object = {}): object => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name },
  data,
})
const merge = "application/merge-patch+json"
const json = "application/json-patch+json"

function open(...names: string[]): ApiWorld {
  const world = new ApiWorld()
  for (const name of names) world.object("POST", configMaps, configMap(name))
  return world
}
const statusLine = (body: unknown): string => `${(body as Status).code} ${(body as Status).message}`
const namesIn = (body: unknown): string[] => (body as List<ApiObject>).items.map(({ metadata }) => metadata.name)

describe("a dry run", () => {
  it("of a deletion is requested in the body, or in the query if there is no body", () => {
    const world = open("a", "b")
    const dry = { kind: "DeleteOptions", apiVersion: "v1", dryRun: ["All"] }
    expect(world.object("DELETE", `${configMaps}/a`, dry)).toMatchObject({ status: "Success" })
    expect(namesIn(world.request("DELETE", configMaps, dry).body)).toEqual(["a", "b"])
    world.request("DELETE", `${configMaps}/a?dryRun=All`)
    world.request("DELETE", `${configMaps}?dryRun=All`)
    expect(namesIn(world.request("GET", configMaps).body)).toEqual(["a", "b"])
    // As in a real server, the query is ignored if there is a body.
    world.request("DELETE", `${configMaps}/a?dryRun=All`, {
      kind: "DeleteOptions",
      apiVersion: "v1",
      gracePeriodSeconds: 0,
    })
    expect(namesIn(world.request("GET", configMaps).body)).toEqual(["b"])
  })

  it("of a Service's deletion keeps its address allocated", () => {
    const world = open()
    const { spec } = world.object("POST", services, {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "web" },
      spec: { ports: [{ port: 80 }] },
    }) as ApiObject & { spec: { clusterIP: string } }
    world.request("DELETE", `${services}/web`, { dryRun: ["All"] })
    world.request("DELETE", services, { dryRun: ["All"] })
    expect(world.request("GET", `/apis/networking.k8s.io/v1/ipaddresses/${spec.clusterIP}`).status).toBe(200)
  })

  it("of an eviction can be requested in its deleteOptions", () => {
    const world = open()
    world.account()
    world.object("POST", "/api/v1/namespaces/default/pods", {
      apiVersion: "v1",
      kind: "Pod",
      metadata: { name: "web" },
      spec: { containers: [{ name: "c", image: "nginx" }] },
    })
    world.request("POST", "/api/v1/namespaces/default/pods/web/eviction", {
      apiVersion: "policy/v1",
      kind: "Eviction",
      metadata: { name: "web" },
      deleteOptions: { dryRun: ["All"] },
    })
    expect(world.object("GET", "/api/v1/namespaces/default/pods/web").metadata.deletionTimestamp).toBeUndefined()
  })

  it("writes nothing for any verb", () => {
    const world = open("a")
    world.object("POST", `${configMaps}?dryRun=All`, configMap("new"))
    const before = world.object("GET", `${configMaps}/a`)
    expect(world.object("PUT", `${configMaps}/a?dryRun=All`, configMap("a", { put: "x" }))).toMatchObject({
      data: { put: "x" },
    })
    expect(world.object("PATCH", `${configMaps}/a?dryRun=All`, { data: { patch: "x" } }, merge)).toMatchObject({
      data: { patch: "x" },
    })
    expect([world.object("GET", `${configMaps}/a`), namesIn(world.request("GET", configMaps).body)]).toEqual([
      before,
      ["a"],
    ])
  })
})

test("invalid options are rejected with a real server's messages", () => {
  const world = open("a")
  const long = "x".repeat(129)
  expect([
    statusLine(world.request("POST", `${configMaps}?dryRun=Some`, configMap("b")).body),
    statusLine(world.request("PUT", `${configMaps}/a?fieldManager=${long}`, configMap("a")).body),
    statusLine(world.request("PATCH", `${configMaps}/a?fieldValidation=Loose`, {}, merge).body),
    statusLine(world.request("DELETE", `${configMaps}/a?dryRun=None`).body),
    statusLine(world.request("DELETE", `${configMaps}/a?gracePeriodSeconds=soon`).body),
    statusLine(world.request("DELETE", `${configMaps}/a`, { propagationPolicy: "Sideways" }).body),
    statusLine(
      world.request("DELETE", `${configMaps}/a`, { propagationPolicy: "Orphan", orphanDependents: true }).body,
    ),
    statusLine(world.request("DELETE", `${configMaps}/a`, { kind: "Pod" }).body),
    statusLine(world.request("DELETE", `${configMaps}/a`, { gracePeriodSeconds: "5" }).body),
    statusLine(world.request("GET", `${configMaps}?limit=few`).body),
    statusLine(world.request("GET", `${configMaps}?resourceVersionMatch=Near&resourceVersion=5`).body),
  ]).toEqual([
    '422 CreateOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["Some"]: supported values: "All"',
    '422 UpdateOptions.meta.k8s.io "" is invalid: fieldManager: Too long: may not be more than 128 bytes',
    '422 PatchOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "Loose": supported values: "", "Ignore", "Strict", "Warn"',
    '422 DeleteOptions.meta.k8s.io "" is invalid: dryRun: Unsupported value: ["None"]: supported values: "All"',
    '400 strconv.ParseInt: parsing "soon": invalid syntax',
    '422 DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Unsupported value: "Sideways": supported values: "Foreground", "Background", "Orphan", "nil"',
    '422 DeleteOptions.meta.k8s.io "" is invalid: propagationPolicy: Invalid value: "Orphan": orphanDependents and deletionPropagation cannot be both set',
    '400 no kind "Pod" is registered for version "meta.k8s.io/v1" in scheme "pkg/runtime/scheme.go:111"',
    "400 json: cannot unmarshal string into Go struct field DeleteOptions.gracePeriodSeconds of type int64",
    '400 strconv.ParseInt: parsing "few": invalid syntax',
    '422 ListOptions.meta.k8s.io "" is invalid: resourceVersionMatch: Unsupported value: "Near": supported values: "Exact", "NotOlderThan", ""',
  ])
  expect(world.request("GET", `${configMaps}/a`).status).toBe(200)
})

describe("a list", () => {
  it("reads at exactly the given revision with a limit, and at that revision or newer without one", () => {
    const world = open("a", "b", "c")
    const { metadata } = world.object("GET", `${configMaps}/b`)
    world.request("DELETE", `${configMaps}/a`)
    expect(
      namesIn(world.request("GET", `${configMaps}?limit=9&resourceVersion=${metadata.resourceVersion}`).body),
    ).toEqual(["a", "b"])
    expect(namesIn(world.request("GET", `${configMaps}?resourceVersion=${metadata.resourceVersion}`).body)).toEqual([
      "b",
      "c",
    ])
    expect(namesIn(world.request("GET", `${configMaps}?limit=9&resourceVersion=0`).body)).toEqual(["b", "c"])
  })

  it("with an expired continue token gets a new token that continues at the current revision", () => {
    const world = open("a", "b", "c")
    const first = world.request("GET", `${configMaps}?limit=1`).body as List<ApiObject>
    const nextPage = (token = ""): ReturnType<ApiWorld["request"]> =>
      world.request("GET", `${configMaps}?continue=${encodeURIComponent(token)}`)
    world.request("DELETE", `${configMaps}/b`)
    expect(namesIn(nextPage(first.metadata.continue).body)).toEqual(["b", "c"])
    world.run(601)
    const late = nextPage(first.metadata.continue)
    expect(late).toMatchObject({
      status: 410,
      body: { reason: "Expired", metadata: { continue: expect.any(String) as string } },
    })
    expect(namesIn(nextPage((late.body as Status).metadata.continue).body)).toEqual(["c"])
    expect(nextPage("v1:0:a").status).toBe(400)
  })
})

test("a verb on the wrong kind of path and a malformed or oversized patch are rejected as by a real server", () => {
  const world = open("a")
  const noRoute = "405 the server does not allow this method on the requested resource"
  expect([
    statusLine(world.request("PUT", configMaps, configMap("a")).body),
    statusLine(world.request("PATCH", configMaps, {}, merge).body),
    statusLine(world.request("POST", `${configMaps}/b`, configMap("b")).body),
    statusLine(world.request("PATCH", `${configMaps}/a`, { op: "test" }, json).body),
    statusLine(
      world.request(
        "PATCH",
        `${configMaps}/a`,
        Array.from({ length: 10_001 }, () => ({ op: "test", path: "/kind", value: "ConfigMap" })),
        json,
      ).body,
    ),
  ]).toEqual([
    noRoute,
    noRoute,
    noRoute,
    "400 error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp",
    "413 Request entity too large: The allowed maximum operations in a JSON patch is 10000, got 10001",
  ])
})
