import { describe, expect, test } from "vitest"
import { minutes, seconds } from "../../core/base/time.ts"
import { ControllerHarness, bodyOf, requestsOf } from "../../dev/testing/controllers.ts"
import { yamlObject } from "../../dev/testing/yaml-object.ts"
import type { NodeGroup } from "../cloud/node-groups.ts"
import { replyKey } from "../controllers/cloud/cloud-calls.ts"
import type { Plan } from "../controllers/runtime/contract.ts"
import { scan } from "./autoscaler.ts"

const capacity = { cpu: "1", memory: "1000Mi", pods: "10" }
const group = (zone: string, instances: readonly string[], unused: readonly string[] = []): NodeGroup => ({
  name: zone,
  region: "region-1",
  zone,
  instanceType: "small",
  capacity,
  instances,
  unused,
})

const requests = (amounts: string): string => `spec: {containers: [{name: app, resources: {requests: {${amounts}}}}]}`
const ownedBy = (kind: string): string => `metadata: {ownerReferences: [{kind: ${kind}, uid: owner, controller: true}]}`
const annotated = (key: string, value: string): string =>
  `metadata: {annotations: {cluster-autoscaler.kubernetes.io/${key}: "${value}"}}`
const ready = (status: string): string => `status: {conditions: [{type: Ready, status: "${status}"}]}`
const tainted = (key: string): string => `spec: {taints: [{key: ${key}, effect: NoSchedule}]}`
const terminating = 'metadata: {deletionTimestamp: "2026-01-01T12:00:00Z"}'
const bare = "metadata: {ownerReferences: null}"
const messagesOf = ({ events = [] }: Plan): readonly string[] => events.map(({ draft }) => draft.message)

/** Objects are given as YAML patches of a Ready Node, or of a ReplicaSet's Pod. */
class Autoscaler extends ControllerHarness {
  groups = [group("a", ["a1"], ["a2", "a3"])]
  override settings = { unneededMicros: minutes(2), delayAfterAddMicros: minutes(5) }

  constructor(...nodes: readonly string[]) {
    super(scan)
    for (const name of nodes) this.node(name)
  }

  node(name: string, ...patches: readonly string[]): void {
    const metadata = `metadata: {name: ${name}, uid: ${name}, creationTimestamp: "2026-01-01T12:00:00Z"}`
    this.put(
      "nodes",
      yamlObject(metadata, `spec: {}, status: {allocatable: ${JSON.stringify(capacity)}}`, ready("True"), ...patches),
    )
  }

  pod(name: string, node: string, ...patches: readonly string[]): void {
    const base = `metadata: {name: ${name}, uid: ${name}, namespace: default, labels: {app: web}}, spec: {nodeName: "${node}"}`
    this.put("pods", yamlObject(base, ownedBy("ReplicaSet"), requests("cpu: 200m"), ...patches))
  }

  pending(name: string, ...patches: readonly string[]): void {
    this.pod(
      name,
      "",
      requests("cpu: 600m"),
      "status: {conditions: [{type: PodScheduled, reason: Unschedulable}]}",
      ...patches,
    )
  }

  /** The decision of a scan at that second. */
  scanAt(second: number): Plan {
    this.now = seconds(second)
    this.memory.set(replyKey("scan"), { status: 200, body: { items: this.groups } })
    return this.reconcile("scan")
  }

  launchesAt(second: number): readonly string[] {
    return requestsOf(this.scanAt(second)).flatMap((request) => /^PUT \/v1\/node-groups\/(.*)/.exec(request)?.[1] ?? [])
  }

  removesNode(): boolean {
    this.scanAt(0)
    return requestsOf(this.scanAt(300)).includes("PATCH /api/v1/nodes/a1")
  }
}

