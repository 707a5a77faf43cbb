import * as fc from "fast-check"
import { describe, expect, it, onTestFinished } from "vitest"
import { hashValue } from "../../core/base/hash.ts"
import { Table } from "../../core/base/table.ts"
import { seconds, type Micros } from "../../core/base/time.ts"
import { actorId, type ActorId, type Body, type HostId } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { outage } from "../../dev/testing/scenario-fixtures.ts"
import { caseCount } from "../../dev/testing/case-count.ts"
import { openCluster, type Cluster } from "./cluster.ts"
import { scenarioRunnerOf, hostsOf } from "./hosts.ts"
import { defaultTopology, type Topology } from "./topology.ts"

const topology: Topology = { ...defaultTopology, nodes: 5 }
const end = seconds(130)
/**
 * The tests below run a five-node cluster for over two simulated minutes, dozens of times. That takes at least 16 s of
 * CPU, and several times as long on a busy machine.
 */
const timeoutMillis = 300_000

interface PlanStep {
  readonly at: number
  readonly host: number
  readonly type: string
}

const inputTypes = [
  "host/crash",
  "host/hang",
  "host/resume",
  "host/restart",
  "process/kill",
  "process/stop",
  "process/start",
  "process/hang",
  "process/resume",
  "net/rule",
  "net/loss",
  "net/slow",
  "net/unrule",
  "topology/add-node",
  "topology/add-node",
  "topology/remove-node",
  "topology/remove-zone",
]
const plans = fc
  .array(
    fc.record({
      at: fc.integer({ min: 1_000_000, max: 120_000_000 }),
      host: fc.integer({ min: 1, max: 6 }),
      type: fc.constantFrom(...inputTypes),
    }),
    { maxLength: 6 },
  )
  .map((list) => list.toSorted((a, b) => a.at - b.at))
const seeds = fc.integer({ min: 1, max: 2 ** 31 - 1 })
const components = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet"]

const clusterOf = (seed: number, shards: number, nodes = topology.nodes): Cluster =>
  openCluster({ ...topology, nodes, seed }, { epochMicros: 1_767_268_800_000_000, shards, strict: true })

/**
 * Creates a simulation of the cluster. Messages between its shards are cloned, as they are when the shards run in
 * separate workers.
 */
function worldOf(seed: number, shards = 1, nodes = topology.nodes): World {
  const { setup, split } = clusterOf(seed, shards, nodes)
  return new World(setup, split ? { split: { ...split, carry: (events) => structuredClone(events) } } : {})
}

/**
 * Converts a step of the plan to an input and its recipient. Host 6 stands for the most recently added host, if there
 * is one, so that added hosts also get faults.
 */
function inputOf({ host: requested, type, at }: PlanStep, world: World): [ActorId, Body] {
  const count = world.kernels[0]?.hosts.length ?? 0
  const host = requested === 6 && count > hostsOf(topology).length ? count : requested
  if (type.startsWith("topology/"))
    return [0 as ActorId, { type, node: `node-${requested}`, zone: `zone-${"abcd"[at % 4]}` } as Body]
  const name = `node-${Math.max(1, host - 1)}`
  const rule = (effect: object): Body =>
    ({ type: "net/rule", rule: { id: "fault", from: [name], to: ["*"], oneWay: at % 2 === 0, effect } }) as Body
  if (type === "net/unrule") return [0 as ActorId, { type, id: "fault" }]
  if (type === "net/rule") return [0 as ActorId, rule({ type: "partition" })]
  if (type === "net/loss") return [0 as ActorId, rule({ type: "loss", percent: 30 })]
  if (type === "net/slow") return [0 as ActorId, rule({ type: "latency", extraMicros: 300_000, jitterMicros: 50_000 })]
  return [actorId(host as HostId, 0), { type, process: host === 1 ? components[at % 5] : "kubelet" } as Body]
}

function runPlan(
  world: World,
  list: readonly PlanStep[],
  until: Micros = end,
  run: (world: World, until: Micros) => void = (w, t) => void w.run(t),
): World {
  for (const step of list) {
    run(world, step.at as Micros)
    world.input(...inputOf(step, world))
  }
  run(world, until)
  return world
}

