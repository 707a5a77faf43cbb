import { describe, expect, test } from "vitest"
import { deepFreeze } from "../../core/base/freeze.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Node } from "../../core/api/kinds/core/node.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { emptyCluster, setNode, setPod, snapshotOf, type Cluster } from "./cluster.ts"
import { decide } from "./cycle.ts"
import { recordDecision, noDecisions, type DecisionRecord } from "./decisions.ts"
import { defaultProfile } from "./profile.ts"

const nodeOf = (name: string, cpu: string, spec: object = {}): Node =>
  deepFreeze({
    apiVersion: "v1",
    kind: "Node",
    metadata: { name, labels: { "kubernetes.io/hostname": name } },
    spec,
    status: { allocatable: { cpu, memory: "8Gi", pods: "110" } },
  })
const podOf = (name: string, cpu: string, more: object = {}): Pod =>
  deepFreeze({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name, namespace: "shop", uid: name },
    spec: {
      schedulerName: "default-scheduler",
      containers: [{ name: "c", image: "nginx", resources: { requests: { cpu } } }],
      ...more,
    },
    status: {},
  })

function clusterOf(nodes: readonly Node[], placed: readonly Pod[] = []): Cluster {
  const cluster = emptyCluster()
  for (const node of nodes) setNode(cluster, node)
  for (const pod of placed) setPod(cluster, pod)
  return cluster
}

/** Schedules a Pod and returns the record of the decision. */
function recordOf(cluster: Cluster, pod: Pod): DecisionRecord {
  const decisions = noDecisions()
  recordDecision(
    decisions,
    "u",
    "shop/web",
    7 as Micros,
    decide(
      defaultProfile,
      pod,
      snapshotOf(cluster, () => []),
      0,
      { draw: () => 0 },
    ),
  )
  return decisions.byPod.get("u") as DecisionRecord
}

describe("a decision record", () => {
  test("has the feasible nodes with each plugin's scores, and the rejected nodes with their reasons", () => {
    const tainted = { taints: [{ key: "db", value: "x", effect: "NoSchedule" }] }
    const { node, feasible, scores, totals, rejections } = recordOf(
      clusterOf([nodeOf("small", "2"), nodeOf("big", "8"), nodeOf("full", "1"), nodeOf("tainted", "8", tainted)]),
      podOf("web", "1500m"),
    )
    expect({ node, feasible }).toEqual({ node: "big", feasible: ["small", "big"] })
    expect(rejections).toEqual({
      full: { plugin: "NodeResourcesFit", code: "UnschedulableAndUnresolvable", reasons: ["Insufficient cpu"] },
      tainted: {
        plugin: "TaintToleration",
        code: "UnschedulableAndUnresolvable",
        reasons: ["node(s) had untolerated taint(s)"],
      },
    })
    const fit = scores.find(({ plugin }) => plugin === "NodeResourcesFit")
    // LeastAllocated: the mean of the free shares of CPU and memory. A container without a memory request counts as 200
    // MiB.
    expect(fit).toMatchObject({ weight: 1, scores: [61, 89] })
    expect(totals).toEqual(
      [0, 1].map((i) => scores.reduce((sum, { weight, scores: each }) => sum + weight * (each[i] ?? 0), 0)),
    )
    expect(totals[1]).toBeGreaterThan(totals[0] ?? Infinity)
  })

  test("has the nominated node and the preemption victims", () => {
    const low = deepFreeze({ ...podOf("low", "3"), spec: { ...podOf("low", "3").spec, nodeName: "node-1" } })
    const { node, nominated, victims, message, rejections } = recordOf(
      clusterOf([nodeOf("node-1", "4")], [low]),
      podOf("vip", "2", { priority: 1_000 }),
    )
    expect({ node, nominated, victims, message }).toEqual({
      node: "",
      nominated: "node-1",
      victims: ["shop/low"],
      message: "0/1 nodes are available: 1 Insufficient cpu.",
    })
    expect(rejections).toEqual({
      "node-1": { plugin: "NodeResourcesFit", code: "Unschedulable", reasons: ["Insufficient cpu"] },
    })
  })
})