test("scans are 10 seconds apart, also after an error of the cloud", () => {
  const cluster = new Autoscaler()
  cluster.now = seconds(11)
  expect(cluster.reconcile("scan")).toMatchObject({ until: seconds(20) })
  cluster.now = seconds(20)
  expect(requestsOf(cluster.reconcile("scan"))).toEqual(["GET /v1/node-groups"])
  cluster.now = seconds(21)
  cluster.memory.set(replyKey("scan"), { status: 503 })
  expect(cluster.reconcile("scan")).toMatchObject({ until: seconds(30), why: "cloud-call/retry" })
  expect(cluster.reconcile("scan")).toMatchObject({ until: seconds(30), why: "cluster-autoscaler/wait" })
  cluster.scanAt(31)
  expect(cluster.reconcile("scan")).toMatchObject({ until: seconds(40) })
})

describe("scaling up", () => {
  function fullCluster(): Autoscaler {
    const cluster = new Autoscaler("a1")
    cluster.pod("running", "a1", requests("cpu: 600m"))
    return cluster
  }

  test.each([
    [requests("cpu: 400m"), []],
    [requests("cpu: 401m"), ["a/a2"]],
    [requests("cpu: 1001m"), []],
    ["spec: {nodeName: a1}", []],
    ["status: {nominatedNodeName: a1}", []],
    ["status: {conditions: [{type: PodScheduled, reason: SchedulingGated}]}", []],
    ["status: null", []],
    [terminating, []],
    [ownedBy("DaemonSet"), []],
    [
      "spec: {nodeSelector: {kubernetes.io/os: linux, kubernetes.io/arch: amd64, kubernetes.io/hostname: a2}}",
      ["a/a2"],
    ],
    [
      "spec: {nodeSelector: {node.kubernetes.io/instance-type: small, topology.kubernetes.io/region: region-1}}",
      ["a/a2"],
    ],
    ["spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: missing}}]}", []],
  ])("a pending Pod with %s launches %j", (patch, launches) => {
    const cluster = fullCluster()
    cluster.pending("web", patch)
    expect(cluster.launchesAt(0)).toEqual(launches)
  })

  test.each([
    ["status: {phase: Succeeded}", []],
    ["status: {phase: Failed}", []],
    ["spec: {nodeName: null}, status: {nominatedNodeName: a1}", ["a/a2"]],
    // It would take the same room on a new node.
    [ownedBy("DaemonSet"), []],
  ])("beside a Pod with %s, a pending Pod launches %j", (patch, launches) => {
    const cluster = new Autoscaler("a1")
    cluster.node("a0", tainted("control-plane"))
    cluster.pod("other", "a1", requests("cpu: 600m"), patch)
    cluster.pending("web")
    expect(cluster.launchesAt(0)).toEqual(launches)
  })

  test("Pods share new nodes up to the group's maximum, and only those Pods get an Event", () => {
    const cluster = fullCluster()
    cluster.pending("fits", requests("cpu: 100m"))
    for (const name of ["p1", "p2", "p3", "p4", "p5"]) cluster.pending(name, requests("cpu: 500m"))
    expect(cluster.launchesAt(0)).toEqual(["a/a2", "a/a3"])
    expect(messagesOf(cluster.scanAt(0))).toEqual(Array(4).fill("pod triggered scale-up: [{a 1->3 (max: 3)}]"))
  })

  test("the smallest group that would take the Pod grows", () => {
    const cluster = fullCluster()
    cluster.groups.push(group("b", [], ["b1", "b2"]))
    for (const name of ["p1", "p2", "p3"]) cluster.pending(name)
    expect(cluster.launchesAt(0)).toEqual(["b/b1", "a/a2", "b/b2"])
    cluster.pending("p1", "spec: {nodeSelector: {topology.kubernetes.io/zone: a}}")
    expect(cluster.launchesAt(0)).toEqual(["a/a2", "b/b1", "b/b2"])
  })

  test("a Pod with a volume gets a node in the volume's zone", () => {
    const cluster = fullCluster()
    cluster.groups.push(group("b", [], ["b1"]))
    cluster.put(
      "persistentVolumes",
      yamlObject(
        "metadata: {name: disk}",
        "spec: {nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [a]}]}]}}}",
      ),
    )
    cluster.put(
      "persistentVolumeClaims",
      yamlObject(
        "metadata: {name: data, namespace: default, annotations: {pv.kubernetes.io/bind-completed: 'yes'}}",
        "spec: {volumeName: disk}, status: {phase: Bound}",
      ),
    )
    cluster.pending("db", "spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}")
    expect(cluster.launchesAt(0)).toEqual(["a/a2"])
  })

  test("an Event counts the groups' reasons for not growing", () => {
    const cluster = fullCluster()
    cluster.groups.push(group("b", [], ["b1"]), group("c", []))
    cluster.pending("web", requests("cpu: 2000m"))
    expect(messagesOf(cluster.scanAt(0))).toEqual([
      "pod didn't trigger scale-up: 2 Insufficient cpu, 1 max node group size reached",
    ])
  })

  test("a name is not reused while its old Node exists", () => {
    const cluster = fullCluster()
    cluster.node("a2", tainted("node.kubernetes.io/unreachable"))
    cluster.pending("web")
    expect(cluster.launchesAt(0)).toEqual(["a/a3"])
  })

  test.each([
    `${ready("False")}, spec: {unschedulable: true}`,
    tainted("node.kubernetes.io/not-ready"),
    tainted("node.cloudprovider.kubernetes.io/uninitialized"),
  ])("a new Node with %s is awaited for 15 minutes", (patch) => {
    const cluster = new Autoscaler()
    cluster.pending("web")
    expect(cluster.launchesAt(0)).toEqual([])
    cluster.node("a1", patch)
    expect(cluster.scanAt(899).type).toBe("settled")
    expect(cluster.launchesAt(900)).toEqual(["a/a2"])
  })

  test("an unreachable Node is not awaited", () => {
    const cluster = new Autoscaler()
    cluster.node("a1", ready("Unknown"), tainted("node.kubernetes.io/unreachable"))
    cluster.pending("web")
    expect(cluster.launchesAt(0)).toEqual(["a/a2"])
  })
})

