import { describe, expect, it } from "vitest"
import type { ApiObject, List } from "../../../core/api/meta.ts"
import { ApiWorld } from "../../../dev/testing/apiserver.ts"

const services = "/api/v1/namespaces/default/services"
const addresses = "/apis/networking.k8s.io/v1/ipaddresses"
const serviceOf = (name: string): object => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name },
  spec: { type: "NodePort", ports: [{ port: 80, nodePort: 30_010 }] },
})

const addressOwners = (world: ApiWorld): readonly string[] =>
  (world.object("GET", addresses) as unknown as List<ApiObject & { spec: { parentRef: { name: string } } }>).items
    .map(({ spec }) => spec.parentRef.name)
    .toSorted()
const events = (world: ApiWorld): readonly string[] =>
  (
    world.object("GET", "/api/v1/namespaces/default/events") as unknown as List<
      ApiObject & { reason: string; message: string }
    >
  ).items.map(({ reason, message }) => `${reason}: ${message}`)

/** Cancels a create after the address and port are allocated but before the Service is written. */
function worldWithLeak(): ApiWorld {
  const world = new ApiWorld()
  const request = world.send("POST", services, serviceOf("web"))
  world.run(0.003)
  world.cancel(request)
  world.run(1)
  expect(world.request("GET", `${services}/web`).status).toBe(404)
  return world
}

describe("when a client disconnects before its Service is written", () => {
  it("the leaked address is released after a minute, with an Event", () => {
    const world = worldWithLeak()
    expect(addressOwners(world)).toEqual(["kubernetes", "web"])
    world.run(50)
    expect(addressOwners(world)).toEqual(["kubernetes", "web"])
    world.run(25)
    expect(addressOwners(world)).toEqual(["kubernetes"])
    expect(events(world)).toEqual([
      expect.stringMatching(
        /^IPAddressNotAllocated: IPAddress: 10\.\d+\.\d+\.\d+ for Service default\/web appears to have leaked: cleaning up$/,
      ),
    ])
  })

  it("the leaked port is released at the third check that finds it unused", () => {
    const world = worldWithLeak()
    world.run(6 * 60)
    expect(world.request("POST", services, serviceOf("other")).body).toMatchObject({
      message: expect.stringContaining("provided port is already allocated"),
    })
    world.run(3 * 60 + 5)
    expect(world.request("POST", services, serviceOf("other")).status).toBe(201)
  })
})

describe("a Service", () => {
  it("gets its deleted IPAddress recreated", () => {
    const world = new ApiWorld()
    world.request("DELETE", `${addresses}/10.96.0.1`)
    expect(addressOwners(world)).toEqual([])
    world.run(11)
    expect(addressOwners(world)).toEqual(["kubernetes"])
    expect(events(world)).toEqual(["ClusterIPNotAllocated: Cluster IP [IPv4]: 10.96.0.1 is not allocated; repairing"])
  })

  it("keeps its allocations, and causes no repair writes while they are consistent", () => {
    const world = new ApiWorld()
    world.request("POST", services, serviceOf("web"))
    world.run(15 * 60)
    expect(
      world.audit
        .filter(
          ({ resource, verb }) =>
            ["ipaddresses", "services", "events"].includes(resource) && !["get", "list"].includes(verb),
        )
        .map(({ verb, resource, name }) => `${verb} ${resource} ${name}`),
    ).toEqual(["create services kubernetes", "create services web"])
    expect(world.request("POST", services, serviceOf("other")).status).toBe(422)
    expect(addressOwners(world)).toEqual(["kubernetes", "web"])
  })
})

describe("the Service kubernetes", () => {
  it("still points to the API server after the server restarts", () => {
    const world = new ApiWorld()
    const facts = (): readonly unknown[] => [
      (world.object("GET", "/api/v1/namespaces/default/endpoints/kubernetes") as unknown as { subsets: unknown })
        .subsets,
      (
        world.object("GET", "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices/kubernetes") as unknown as {
          endpoints: unknown
        }
      ).endpoints,
      (world.object("GET", `${services}/kubernetes`) as unknown as { spec: unknown }).spec,
    ]
    const before = facts()
    for (const fault of ["process/kill", "host/crash"] as const) {
      world.fault("kube-apiserver", fault)
      world.run(5)
      if (fault === "host/crash") world.fault("kube-apiserver", "host/restart")
      world.run(30)
      expect(facts()).toEqual(before)
    }
    expect(before[0]).toEqual([
      { addresses: [{ ip: "10.0.0.10" }], ports: [{ name: "https", port: 6443, protocol: "TCP" }] },
    ])
  })
})