describe("the history of a cluster", () => {
  it(
    "is identical when run again, in 2 and 5 shards, when replayed from its recording, and when resumed from a forked checkpoint @medium",
    async () => {
      await fc.assert(
        fc.property(seeds, plans, fc.integer({ min: 0, max: 129_000_000 }), (seed, list, cut) => {
          const hash = runPlan(worldOf(seed), list).hash()
          for (const shards of [2, 5]) expect(runPlan(worldOf(seed, shards), list).hash()).toBe(hash)
          const first = worldOf(seed)
          runPlan(
            first,
            list.filter(({ at }) => at <= cut),
            Math.max(cut, ...list.filter(({ at }) => at <= cut).map(({ at }) => at)) as Micros,
          )
          const checkpoint = first.checkpoint()
          const late = list.filter(({ at }) => at > cut)
          const fork = new World(clusterOf(seed, 1).setup, { from: checkpoint })
          runPlan(new World(clusterOf(seed, 1).setup, { from: checkpoint }), [
            { at: cut + 1, host: 2, type: "host/crash" },
          ])
          expect(runPlan(fork, late).hash()).toBe(hash)
          expect(runPlan(first, late).hash()).toBe(hash)
          const replay = worldOf(seed)
          replay.addInputs(first.inputs)
          replay.run(end)
          expect(replay.hash()).toBe(hash)
        }),
        { numRuns: caseCount(6, 1) },
      )
    },
    timeoutMillis,
  )

  it(
    "is identical in shards when the first nodes join at run time, so that a shard can run ahead only by the latency within a rack @slow",
    () => {
      const list: PlanStep[] = [
        { at: 20_000_000, host: 1, type: "topology/add-node" },
        { at: 20_000_001, host: 1, type: "topology/add-node" },
        { at: 30_000_004, host: 1, type: "topology/add-node" },
        { at: 60_000_000, host: 2, type: "topology/remove-node" },
        { at: 61_000_000, host: 6, type: "host/restart" },
        { at: 90_000_001, host: 1, type: "topology/remove-zone" },
      ]
      const hash = runPlan(worldOf(3, 1, 0), list).hash()
      for (const shards of [2, 5]) expect(runPlan(worldOf(3, shards, 0), list).hash()).toBe(hash)
    },
    timeoutMillis,
  )

  it(
    "is identical in shards with two control planes behind a load balancer, whichever of them stops, hangs, crashes or is cut off @slow",
    async () => {
      const fault = fc.record({
        at: fc.integer({ min: 1_000_000, max: 120_000_000 }),
        host: fc.integer({ min: 1, max: 4 }),
        type: fc.constantFrom(...inputTypes.filter((type) => /^(host|process)/.test(type))),
        part: fc.nat(4),
      })
      const runs = [components, components.slice(1), ["haproxy"], ["kubelet"]]
      const faults = fc.array(fault, { minLength: 3, maxLength: 6 }).map((list) => list.toSorted((a, b) => a.at - b.at))
      await fc.assert(
        fc.property(seeds, faults, (seed, list) => {
          const hashes = [1, 2, 5].map((shards) => {
            const { setup, split } = openCluster(
              { ...topology, nodes: 3, controlPlanes: 2, seed },
              { epochMicros: 1_767_268_800_000_000, shards, strict: true },
            )
            const world = new World(
              setup,
              split ? { split: { ...split, carry: (events) => structuredClone(events) } } : {},
            )
            for (const { at, host, type, part } of list) {
              const processes = runs[host - 1] ?? []
              world.run(at as Micros)
              world.input(actorId(host as HostId, 0), { type, process: processes[part % processes.length] } as Body)
            }
            world.run(end)
            return world.hash()
          })
          expect(new Set(hashes).size).toBe(1)
        }),
        { numRuns: caseCount(4) },
      )
    },
    timeoutMillis,
  )

  it(
    "never mutates a value stored in a Table, even when messages are not frozen @long",
    () => {
      const voting = { ...topology, controlPlanes: 3, etcd: 3 }
      const world = new World(openCluster(voting, { epochMicros: 1_767_268_800_000_000, shards: 1 }).setup)
      const hashes = new Map<unknown, number>()
      const { set } = Object.getOwnPropertyDescriptors(Table.prototype)
      Table.prototype.set = function (key, value: unknown) {
        if (!hashes.has(value)) hashes.set(value, hashValue(value))
        set.value?.call(this, key, value)
      }
      onTestFinished(() => void Object.defineProperty(Table.prototype, "set", set))
      world.run(seconds(30))
      world.input(scenarioRunnerOf(voting), { type: "play/start", script: outage, seed: 5 })
      // After a checkpoint each actor's state is copied, which fails if it holds anything but plain data.
      while (world.now < end && world.step()) world.kernels[0]?.checkpoint()
      expect(hashes.size).toBeGreaterThan(10_000)
      expect([...hashes].find(([value, hash]) => hashValue(value) !== hash)).toBeUndefined()
    },
    timeoutMillis,
  )

  it(
    "is identical while a scenario runs: in 2 and 5 shards, replayed from its recording, and resumed from a checkpoint @slow",
    () => {
      const runner = scenarioRunnerOf(topology)
      const begin = (world: World): World => {
        world.run(seconds(30))
        world.input(runner, { type: "play/start", script: outage, seed: 5 })
        world.run(seconds(60))
        world.input(runner, { type: "play/mark", name: "before" })
        return world
      }
      for (const seed of [7]) {
        const first = begin(worldOf(seed))
        const checkpoint = first.checkpoint()
        first.run(seconds(230))
        const hash = first.hash()
        expect(first.kernels[0]?.inspect("director")[0]).toMatchObject({
          runState: { phase: expect.stringMatching(/passed|failed/), steps: { size: 3 } },
        })
        for (const shards of [2, 5]) {
          const split = begin(worldOf(seed, shards))
          split.run(seconds(230))
          expect(split.hash()).toBe(hash)
        }
        const fork = new World(clusterOf(seed, 1).setup, { from: checkpoint })
        fork.run(seconds(230))
        expect(fork.hash()).toBe(hash)
        const replay = worldOf(seed)
        replay.addInputs(first.inputs)
        replay.run(seconds(230))
        expect(replay.hash()).toBe(hash)
      }
    },
    timeoutMillis,
  )

  it(
    "is identical when stepped event by event @long",
    () => {
      const step = (world: World, until: Micros): void => {
        while (world.step((until + 1) as Micros));
        world.run(until)
      }
      const list: PlanStep[] = [
        { at: 30_000_000, host: 3, type: "host/crash" },
        { at: 50_000_001, host: 1, type: "process/kill" },
        { at: 60_000_000, host: 3, type: "topology/add-node" },
        { at: 70_000_000, host: 3, type: "host/restart" },
        { at: 90_000_000, host: 3, type: "topology/remove-node" },
      ]
      const hash = runPlan(worldOf(5), list).hash()
      for (const shards of [1, 2, 5]) expect(runPlan(worldOf(5, shards), list, end, step).hash()).toBe(hash)
    },
    timeoutMillis,
  )
})
