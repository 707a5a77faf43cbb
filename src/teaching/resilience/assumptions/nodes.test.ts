import { expect, test } from "vitest"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import { valueAt } from "../../../core/base/json-path.ts"
import { wholeValue } from "../../../core/base/quantity.ts"
import { defaultTopology } from "../../../world/cluster/topology.ts"
import { idsOf, inNamespace, object, pod, prepared, withdrawn, workloadOf } from "../../../dev/testing/preparation.ts"
import { skipInitContainers, waitingInitContainer } from "./init-containers.ts"
import { adaptToNeighbors } from "./neighbors.ts"
import { adaptToNodes, assumeWorkingCluster, nodeSizeFor } from "./nodes.ts"
import { Preparation } from "./preparation.ts"

const nodes = [
  object("Node", "control-plane", 'metadata: {labels: {zone: c, node-role.kubernetes.io/control-plane: ""}}'),
  object("Node", "node-1", "metadata: {labels: {zone: a}}"),
  object("Node", "node-2", "metadata: {labels: {zone: b}}"),
] as ApiObject[]
const adapt = (it: Preparation) => {
  adaptToNodes(it, nodes)
  adaptToNeighbors(it)
}
const workers = "-l '!node-role.kubernetes.io/control-plane'"
const required = "requiredDuringSchedulingIgnoredDuringExecution"
const inZones = (term: string) =>
  `affinity: {nodeAffinity: {${required}: {nodeSelectorTerms: [{matchExpressions: [{key: zone, ${term}}]}]}}}`
const beside = (app: string) =>
  `affinity: {podAffinity: {${required}: [{labelSelector: {matchLabels: {app: ${app}}}}]}}`
const profile = "securityContext: {seccompProfile: {localhostProfile: a.json}}"

test.each([
  ["node-label/zone=eu", pod("nodeSelector: {zone: eu}"), pod("nodeSelector: {zone: a}")],
  [
    "node-label/zone=x",
    pod(inZones("operator: In, values: [x, y, z]")),
    pod(inZones("operator: In, values: [a, b, a]")),
  ],
  ["node/big", pod("nodeName: big"), pod("nodeName: node-1")],
  [
    "resource/nvidia.com/gpu",
    pod("", "resources: {limits: {cpu: 1, nvidia.com/gpu: 1}}"),
    pod("", "resources: {limits: {cpu: 1}}"),
  ],
  [
    "resource/hugepages-2Mi",
    pod("", "resources: {requests: {hugepages-2Mi: 2Mi}}"),
    pod("", "resources: {requests: {}}"),
  ],
  ["scheduler/volcano", pod("schedulerName: volcano"), pod()],
  ["readiness-gates", pod("readinessGates: [{conditionType: a}]"), pod()],
  ["affinity/default/web", pod(beside("db")), pod("affinity: {}")],
  ["profile/a.json", pod(profile, profile), pod("securityContext: {}", "securityContext: {}")],
])("a Pod is adapted by assuming %s, unless that is withdrawn", (id, before, after) => {
  const it = prepared(adapt, [before])
  expect([idsOf(it), it.objects, [...it.commands]]).toEqual([[id], [after], []])
  expect(withdrawn(adapt, [before]).objects).toEqual([before])
})

test.each([
  "nodeSelector: {zone: b}",
  inZones("operator: In, values: [x, b]"),
  inZones("operator: Exists"),
  inZones("operator: NotIn, values: [x]"),
  "nodeName: node-2",
  "schedulerName: default-scheduler",
  beside("web"),
])("nothing is assumed for %s", (spec) => {
  expect(idsOf(prepared(adapt, [pod(spec)]))).toEqual([])
})

test("a label that no node has goes on every worker", () => {
  const objects = [pod("nodeSelector: {pool: gpu}"), pod("nodeSelector: {pool: cpu}")]
  const it = prepared(adapt, objects)
  expect([it.objects, [...it.commands]]).toEqual([
    [objects[0], objects[0]],
    [`kubectl label nodes ${workers} pool=gpu`],
  ])
  expect(withdrawn(adapt, objects).commands.size).toBe(0)
})

const apart = pod(`affinity: {podAntiAffinity: {${required}: [{}]}}`)

