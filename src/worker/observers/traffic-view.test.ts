import { expect, it } from "vitest"
import { seconds, type Micros } from "../../core/base/time.ts"
import { Kernel } from "../../core/sim/kernel.ts"
import { actorId, type Body, type HostId } from "../../core/sim/types.ts"
import { connect, start, trafficSetup } from "../../dev/testing/traffic-net.ts"
import { inputOf } from "../session/actions.ts"
import { LocalShard } from "../shards/shard.ts"
import type { SpanView, TrafficView } from "../protocol/traffic.ts"

/** A small simulation in which the simulated users' machine sends traffic to a Service with two Pods. */
class Net {
  shard = new LocalShard(new Kernel(trafficSetup))
  #number = 0

  constructor() {
    this.run(1)
    for (const index of [1, 2, 3])
      this.input(index, 1, {
        type: "do",
        do: (context: never) => connect(context, index, ["10.244.1.2", "10.244.2.2"]),
      } as Body)
    this.run(1)
  }

  input(host: number, slot: number, body: Body): void {
    const { kernel } = this.shard
    kernel.input((kernel.now + 1) as Micros, ++this.#number, actorId(host as HostId, slot), body)
  }

  run(span: number): void {
    const { kernel } = this.shard
    const until = (kernel.now + seconds(span)) as Micros
    kernel.run(until, Infinity)
  }

  takeTraffic(): TrafficView | undefined {
    return this.shard.takeUpdates([]).traffic
  }

  /** Takes the request counts for all time intervals (spans) that have not been reported yet. */
  all(): readonly SpanView[] {
    const spans: SpanView[] = []
    for (let view = this.takeTraffic(); view; view = this.takeTraffic())
      spans.push(...view.flows.flatMap((flow) => flow.spans))
    return spans
  }
}

const sentOf = (spans: readonly SpanView[]): number => spans.reduce((sum, { sent }) => sum + sent, 0)

it("reports the absence of traffic once, then only changes, in bounded batches", () => {
  const net = new Net()
  expect(net.takeTraffic()).toEqual({ ids: [], flows: [] })
  expect(net.takeTraffic()).toBeUndefined()
  net.input(3, 2, start())
  net.run(2)
  const first = net.takeTraffic()
  expect(first).toMatchObject({ ids: ["f"], flows: [{ id: "f", target: "10.96.0.7:80", reset: true, failed: 0 }] })
  expect(net.takeTraffic()).toBeUndefined()
  net.run(60)
  const next = net.takeTraffic()
  expect(next?.flows[0]?.reset).toBe(false)
  expect(next?.flows[0]?.spans.length).toBe(300)
  expect((next?.flows[0]?.spans[0]?.at ?? 0) > (first?.flows[0]?.spans.at(-1)?.at ?? 0)).toBe(true)
  const rest = net.all()
  const times = [...(first?.flows[0]?.spans ?? []), ...(next?.flows[0]?.spans ?? []), ...rest].map(({ at }) => at)
  expect(new Set(times).size).toBe(times.length)
  expect(sentOf([...(first?.flows[0]?.spans ?? []), ...(next?.flows[0]?.spans ?? []), ...rest])).toBeGreaterThan(610)
})

it("reports a past that needs several batches without a gap @medium", () => {
  const net = new Net()
  net.input(3, 2, start())
  net.run(500)
  const spans = net.all()
  expect(spans.slice(1).map(({ at }) => at)).toEqual(spans.slice(0, -1).map(({ at, span }) => at + span))
})

it("resends everything after a restore from a checkpoint, and reports the path of failed requests", () => {
  const net = new Net()
  net.input(3, 2, start())
  net.run(5)
  net.all()
  net.shard.checkpoint(1)
  net.input(2, 0, { type: "host/crash" })
  net.run(10)
  const view = net.takeTraffic()
  const failing = view?.flows[0]?.paths.find(({ outcome }) => outcome === "timeout")
  expect(failing).toMatchObject({ endpoint: "10.244.2.2:80", micros: 2_000_000 })
  expect(failing?.steps[0]).toMatchObject({ host: "users", to: "10.244.2.2:80" })
  expect(failing?.steps[0]?.chains).toContain("KUBE-SVC-WEB")
  net.shard = net.shard.fork(1)
  const again = net.takeTraffic()
  expect(again?.flows[0]).toMatchObject({ reset: true, failed: 0 })
})

it("shows a limited sample of in-flight requests, plus the failures", () => {
  const net = new Net()
  net.input(3, 2, start({ rate: 2_000 }))
  net.run(1)
  const hops = net.shard.takeUpdates([]).hops
  expect(hops.length).toBe(120)
  expect(hops.find(({ kind }) => kind === "visit")).toMatchObject({
    from: "users",
    to: expect.stringMatching(/^node-/),
    label: "GET /",
  })
  expect(hops.find(({ kind }) => kind === "answer")).toMatchObject({ to: "users", label: "200" })
  net.input(2, 0, { type: "process/kill", process: "pod-2" })
  net.run(0.2)
  expect(net.shard.takeUpdates([]).hops.filter(({ kind }) => kind === "failure")[0]).toMatchObject({
    from: "node-2",
    to: "users",
    label: "refused",
  })
})

it("traffic can be started if the cluster has a machine for simulated users and the flow's ID is free, and is otherwise refused with a reason", () => {
  const hosts = trafficSetup.hosts.map((spec) => ({ spec, removed: false }))
  expect(inputOf(start(), hosts)).toEqual({ to: actorId(3 as HostId, 2), body: start() })
  expect(inputOf(start(), hosts, [{ body: start() }])).toEqual({
    refused: { say: "flow/taken", about: { id: "f" } },
  })
  expect(inputOf(start(), [])).toMatchObject({ refused: { say: "users/none" } })
})
