import { describe, expect, it } from "vitest"
import * as fc from "fast-check"
import type { ApiObject, Status } from "../../core/api/meta.ts"
import type { HttpResponse } from "../../machine/net/http.ts"
import type { Observer } from "../../core/sim/kernel-api.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { ApiWorld, eventsIn, receivedIn } from "../../dev/testing/apiserver.ts"

const leases = "/apis/coordination.k8s.io/v1/namespaces/default/leases"
const lease = (name: string): object => ({
  apiVersion: "coordination.k8s.io/v1",
  kind: "Lease",
  metadata: { name },
  spec: {},
})

/**
 * Sends 10 creates, 10 patches and 10 reads, starting at `from` and `spread` microseconds apart. Returns their request
 * numbers.
 */
function traffic(world: ApiWorld, from: Micros, spread: number): number[] {
  return Array.from({ length: 30 }, (_, i) => {
    const at = (from + 1 + i * spread) as Micros
    const name = `l${i % 10}`
    if (i < 10) return world.send("POST", leases, lease(name), { at })
    if (i < 20)
      return world.send(
        "PATCH",
        `${leases}/${name}`,
        { spec: { leaseTransitions: i } },
        { at, type: "application/merge-patch+json" },
      )
    return world.send("GET", `${leases}/${name}`, undefined, { at })
  })
}

const bodyOf = (world: ApiWorld, n: number): ApiObject => (world.response(n) as HttpResponse).body as ApiObject

describe("a simulation with an API server", () => {
  it("resumes identically from a checkpoint taken during requests @medium", async () => {
    let inFlight = 0
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: 1000 }), fc.integer({ min: 0, max: 8_000 }), (seed, cut) => {
        const world = new ApiWorld({ seed })
        const watch = world.send("GET", `${leases}?watch=1&resourceVersion=0`)
        traffic(world, world.world.now, 200)
        world.world.run((seconds(3) + cut) as Micros)
        const checkpoint = world.world.checkpoint()
        inFlight += world.server.flows.running.size
        world.world.run(seconds(4))
        const fork = world.fork(checkpoint)
        fork.run(seconds(4))
        expect(fork.hash()).toBe(world.world.hash())
        expect(receivedIn(fork).length).toBe(world.received.length)
        expect(eventsIn(fork, watch)).toEqual(world.events(watch))
      }),
      { numRuns: 25 },
    )
    expect(inFlight).toBeGreaterThan(25)
  })

  it("gives the same history for the same seed", () => {
    const hash = (): string => {
      const world = new ApiWorld({ seed: 7 })
      traffic(world, world.world.now, 900)
      world.run(100)
      return world.world.hash()
    }
    expect(hash()).toBe(hash())
  })
})

describe("when a component is killed during requests", () => {
  for (const component of ["etcd", "kube-apiserver"] as const) {
    it(`${component}: acknowledged writes survive, and the server recovers @medium`, async () => {
      await fc.assert(
        fc.property(fc.integer({ min: 1, max: 1000 }), fc.integer({ min: 1, max: 30_000 }), (seed, when) => {
          const world = new ApiWorld({ seed })
          const start = world.world.now
          world.fault(component, "process/kill", (start + when) as Micros)
          const sent = traffic(world, start, 1_000)
          world.run(15)
          for (const [i, n] of sent.slice(0, 20).entries()) {
            const response = world.response(n)
            if (!response || response.status >= 300) continue
            const written = response.body as ApiObject
            const now = world.object("GET", `${leases}/l${i % 10}`)
            expect(now.metadata.uid).toBe(written.metadata.uid)
            expect(Number(now.metadata.resourceVersion)).toBeGreaterThanOrEqual(
              Number(written.metadata.resourceVersion),
            )
          }
          expect(world.request("POST", leases, lease("after")).status).toBe(201)
          expect(world.server.flows.running.size).toBe(0)
          expect(world.server.inFlight).toEqual({ reading: 0, writing: 0 })
        }),
        { numRuns: 20 },
      )
    })
  }

  it("a host crash loses no acknowledged write", () => {
    const world = new ApiWorld()
    const start = world.world.now
    world.fault("etcd", "host/restart", (start + 9_300) as Micros)
    const sent = traffic(world, start, 1_000)
    world.run(40)
    const acknowledged = sent.slice(0, 10).filter((n) => world.response(n)?.status === 201)
    expect(acknowledged.length).toBeGreaterThan(3)
    const { items } = world.request("GET", leases).body as { items: ApiObject[] }
    const uids = items.map(({ metadata }) => metadata.uid)
    for (const n of acknowledged) expect(uids).toContain(bodyOf(world, n).metadata.uid)
  })
})

describe("a client that disconnects", () => {
  it("leaves no request in flight, and its write is dropped if it has not reached etcd", () => {
    const world = new ApiWorld({ config: { handlingMicros: 5_000 } })
    world.request("GET", leases)
    const [write, read] = [world.send("POST", leases, lease("a")), world.send("GET", `${leases}?resourceVersion=100`)]
    world.run(0.0005)
    expect(world.server.inFlight).toEqual({ reading: 1, writing: 1 })
    world.cancel(write)
    world.cancel(read)
    world.run(5)
    expect(world.server.inFlight).toEqual({ reading: 0, writing: 0 })
    expect(world.server.flows.running.size + world.server.waiting.size + world.server.origins.size).toBe(0)
    expect(world.audit.slice(-2).map(({ verb, code }) => [verb, code])).toEqual([
      ["create", 0],
      ["list", 0],
    ])
    expect(world.request("GET", `${leases}/a`).status).toBe(404)
  })
})

