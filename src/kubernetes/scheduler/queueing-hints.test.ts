import { describe, expect, test } from "vitest"
import type { ApiWorld } from "../../dev/testing/apiserver.ts"
import {
  addNode,
  addPod,
  schedulerStateOf,
  nodePath,
  openScheduler,
  podNamed,
  podPath,
} from "../../dev/testing/scheduler-world.ts"
import type { SchedulerState } from "./scheduler-state.ts"

const stateOf = (world: ApiWorld): SchedulerState => schedulerStateOf(world) as SchedulerState
type Change = (world: ApiWorld) => void

const merge =
  (path: string, body: object): Change =>
  (world) =>
    void world.object("PATCH", path, body as never, "application/merge-patch+json")
const ofNode = (body: object): Change => merge(`${nodePath}/node-1`, body)
const deletePod =
  (name: string): Change =>
  (world) =>
    void world.request("DELETE", `${podPath}/${name}`, { gracePeriodSeconds: 0 })
const port = (hostPort: number): object => ({
  containers: [{ name: "c", image: "nginx:1.27", ports: [{ containerPort: 80, hostPort }] }],
})
const taint = (key: string): object => ({ key, value: "x", effect: "NoSchedule" })
const spread = {
  topologySpreadConstraints: [
    {
      maxSkew: 1,
      topologyKey: "kubernetes.io/hostname",
      whenUnsatisfiable: "DoNotSchedule",
      labelSelector: { matchLabels: { app: "even" } },
    },
  ],
}

interface HintCase {
  readonly plugin: string
  /** The spec of the only node. */
  readonly node?: object
  readonly before?: Change
  readonly pod: object
  readonly cpu?: string
  /** Named changes, each with its expected effect on the pending Pod. */
  readonly changes: Readonly<Record<string, readonly [Change, "is not requeued" | "is tried" | "is bound"]>>
}

const cases: readonly HintCase[] = [
  {
    plugin: "NodeUnschedulable",
    node: { unschedulable: true },
    pod: {},
    changes: {
      "a label": [ofNode({ metadata: { labels: { a: "b" } } }), "is not requeued"],
      "a node is uncordoned": [ofNode({ spec: { unschedulable: null } }), "is bound"],
    },
  },
  {
    plugin: "NodeAffinity",
    pod: { nodeSelector: { disk: "fast" } },
    changes: {
      "another label": [ofNode({ metadata: { labels: { disk: "slow" } } }), "is not requeued"],
      "a taint": [ofNode({ spec: { taints: [taint("a")] } }), "is not requeued"],
      "more allocatable CPU": [ofNode({ status: { allocatable: { cpu: "64" } } }), "is not requeued"],
      "a Pod is deleted": [deletePod("other"), "is not requeued"],
      "the label, but a taint": [ofNode({ metadata: { labels: { disk: "fast" } } }), "is tried"],
      "the taint is removed": [ofNode({ spec: { taints: null } }), "is bound"],
    },
    before: (world) => addPod(world, "other"),
  },
  {
    plugin: "TaintToleration",
    before: ofNode({ spec: { taints: [taint("a"), taint("b")] } }),
    pod: {},
    changes: {
      "a label": [ofNode({ metadata: { labels: { a: "b" } } }), "is not requeued"],
      "one of two taints is removed": [ofNode({ spec: { taints: [taint("b")] } }), "is not requeued"],
      "the Pod tolerates the other": [
        merge(`${podPath}/waits`, { spec: { tolerations: [{ key: "b", operator: "Exists" }] } }),
        "is bound",
      ],
    },
  },
  {
    plugin: "NodePorts",
    pod: port(80),
    before: (world) => ["a", "b"].forEach((name, i) => addPod(world, name, port(80 + i))),
    changes: {
      "a Pod with another port is deleted": [deletePod("b"), "is not requeued"],
      "a label": [ofNode({ metadata: { labels: { a: "b" } } }), "is not requeued"],
      "the Pod with the port is deleted": [deletePod("a"), "is bound"],
    },
  },
  {
    plugin: "NodeResourcesFit",
    pod: {},
    cpu: "3",
    before: (world) => (["3", undefined, "1"] as const).forEach((cpu, i) => addPod(world, `p${i}`, {}, cpu)),
    changes: {
      "a label": [ofNode({ metadata: { labels: { a: "b" } } }), "is not requeued"],
      "a Pod without requests is deleted": [deletePod("p1"), "is tried"],
      "a deleted Pod frees too little": [deletePod("p2"), "is tried"],
      "a deleted Pod frees enough": [deletePod("p0"), "is bound"],
    },
  },
  {
    plugin: "PodTopologySpread",
    pod: spread,
    before: (world) => {
      addNode(world, "node-2", { spec: { unschedulable: true } })
      for (const name of ["first", "second", "third"]) addPod(world, name)
      world.run(0.1)
      for (const name of ["first", "second"])
        merge(`${podPath}/${name}`, { metadata: { labels: { app: "even" } } })(world)
    },
    changes: {
      "an unrelated Pod is deleted": [deletePod("third"), "is not requeued"],
      "a matching Pod is deleted": [deletePod("first"), "is bound"],
    },
  },
]

describe("a rejected Pod is requeued only by events that are relevant to the plugin", () => {
  test.each(cases)("$plugin", ({ plugin, node, before, pod, cpu, changes }) => {
    const world = openScheduler()
    addNode(world, "node-1", { spec: node ?? {} })
    before?.(world)
    world.run(0.2)
    addPod(world, "waits", pod, cpu)
    world.run(2)
    const { uid = "" } = podNamed(world, "waits").metadata
    const attempts = (): number => stateOf(world).queue.entries.get(uid)?.attempts ?? 0
    expect(stateOf(world).queue.entries.get(uid)?.rejectedBy).toContain(plugin)
    for (const [name, [change, expected]] of Object.entries(changes)) {
      const tried = attempts()
      change(world)
      world.run(0.05)
      const bound = podNamed(world, "waits").spec.nodeName !== undefined
      expect({ [name]: bound ? "is bound" : attempts() > tried ? "is tried" : "is not requeued" }).toEqual({
        [name]: expected,
      })
      world.run(2)
    }
  })
})