describe("of two nodes that are otherwise alike, a Pod prefers", () => {
  const onHost = { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { app: "cache" } } }
  const preferred = (term: object) => ({ preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, ...term }] })
  const cacheOn = (nodeName: string): Pod => {
    const pod = podOf("cache", "100m", { nodeName })
    return { ...pod, metadata: { ...pod.metadata, labels: { app: "cache" } } }
  }
  const otherOn = (nodeName: string) => podOf("other", "100m", { nodeName })
  const taints = [{ key: "old", effect: "PreferNoSchedule" }]
  const isLiked = { matchExpressions: [{ key: "kubernetes.io/hostname", operator: "In", values: ["liked"] }] }
  const spread = [{ ...onHost, maxSkew: 1, whenUnsatisfiable: "ScheduleAnyway" }]

  test.each([
    ["one without a PreferNoSchedule taint", {}, [], { taints }],
    ["the emptier one", {}, [otherOn("other")], {}],
    [
      "the one that its node affinity names",
      { affinity: { nodeAffinity: preferred({ preference: isLiked }) } },
      [],
      {},
    ],
    [
      "the one with a Pod that it has affinity for",
      { affinity: { podAffinity: preferred({ podAffinityTerm: onHost }) } },
      [cacheOn("liked"), otherOn("other")],
      {},
    ],
    [
      "the one without a Pod that it has anti-affinity for",
      { affinity: { podAntiAffinity: preferred({ podAffinityTerm: onHost }) } },
      [cacheOn("other"), otherOn("liked")],
      {},
    ],
    [
      "the one that evens out its spread",
      { topologySpreadConstraints: spread },
      [cacheOn("other"), otherOn("liked")],
      {},
    ],
  ])("%s", (_, podSpec, placed, otherSpec) => {
    const nodes = [nodeOf("liked", "2"), nodeOf("other", "2", otherSpec)]
    const { feasible, totals } = recordOf(clusterOf(nodes, placed), podOf("web", "100m", podSpec))
    expect(totals[feasible.indexOf("liked")]).toBeGreaterThan(totals[feasible.indexOf("other")] ?? Infinity)
  })
})

test("preemption evicts only the lower-priority Pod that violates the preemptor's anti-affinity", () => {
  const apart = {
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey: "kubernetes.io/hostname", labelSelector: { matchLabels: { app: "db" } } },
      ],
    },
  }
  const placed = (name: string): Pod =>
    deepFreeze({
      ...podOf(name, "1"),
      metadata: { name, namespace: "shop", uid: name, labels: { app: name } },
      spec: { ...podOf(name, "1").spec, nodeName: "node-1" },
    })
  const { nominated, victims, message } = recordOf(
    clusterOf([nodeOf("node-1", "4")], [placed("db"), placed("cache")]),
    podOf("vip", "1", { priority: 1_000, affinity: apart }),
  )
  expect({ nominated, victims, message }).toEqual({
    nominated: "node-1",
    victims: ["shop/db"],
    message: "0/1 nodes are available: 1 node(s) didn't match pod anti-affinity rules.",
  })
})

test("a Pod's new decision replaces its previous one, and the oldest record is dropped at the limit", () => {
  const decisions = noDecisions()
  const decision = decide(
    defaultProfile,
    podOf("web", "1"),
    snapshotOf(clusterOf([nodeOf("node-1", "4")]), () => []),
    0,
    { draw: () => 0 },
  )
  for (let i = 0; i < 300; i++) recordDecision(decisions, `u${i}`, `shop/web-${i}`, i as Micros, decision)
  expect([decisions.byPod.size, decisions.byPod.has("u43"), decisions.byPod.has("u44")]).toEqual([256, false, true])
  recordDecision(decisions, "u44", "shop/web-44", 1_000 as Micros, decision)
  expect([decisions.byPod.size, decisions.byPod.get("u44")]).toMatchObject([256, { at: 1_000 }])
  recordDecision(decisions, "u300", "shop/web-300", 1_001 as Micros, decision)
  expect([decisions.byPod.has("u44"), decisions.byPod.has("u45")]).toEqual([true, false])
})
