import { describe, expect, it } from "vitest"
import { seconds, type Micros } from "../../core/base/time.ts"
import { actorId, type Body, type Context, type HostId } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { connect, start, trafficSetup, type PodState } from "../../dev/testing/traffic-net.ts"
import { responsesOf, bucketsOf, failuresOf, percentile } from "./buckets.ts"
import type { FlowState, TrafficState } from "./types.ts"
import { flowsMax, noFlows, readTarget, refusalOf, runningAfter, type FlowSpec, type TrafficInput } from "./flows.ts"

/** Two nodes with one Pod each, and the machine that sends the traffic. */
class Net {
  readonly world = new World(trafficSetup)

  constructor(endpoints: readonly string[] = ["10.244.1.2", "10.244.2.2"]) {
    this.run(1)
    for (const index of [1, 2, 3]) this.on(index, (context) => connect(context, index, endpoints))
    this.run(1)
  }

  on(index: number, action: (context: Context) => void): void {
    this.input(index, 1, { type: "do", do: action })
  }

  input(index: number, slot: number, body: Body): void {
    this.world.input(actorId(index as HostId, slot), body)
  }

  traffic(input: TrafficInput): void {
    this.input(3, 2, input)
  }

  run(span: number): void {
    this.world.run((this.world.now + seconds(span)) as Micros)
  }

  state(index: number, slot: number): unknown {
    return this.world.kernels[0]?.hosts[index - 1]?.actors[slot]?.state
  }

  get flow(): FlowState {
    return (this.state(3, 2) as TrafficState).flows["f"] as FlowState
  }

  /** The totals of the history and the current bucket. */
  get sums(): { readonly sent: number; readonly ok: number; readonly errors: number; readonly open: number } {
    const { history, now, open } = this.flow
    const buckets = [...bucketsOf(history), { ...now, span: 0 as Micros }]
    const sum = (of: (bucket: (typeof buckets)[number]) => number): number =>
      buckets.reduce((total, bucket) => total + of(bucket), 0)
    return { sent: sum(({ sent }) => sent), ok: sum(responsesOf), errors: sum(failuresOf), open: open.size }
  }

  errors(): Readonly<Record<string, number>> {
    const all: Record<string, number> = {}
    for (const { errors } of [...bucketsOf(this.flow.history), this.flow.now])
      for (const [kind, count] of Object.entries(errors)) all[kind] = (all[kind] ?? 0) + count
    return all
  }
}

describe("a traffic flow (a steady stream of requests)", () => {
  it("sends at its rate, evenly, to all endpoints of a Service, and counts every request once", () => {
    const net = new Net()
    net.traffic(start({ rate: 100 }))
    net.run(10)
    expect(net.sums.sent).toBeGreaterThan(995)
    expect(net.sums.sent).toBeLessThan(1_005)
    expect(net.sums).toMatchObject({ errors: 0 })
    expect(net.sums.ok + net.sums.open).toBe(net.sums.sent)
    const tenths = net.flow.history.tenths.values()
    expect(tenths.slice(1).every(({ sent }) => sent >= 9 && sent <= 11)).toBe(true)
    const [one, other] = [1, 2].map((index) => (net.state(index, 2) as PodState).heard) as [number, number]
    expect(one + other).toBeGreaterThan(995)
    expect(Math.abs(one - other)).toBeLessThan(150)
  })

  it("changes its rate, stops, and leaves no request in flight", () => {
    const net = new Net()
    net.traffic(start())
    net.run(10)
    net.traffic({ type: "traffic/rate", id: "f", rate: 50 })
    net.run(10)
    expect(net.flow.sent).toBeGreaterThan(595)
    expect(net.flow.sent).toBeLessThan(605)
    net.traffic({ type: "traffic/stop", id: "f" })
    const { sent } = net.flow
    net.run(10)
    expect(net.flow.sent).toBe(sent)
    expect(net.sums).toEqual({ sent, ok: sent, errors: 0, open: 0 })
  })

  it("times out on a crashed endpoint's share of the requests", () => {
    const net = new Net()
    net.traffic(start({ rate: 50 }))
    net.run(10)
    const crashedAt = net.world.now
    net.input(2, 0, { type: "host/crash" })
    net.run(20)
    const { sent, ok, errors, open } = net.sums
    expect(ok + errors + open).toBe(sent)
    const failing = bucketsOf(net.flow.history).filter((bucket) => failuresOf(bucket) > 0)
    expect(failing[0]?.at).toBeGreaterThanOrEqual(crashedAt + seconds(1.9))
    expect(failing[0]?.at).toBeLessThan(crashedAt + seconds(2.5))
    expect(net.errors()).toEqual({ timeout: errors })
    expect(errors / (18 * 50)).toBeGreaterThan(0.35)
    expect(errors / (18 * 50)).toBeLessThan(0.65)
    expect(net.flow.failing.get("timeout")).toMatchObject({
      outcome: "timeout",
      endpoint: "10.244.2.2:80",
      micros: 2_000_000,
    })
  })

  it.each([
    [[], "refused"],
    [["10.244.1.9"], "unreachable"],
  ] as const)("with endpoints %j is %s", (endpoints, kind) => {
    const net = new Net(endpoints)
    net.traffic(start({ timeoutMillis: 5_000 }))
    net.run(10)
    expect(net.sums.ok).toBe(0)
    expect(Object.keys(net.errors())).toEqual([kind])
  })

  it("counts 5xx responses as errors, and other responses by status class", () => {
    const net = new Net(["10.244.1.2"])
    net.traffic(start())
    net.input(1, 2, { type: "status", status: 404 })
    net.run(5)
    net.input(1, 2, { type: "status", status: 503 })
    net.run(5)
    expect(net.errors()).toEqual({ "5xx": net.sums.errors })
    expect(net.sums.errors).toBeGreaterThan(40)
    expect(bucketsOf(net.flow.history)[5]?.ok).toEqual({ "4xx": 1 })
  })

  it("from outside sends to each node in turn, which forwards to the endpoint", () => {
    const net = new Net(["10.244.2.2"])
    net.traffic(start({ target: "node:30080", from: "outside" }))
    net.run(5)
    expect(net.sums).toMatchObject({ errors: 0 })
    const paths = net.flow.traces.values().map(({ steps }) => steps.map((step) => step.host).join(" "))
    expect([...new Set(paths)].sort()).toEqual(["3 1 2", "3 2 2"])
  })
})

