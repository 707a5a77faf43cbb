import { beforeEach, describe, expect, test } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { seconds } from "../../core/base/time.ts"
import { FakeCloud } from "../../dev/testing/fake-cloud.ts"
import { networkOf } from "../../machine/net/host-network.ts"
import { healthChecker } from "./health-checker.ts"

let cloud: FakeCloud
beforeEach(() => {
  cloud = new FakeCloud()
})

test.each([
  ["GET", "instances/b2", 404],
  ["GET", "instances/cloud", 404],
  ["DELETE", "instances/a1", 405],
  ["PUT", "node-groups/pool-c/b2", 404],
  ["DELETE", "node-groups/pool-a/a1", 404],
  ["DELETE", "node-groups/pool-a/b1", 404],
  ["POST", "node-groups/pool-b/b1", 405],
  ["PUT", "routes/b2", 404],
  ["POST", "routes/a1", 405],
  ["GET", "load-balancers/web", 405],
] as const)("%s %s fails with %d", (method, path, status) => {
  expect(cloud.call(method, path)?.status).toBe(status)
  expect(cloud.takeSent()).toEqual([])
})

test("the instances are the virtual machines that exist", () => {
  const items = [
    { name: "a1", state: "running", providerID: "orrery:///a/a1", type: "small" },
    { name: "a2", state: "stopped" },
    { name: "b1", state: "running", zone: "b" },
  ]
  expect(cloud.call("GET", "instances")?.body).toMatchObject({ items })
  expect(items.map(({ name }) => cloud.call("GET", `instances/${name}`)?.body)).toMatchObject(items)
})

test("each zone has a node group, which launches and terminates its instances", () => {
  expect(cloud.call("GET", "node-groups")?.body).toMatchObject({
    items: [
      { name: "pool-a", instances: ["a2"], unused: [] },
      { name: "pool-b", instances: ["b1"], unused: ["b2"] },
    ],
  })
  cloud.call("PUT", "node-groups/pool-b/b2")
  cloud.call("DELETE", "node-groups/pool-b/b1")
  expect(cloud.takeSent()).toMatchObject([
    { type: "topology/launch-node", node: "b2" },
    { type: "topology/remove-node", node: "b1" },
  ])
})

test("a route lasts through a reboot, until it is deleted", () => {
  const routes = () =>
    networkOf(cloud.context)
      .routes.values()
      .filter(({ to }) => to.startsWith("10.244."))
  cloud.call("PUT", "routes/a1", { cidr: "10.244.1.0/24" })
  cloud.call("PUT", "routes/a2", { cidr: "10.244.2.0/24" })
  cloud.call("DELETE", "routes/a2")
  expect(routes()).toMatchObject([{ to: "10.244.1.0/24", via: "10.0.0.1" }])
  cloud.reboot()
  healthChecker.start(cloud.context, {})
  expect(routes()).toMatchObject([{ to: "10.244.1.0/24", via: "10.0.0.1" }])
})