describe("scaling down", () => {
  const volume = (source: string): string => `spec: {volumes: [{name: data, ${source}}]}`

  test.each([
    [[requests("cpu: 499m, memory: 499Mi")], true],
    [[requests("cpu: 500m")], false],
    [[requests("memory: 500Mi")], false],
    [[bare], false],
    [[bare, terminating], true],
    [[bare, "status: {phase: Succeeded}"], true],
    [[bare, "status: {phase: Failed}"], true],
    [[bare, annotated("safe-to-evict", "true")], true],
    [[annotated("safe-to-evict", "false")], false],
    [[volume("emptyDir: {}")], false],
    [[volume("emptyDir: {medium: Memory}")], true],
    [[volume("configMap: {name: a}")], true],
    [[volume("hostPath: {path: /a}")], false],
    [[volume("hostPath: {path: /a}"), ownedBy("DaemonSet")], true],
    [[volume("hostPath: {path: /a}"), ownedBy("Node")], true],
    [[volume("emptyDir: {}"), annotated("safe-to-evict-local-volumes", "cache,data")], true],
    [[volume("emptyDir: {}"), annotated("safe-to-evict-local-volumes", "database")], false],
    [["metadata: {namespace: kube-system}"], false],
    [["spec: {nodeSelector: {disk: ssd}}"], false],
  ])("the node of a Pod with %j is removed: %s", (patches, isRemoved) => {
    const cluster = new Autoscaler("a1", "fixed")
    cluster.pod("web", "a1", ...patches)
    expect(cluster.removesNode()).toBe(isRemoved)
  })

  test.each([
    ["status: {disruptionsAllowed: 1}", "", true],
    ["status: {disruptionsAllowed: 0}", "", false],
    ["status: null", "", false],
    ["status: {disruptionsAllowed: 0}", annotated("safe-to-evict", "true"), false],
    ["spec: {selector: {matchLabels: {app: other}}}", "", true],
    ["metadata: {namespace: other}", "", true],
    ["metadata: {namespace: kube-system}, status: {disruptionsAllowed: 1}", "metadata: {namespace: kube-system}", true],
  ])("under a budget with %s, the node of a Pod with %j is removed: %s", (budget, pod, isRemoved) => {
    const cluster = new Autoscaler("a1", "fixed")
    cluster.pod("web", "a1", pod)
    cluster.put(
      "podDisruptionBudgets",
      yamlObject("metadata: {name: web, namespace: default}, spec: {selector: {matchLabels: {app: web}}}", budget),
    )
    expect(cluster.removesNode()).toBe(isRemoved)
  })

  test.each([
    [annotated("scale-down-disabled", "true"), false],
    [annotated("scale-down-disabled", "false"), true],
    [ready("Unknown"), false],
  ])("an empty node with %s is removed: %s", (patch, isRemoved) => {
    const cluster = new Autoscaler()
    cluster.node("a1", patch)
    expect(cluster.removesNode()).toBe(isRemoved)
  })

  test.each([
    ["600m", "", true],
    ["601m", "", false],
    ["600m", bare, false],
  ])("all Pods must move together (%s used elsewhere, %j)", (used, patch, isRemoved) => {
    const cluster = new Autoscaler("a1", "fixed")
    cluster.pod("other", "fixed", requests(`cpu: ${used}`))
    cluster.pod("p1", "a1")
    cluster.pod("p2", "a1", patch)
    expect(cluster.removesNode()).toBe(isRemoved)
  })

  test("the node that has been unneeded for longest goes first, and being needed restarts its time", () => {
    const cluster = new Autoscaler("a1", "a2")
    cluster.groups = [group("a", ["a1", "a2"])]
    expect(cluster.scanAt(1_000)).toMatchObject({ until: seconds(1_120) })
    cluster.pod("web", "a1", bare)
    cluster.scanAt(1_010)
    cluster.objects.pods.delete("default/web")
    expect(cluster.scanAt(1_119).type).toBe("wait")
    expect(requestsOf(cluster.scanAt(1_120))).toEqual(["PATCH /api/v1/nodes/a2"])
    cluster.objects.nodes.delete("a2")
    cluster.pod("web", "a1", bare)
    cluster.scanAt(1_130)
    cluster.objects.pods.delete("default/web")
    expect(cluster.scanAt(1_140)).toMatchObject({ until: seconds(1_260) })
  })

  test("no node is removed soon after the start or a scale-up", () => {
    const cluster = new Autoscaler("a1")
    expect(cluster.scanAt(0)).toMatchObject({ until: seconds(300) })
    cluster.pending("web", "spec: {nodeSelector: {kubernetes.io/hostname: a2}}")
    cluster.scanAt(100)
    cluster.objects.pods.delete("default/web")
    expect(cluster.scanAt(110)).toMatchObject({ until: seconds(400) })
  })

  /** The node a1 has a Pod, and was marked for removal at 300 seconds. */
  function draining(): Autoscaler {
    const cluster = new Autoscaler("fixed")
    cluster.node("a1", tainted("own"))
    cluster.pod("web", "a1")
    cluster.pod("agent", "a1", ownedBy("DaemonSet"))
    cluster.scanAt(0)
    const spec = {
      taints: [{ key: "own" }, { key: "ToBeDeletedByClusterAutoscaler", value: "1767269100", effect: "NoSchedule" }],
    }
    expect(bodyOf(cluster.scanAt(300))).toMatchObject({ spec })
    cluster.node("a1", `spec: ${JSON.stringify(spec)}`)
    return cluster
  }

  test("the instance is terminated only when its evicted Pods are gone", () => {
    const cluster = draining()
    expect(requestsOf(cluster.scanAt(420))).toEqual(["POST /api/v1/namespaces/default/pods/web/eviction"])
    cluster.pod("web", "a1", terminating)
    expect(cluster.scanAt(430).type).toBe("settled")
    cluster.objects.pods.delete("default/web")
    expect(requestsOf(cluster.scanAt(440))).toEqual(["DELETE /v1/node-groups/a/a1"])
  })

  test("a drain is given up after two minutes, and not tried again for three", () => {
    const cluster = draining()
    expect(bodyOf(cluster.scanAt(421))).toMatchObject({ spec: { taints: [{ key: "own" }] } })
    cluster.node("a1")
    expect(cluster.scanAt(430)).toMatchObject({ until: seconds(601) })
  })
})