describe("a DNS name", () => {
  it("is resolved once, and its Service gets the requests", () => {
    const net = new Net()
    net.traffic(start({ target: "web", rate: 100 }))
    net.run(5)
    expect(net.sums).toMatchObject({ errors: 0 })
    expect((net.state(1, 1) as { heard: number }).heard).toBe(1)
    const trace = net.flow.traces.last()?.[1]
    expect(trace).toMatchObject({
      outcome: "200",
      name: { name: "web.default.svc.cluster.local", address: "10.96.0.7", server: "10.96.0.10" },
    })
    expect(trace?.steps[0]?.chains).toEqual(expect.arrayContaining(["OUTPUT", "KUBE-SERVICES", "KUBE-SVC-WEB"]))
  })

  it("that does not exist, or gets no DNS response, counts as a DNS failure", () => {
    const net = new Net()
    net.traffic(start({ target: "webb" }))
    net.run(5)
    net.traffic({ type: "traffic/stop", id: "f" })
    expect(net.errors()).toEqual({ dns: net.sums.errors })
    expect(net.flow.answered).toBe(0)
    net.input(1, 0, { type: "host/crash" })
    net.traffic(start({ target: "web" }))
    net.run(5)
    expect(Object.keys(net.errors())).toEqual(["dns"])
    expect(net.flow.failing.get("dns")?.name).toMatchObject({
      name: "web.default.svc.cluster.local",
      server: "10.96.0.10",
      silent: true,
    })
  })
})

describe("a flow with keep-alive", () => {
  it("stays with its endpoint after the rules change", () => {
    const net = new Net(["10.244.1.2"])
    net.traffic(start({ keepAlive: true }))
    net.run(5)
    net.on(3, (context) => connect(context, 3, ["10.244.2.2"]))
    net.run(5)
    expect((net.state(2, 2) as PodState).heard).toBe(0)
    expect(net.sums).toMatchObject({ errors: 0 })
    expect(net.flow.traces.last()?.[1]).toMatchObject({ reused: true, endpoint: "10.244.1.2:80" })
  })

  it("reconnects without a failed request when the server exits", () => {
    const net = new Net(["10.244.1.2"])
    net.traffic(start({ keepAlive: true }))
    net.run(5)
    net.on(3, (context) => connect(context, 3, ["10.244.2.2"]))
    net.input(1, 0, { type: "process/kill", process: "pod-1" })
    net.run(5)
    expect(net.sums).toMatchObject({ errors: 0 })
    expect((net.state(2, 2) as PodState).heard).toBeGreaterThan(40)
  })

  it("does not repeat a POST whose connection was reset", () => {
    const net = new Net(["10.244.1.2"])
    net.traffic(start({ keepAlive: true, body: "vote=a" }))
    net.run(5)
    net.on(3, (context) => connect(context, 3, ["10.244.2.2"]))
    net.input(1, 0, { type: "process/kill", process: "pod-1" })
    net.run(5)
    expect(net.flow.failing.keys()).toEqual(["reset"])
  })
})