describe("load balancers", () => {
  const listener = { protocol: "tcp", port: 80, nodePort: 30_080 }
  const ensure = (name: string, fields: JsonObject = {}) =>
    cloud.call("PUT", `load-balancers/${name}`, {
      listeners: [listener],
      healthCheckPort: 1,
      sourceRanges: [],
      instances: ["a1", "a2"],
      ...fields,
    })
  const rules = (chain = "load balancer 203.0.113.10:80/tcp") => networkOf(cloud.context).tables.nat[chain] ?? []
  const targets = (): readonly string[] =>
    rules().flatMap(({ target }) => (target.type === "dnat" ? target.address : []))

  test.each([
    [{}, { address: "203.0.113.11" }],
    [{ requestedAddress: "203.0.113.9" }, { code: "InvalidAddress" }],
    [{ requestedAddress: "203.0.113.10" }, { code: "AddressInUse" }],
    [{ requestedAddress: "203.0.113.109" }, { address: "203.0.113.109" }],
    [{ requestedAddress: "203.0.113.110" }, { code: "InvalidAddress" }],
    [{ listeners: [{ ...listener, protocol: "udp" }] }, { address: "203.0.113.11" }],
    [{ listeners: [listener, { ...listener, protocol: "sctp" }] }, { code: "InvalidListener" }],
    [{ listeners: [{ ...listener, nodePort: 0 }] }, { code: "InvalidListener" }],
  ])("a second one with %j gets %j", (fields, body) => {
    ensure("first")
    expect(ensure("second", fields)?.body).toMatchObject(body)
  })

  test("one keeps its address until it requests another or is deleted, and there are 100", () => {
    for (let i = 0; i < 100; i++) expect(ensure(`lb${i}`)?.takes).toBe(seconds(10))
    expect(ensure("more")?.status).toBe(429)
    cloud.call("DELETE", "load-balancers/lb0")
    expect(targets()).toEqual([])
    expect(ensure("lb1")).toMatchObject({ body: { address: "203.0.113.11" }, takes: seconds(2) })
    expect(ensure("lb1", { requestedAddress: "203.0.113.10" })?.body).toEqual({ address: "203.0.113.10" })
  })

  test("connections from the source ranges are spread evenly, and all others are dropped", () => {
    const sourceRanges = ["10.1.0.0/16", "10.2.0.0/16"]
    ensure("web", { instances: ["a1", "a2", "b1", "b2"], sourceRanges })
    expect(rules("PREROUTING").map(({ match }) => match)).toEqual(
      sourceRanges.map((source) => ({ source, protocol: "tcp", destination: "203.0.113.10/32", port: 80 })),
    )
    expect(rules().map(({ match }) => match.probability ?? 1)).toEqual([1 / 3, 1 / 2, 1])
    expect(rules()[0]?.target).toMatchObject({ port: 30_080 })
    expect(networkOf(cloud.context).tables.filter["FORWARD"]).toMatchObject([{ target: { type: "drop" } }])
  })

  /** Runs rounds of health checks. In each, a1 passes, and a2 answers with the next status, or for 0 not at all. */
  function check(statuses: readonly number[]) {
    const state = healthChecker.start(cloud.context, {})
    const answer = (tag: string, status: number): void => {
      const outcome = { type: "container/outcome", tag, result: { type: "http", status } } as const
      healthChecker.handle(state, outcome as never, cloud.context)
    }
    for (const status of statuses) {
      answer("10.0.0.1:1", 200)
      if (status !== 0) answer("10.0.0.2:1", status)
      healthChecker.handle(state, { type: "cloud/check" }, cloud.context)
    }
    return state
  }

  test.each([
    // With no healthy target, all targets get connections.
    [[], true],
    [[503], false],
    [[302], false],
    [[200, 503], true],
    [[200, 503, 503], false],
    [[200, 0], true],
    [[200, 0, 0], false],
    [[200, 503, 200, 503], true],
    [[503, 503, 200], true],
  ])("after the health checks %j, a target gets connections: %s", (statuses, isUsed) => {
    ensure("web")
    cloud.reboot()
    check(statuses)
    expect(targets()).toEqual(isUsed ? ["10.0.0.1", "10.0.0.2"] : ["10.0.0.1"])
    expect(cloud.timers.get("check")).toBe(seconds(5))
  })

  test("a target that is added again must pass a new check, and without targets the checks stop", () => {
    ensure("web")
    const state = check([200])
    const setTargets = (...instances: readonly string[]): void => {
      ensure("web", { instances })
      healthChecker.handle(state, { type: "cloud/targets-changed", binding: "" }, cloud.context)
    }
    setTargets("a1")
    setTargets("a1", "a2")
    expect(targets()).toEqual(["10.0.0.1"])
    cloud.timers.clear()
    setTargets()
    expect(cloud.timers.size).toBe(0)
  })
})