describe("when etcd is unavailable", () => {
  const statusLine = (response: HttpResponse | undefined): string =>
    response ? `${response.status} ${(response.body as Status).message}` : "none"

  it("requests fail with etcd's error, cached reads continue, and no request is left running", () => {
    const world = new ApiWorld()
    world.object("POST", leases, lease("a"))
    world.fault("etcd", "process/stop")
    world.run(0.1)
    expect(statusLine(world.request("POST", leases, lease("b")))).toContain("500 rpc error: code = Unavailable desc = ")
    expect(statusLine(world.request("GET", `${leases}/a`))).toContain("500 rpc error: code = Unavailable desc = ")
    expect(world.request("GET", `${leases}/a?resourceVersion=0`).status).toBe(200)
    world.run(300)
    world.fault("etcd", "process/start")
    world.run(5)
    expect(world.request("POST", leases, lease("b")).status).toBe(201)
    expect(world.server.flows.running.size).toBe(0)
  })

  it("requests to a hung etcd time out after the client's timeout", () => {
    const world = new ApiWorld()
    world.fault("etcd", "process/hang")
    const [short, long] = [
      world.send("POST", `${leases}?timeout=2s`, lease("b")),
      world.send("POST", leases, lease("c")),
    ]
    world.run(3)
    expect(statusLine(world.response(short))).toBe(
      "504 Timeout: request did not complete within requested timeout - context deadline exceeded",
    )
    expect(world.response(long)).toBeUndefined()
    world.run(8)
    expect(statusLine(world.response(long))).toBe(
      "504 Timeout: request did not complete within requested timeout - context deadline exceeded",
    )
  })

  it("a starting server waits, and serves once etcd is up", () => {
    const world = new ApiWorld({ booted: false })
    world.fault("etcd", "process/stop", 1 as Micros)
    world.run(10)
    const list = world.request("GET", "/api/v1/namespaces?resourceVersion=0")
    expect(statusLine(list)).toBe("429 storage is (re)initializing")
    world.fault("etcd", "process/start")
    world.run(5)
    expect(world.request("GET", "/api/v1/namespaces").body).toMatchObject({ items: [{}, {}, {}, {}] })
  })
})

describe("over time", () => {
  it("etcd is compacted every five minutes, and older revisions cannot be read", () => {
    const world = new ApiWorld()
    const first = world.object("POST", leases, lease("a"))
    world.run(650)
    expect(
      world.request("GET", `${leases}?resourceVersion=${first.metadata.resourceVersion}&resourceVersionMatch=Exact`),
    ).toMatchObject({ status: 410, body: { reason: "Expired" } })
    expect(world.request("GET", leases)).toMatchObject({
      status: 200,
      body: { items: [{ metadata: { resourceVersion: first.metadata.resourceVersion } }] },
    })
  })

  it("Events expire after their TTL and leave the caches", () => {
    const world = new ApiWorld({ config: { eventTtlSeconds: 100 } })
    const event = {
      apiVersion: "v1",
      kind: "Event",
      metadata: { name: "e", namespace: "default" },
      involvedObject: { kind: "Node", name: "n", namespace: "default" },
      reason: "x",
      type: "Normal",
    }
    const watch = world.send("GET", "/api/v1/namespaces/default/events?watch=1&resourceVersion=0")
    expect(world.request("POST", "/api/v1/namespaces/default/events", event).status).toBe(201)
    world.run(200)
    expect(world.events(watch).map(({ type }) => type)).toEqual(["ADDED", "DELETED"])
    expect(world.request("GET", "/api/v1/events").body).toMatchObject({ items: [] })
  })

  it("the audit log has exactly the requests that the network delivered", () => {
    let arrived = 0
    const observer: Observer = {
      handled: ({ body }, actor) => {
        if (actor === "kube-apiserver" && body.type === "packet" && body.frame.type === "request") arrived++
      },
    }
    const world = new ApiWorld({ observer, config: { auditMax: 10_000 } })
    traffic(world, world.world.now, 800)
    world.fault("etcd", "process/kill", (world.world.now + 9_000) as Micros)
    world.run(20)
    expect(arrived).toBe(30)
    expect(world.server.audit.delivered).toBe(30)
    expect(world.audit.filter(({ own }) => !own).length).toBe(30)
  })

  it("the audit log stays within its size limit and keeps counting", () => {
    const world = new ApiWorld({ config: { auditMax: 5 } })
    for (let i = 0; i < 10; i++) world.request("GET", `${leases}/x`)
    expect(world.audit.length).toBe(5)
    expect(world.server.audit.delivered).toBe(10)
    expect(world.server.audit.total).toBeGreaterThan(10)
  })
})