describe("inputs", () => {
  const refused = (input: Partial<FlowSpec>): string | undefined => refusalOf(noFlows, start(input))?.say

  it("are rejected with a reason that names the invalid field", () => {
    expect(refused({})).toBeUndefined()
    expect(refused({ rate: 20_001 })).toBe("flow/rate")
    expect(refused({ rate: 1.5 })).toBe("flow/rate")
    expect(refused({ id: "A b" })).toBe("flow/id")
    expect(refused({ path: "index" })).toBe("flow/path")
    expect(refused({ timeoutMillis: 5 })).toBe("flow/timeout")
    expect(refused({ target: "no name:80" })).toBe("flow/target")
    expect(refused({ from: "outside" })).toBe("flow/outside")
    expect(refusalOf(noFlows, { type: "traffic/stop", id: "x" })).toEqual({ say: "flow/none", about: { id: "x" } })
  })

  it("are limited in number of flows and total rate", () => {
    const many = Array.from({ length: flowsMax }, (_, i) => start({ id: `f${i}`, rate: 1_000 })).reduce(
      runningAfter,
      noFlows,
    )
    expect(refusalOf(many, start({ id: "one-more" }))).toEqual({
      say: "flow/total",
      about: { max: 20_000, total: 20_010 },
    })
    const slow = Array.from({ length: flowsMax }, (_, i) => start({ id: `f${i}` })).reduce(runningAfter, noFlows)
    expect(refusalOf(slow, start({ id: "one-more" }))).toEqual({ say: "flow/many", about: { max: 20 } })
  })

  it("accept short names, nodes and addresses as targets", () => {
    expect(readTarget("web")).toEqual({ type: "name", name: "web.default.svc.cluster.local", port: 80 })
    expect(readTarget("web.shop.svc:8080")).toEqual({ type: "name", name: "web.shop.svc.cluster.local", port: 8080 })
    expect(readTarget("node-2:30080")).toEqual({ type: "node", name: "node-2", port: 30080 })
    expect(readTarget("10.96.0.7")).toEqual({ type: "address", address: "10.96.0.7", port: 80 })
    expect(readTarget("web:0")).toBeUndefined()
  })
})

describe("a flow's request statistics", () => {
  it("get coarser with age and preserve their totals @slow", () => {
    const net = new Net()
    net.traffic(start({ rate: 20 }))
    net.run(1_200)
    const { tenths, seconds: whole, tens } = net.flow.history
    expect(tenths.size).toBeLessThan(620)
    expect(whole.size).toBeLessThan(920)
    expect(tens.size).toBeGreaterThan(20)
    expect(net.sums.sent).toBe(net.flow.sent)
    expect(net.sums.ok + net.sums.errors + net.sums.open).toBe(net.sums.sent)
  })
})

describe("retries", () => {
  const failingNet = (status: number, flow: Partial<FlowSpec>) => {
    const net = new Net(["10.244.1.2"])
    net.input(1, 2, { type: "status", status })
    net.traffic(start({ rate: 1, retry: { tries: 3, backoffMicros: seconds(1) }, ...flow }))
    net.run(0.5)
    net.traffic({ type: "traffic/stop", id: "f" })
    return net
  }
  const received = (net: Net) => (net.state(1, 2) as PodState).heard

  it("double their back-off, and count as one failed request", () => {
    const net = failingNet(503, {})
    const tries = [1, 2, 3, 4].map(() => {
      net.run(1)
      return received(net)
    })
    expect(tries).toEqual([2, 2, 3, 3])
    expect(net.flow).toMatchObject({ sent: 1, answered: 0, failed: 1 })
  })

  it("each get the whole timeout, and the latency includes them all", () => {
    const net = failingNet(0, { timeoutMillis: 2_000 })
    net.input(1, 2, { type: "status", status: 200 })
    net.run(10)
    expect(net.flow).toMatchObject({ sent: 1, answered: 1, failed: 0 })
    expect(Number(percentile(net.flow.latencies, 500)) / seconds(1)).toBeCloseTo(3, 1)
  })

  it("do not follow a 4xx response", () => {
    const net = failingNet(404, { failOn4xx: true })
    net.run(10)
    expect([received(net), net.flow.failed]).toEqual([1, 1])
  })
})