test.each([
  [workloadOf("Deployment", apart, 1), undefined],
  [workloadOf("Deployment", apart, 2), "There are at least 2 nodes, because the Pods of web must not share one."],
  [pod("", "ports: [{hostPort: 80}]"), "There is a node on which the host ports of web are free."],
  [
    pod("hostNetwork: true", "ports: [{containerPort: 80}]"),
    "There is a node on which the host ports of web are free.",
  ],
  [pod("", "ports: [{containerPort: 80}]"), undefined],
])("Pods that cannot share a node need several: %#", (workload, text) => {
  expect(prepared(adapt, [workload]).assumptions[0]?.text).toBe(text)
  expect([prepared, withdrawn].map((each) => each(adapt, [workload]).commands.size)).toEqual([0, text ? 1 : 0])
})

test.each([
  [1 / 2, 1, false],
  [5 / 8, 1, true],
  [1 / 4, 8, false],
  [1 / 4, 9, true],
])("whether Pods with %d of a node's memory, %i times, get large nodes: %s", (share, replicas, isLarge) => {
  const { nodeSize } = defaultTopology
  const each = pod("", `resources: {limits: {memory: ${share * wholeValue(nodeSize.memory)}}}`)
  const objects = [workloadOf("Deployment", each, replicas)]
  expect(nodeSizeFor(new Preparation(objects, {})).memory).toBe(isLarge ? "512Gi" : nodeSize.memory)
  expect(nodeSizeFor(new Preparation(objects, { "node-size": false }))).toEqual(nodeSize)
})

test("only a text with Pods needs free nodes and add-ons", () => {
  expect(idsOf(prepared(assumeWorkingCluster, []))).toEqual(["version"])
  expect(idsOf(prepared(assumeWorkingCluster, [pod()]))).toEqual(["free-nodes", "version", "add-ons"])
  expect([prepared, withdrawn].map((each) => each(assumeWorkingCluster, [pod()]).commands.size)).toEqual([0, 1])
})

test("an autoscaled workload starts at the minimum of its own autoscaler", () => {
  const autoscaler = (target: string, more = "minReplicas: 2") =>
    object("HorizontalPodAutoscaler", "a", `spec: {scaleTargetRef: {${target}}, ${more}}`)
  const replicasWith = (other: ReturnType<typeof object>) =>
    valueAt(prepared(adapt, [workloadOf("Deployment", pod(), 5), other]).objects[0], ["spec", "replicas"])
  const own = "kind: Deployment, name: web"
  expect([autoscaler(own), autoscaler(own, "")].map(replicasWith)).toEqual([2, 1])
  const others = [autoscaler("kind: StatefulSet, name: web"), autoscaler("kind: Deployment, name: db")]
  expect([...others, inNamespace("b", autoscaler(own))].map(replicasWith)).toEqual([5, 5, 5])
})

test.each([
  ["until nc -z db 5432; do sleep 1; done", { state: { running: {} }, restartCount: 0 }, "wait"],
  ["curl db", { restartCount: 1 }, "wait"],
  ["curl db", { restartCount: 0 }, undefined],
  ["curl db", { restartCount: 1, ready: true }, undefined],
  ["sync; sleep 999", { restartCount: 1 }, undefined],
])("whether an init container that runs `%s` waits for another host: %j", (script, status, name) => {
  const initContainers = [{ name: "first" }, { name: "wait", command: ["sh", "-c"], args: [script] }]
  const initContainerStatuses = [
    { name: "first", ready: true },
    { name: "wait", ...status },
  ]
  const stuck = { spec: { initContainers }, status: { initContainerStatuses } } as unknown as Pod
  expect(waitingInitContainer(stuck)?.name).toBe(name)
})

test("only the init container that was seen to wait is skipped", () => {
  const skip = (it: Preparation) =>
    skipInitContainers(it, [
      { name: "a", args: ["x"] },
      { name: "b", args: ["x"] },
    ])
  const objects = [pod("initContainers: [{name: a, args: [x]}, {name: b, args: [y]}]")]
  const it = prepared(skip, objects)
  expect([idsOf(it), it.objects]).toEqual([["init/web/a?"], [pod("initContainers: [{name: b, args: [y]}]")]])
  expect(withdrawn(skip, objects).objects).toEqual(objects)
})
