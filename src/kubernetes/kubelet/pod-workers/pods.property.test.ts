import * as fc from "fast-check"
import { expect, it } from "vitest"
import { openCluster } from "../../../world/cluster/cluster.ts"
import { programs } from "../../../world/cluster/programs.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import { millis, seconds, type Micros } from "../../../core/base/time.ts"
import type { Setup } from "../../../core/sim/kernel-api.ts"
import { actorId, type Body, type HostId } from "../../../core/sim/types.ts"
import { World } from "../../../core/sim/world.ts"
import { requestOf, scriptedClient } from "../../../dev/testing/apiserver.ts"
import { caseCount } from "../../../dev/testing/case-count.ts"

const probe = { httpGet: { path: "/", port: 80 }, periodSeconds: 2 }
const shell = (script: string): object => ({ name: "main", image: "busybox:1.37", command: ["sh", "-c", script] })
const specs: readonly object[] = [
  { containers: [shell("sleep 1; exit 1")] },
  { containers: [{ name: "web", image: "nginx:1.27", readinessProbe: probe, livenessProbe: probe }] },
  {
    restartPolicy: "Never",
    initContainers: [{ ...shell("sleep 2"), name: "init" }],
    containers: [shell("sleep 5; exit 3")],
  },
  { containers: [{ name: "typo", image: "ngnix" }] },
]

/** Two nodes, a registry, a laptop and an extra API client. */
function setupOf(seed: number): Setup {
  const { setup } = openCluster(
    { ...defaultTopology, nodes: 2, seed, without: ["scheduler"] },
    { epochMicros: 1_767_268_800_000_000, shards: 1, strict: true },
  )
  const clientSpec = {
    name: "somebody",
    facts: { address: "10.0.8.40", zone: "" },
    units: [{ name: "client", program: "client", config: {}, restartMicros: seconds(1) }],
    fsyncMicros: millis(1),
    startMicros: 0 as Micros,
    bootMicros: seconds(1),
  }
  return { ...setup, hosts: [...setup.hosts, clientSpec], programs: { ...programs, client: scriptedClient } }
}

const clientHost = 6 as HostId
const end = seconds(60)

interface TimedInput {
  readonly at: number
  readonly body: Body
  readonly host: number
}

function inputs(world: World, list: readonly TimedInput[], until: Micros): void {
  for (const { at, host, body } of list) {
    world.run(at as Micros)
    world.input(actorId(host as HostId, host === clientHost ? 1 : 0), body)
  }
  world.run(until)
}

const creations: readonly TimedInput[] = specs.map((spec, i) => ({
  at: seconds(13) + i * 1_000,
  host: clientHost,
  body: requestOf(i + 1, "POST", "/api/v1/namespaces/default/pods", {
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: `pod-${i}` },
    spec: { nodeName: `node-${1 + (i % 2)}`, terminationGracePeriodSeconds: 3, ...spec },
  } as never),
}))
const deletion: TimedInput = {
  at: seconds(40),
  host: clientHost,
  body: requestOf(9, "DELETE", "/api/v1/namespaces/default/pods/pod-1", undefined),
}

const faults = fc.array(
  fc.record({
    at: fc.integer({ min: 13_100_000, max: 55_000_000 }),
    host: fc.constantFrom(2, 3),
    word: fc.constantFrom("host/restart", "process/kill", "host/hang", "host/resume"),
  }),
  { maxLength: 4 },
)

it("Pod history is the same when replayed or forked from any checkpoint, under random node and kubelet faults @slow", async () => {
  await fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 1_000_000 }),
      faults,
      fc.integer({ min: 13_000_000, max: 59_000_000 }),
      (seed, list, cut) => {
        const steps = [
          ...creations,
          deletion,
          ...list.map(({ at, host, word }): TimedInput => ({
            at,
            host,
            body: { type: word, process: "kubelet" },
          })),
        ].toSorted((a, b) => a.at - b.at)
        const straight = new World(setupOf(seed))
        inputs(straight, steps, end)
        const first = new World(setupOf(seed))
        inputs(
          first,
          steps.filter(({ at }) => at <= cut),
          cut as Micros,
        )
        const fork = new World(setupOf(seed), { from: first.checkpoint() })
        const late = steps.filter(({ at }) => at > cut)
        inputs(first, late, end)
        inputs(fork, late, end)
        expect([first.hash(), fork.hash()]).toEqual([straight.hash(), straight.hash()])
      },
    ),
    { numRuns: caseCount(8) },
  )
})
