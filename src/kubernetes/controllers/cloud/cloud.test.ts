import { describe, expect, test } from "vitest"
import type { ApiObject } from "../../../core/api/meta.ts"
import { seconds } from "../../../core/base/time.ts"
import { ControllerHarness, bodyOf, requestsOf } from "../../../dev/testing/controllers.ts"
import { yamlObject } from "../../../dev/testing/yaml-object.ts"
import type { Controller, Plan } from "../runtime/contract.ts"
import { replyKey } from "./cloud-calls.ts"
import { cloudNodeLifecycle } from "./node-lifecycle.ts"
import { cloudNode } from "./node.ts"
import { cloudRoutes } from "./route.ts"
import { cloudService } from "./service.ts"

const node = (...patches: readonly string[]): ApiObject =>
  yamlObject(
    "metadata: {name: n1, resourceVersion: '7'}, spec: {providerID: 'orrery:///a/n1', podCIDR: 10.244.1.0/24}",
    ...patches,
  ) as ApiObject
const condition = (type: string, status: string): string =>
  `status: {conditions: [{type: ${type}, status: "${status}"}]}`
const cloudTaint = (name: string): string =>
  `spec: {taints: [{key: own}, {key: node.cloudprovider.kubernetes.io/${name}}]}`
const foreign = "spec: {providerID: 'other:///n1'}"
const terminating = "metadata: {deletionTimestamp: '2026-01-01T12:00:00Z'}"
const reasonsOf = ({ events = [] }: Plan): readonly string[] => events.map(({ draft }) => draft.reason)

/** A controller with one key, in a cluster with one Node. */
class Harness extends ControllerHarness {
  readonly #key: string

  constructor(controller: Controller, key: string, ...patches: readonly string[]) {
    super(controller)
    this.#key = key
    this.put("nodes", node(...patches))
  }

  next(): Plan {
    return this.reconcile(this.#key)
  }

  afterReply(status: number, body: object = {}): Plan {
    this.memory.set(replyKey(this.#key), { status, body })
    return this.next()
  }
}

describe("the node controller", () => {
  test.each([
    ["spec: {providerID: null}", "orrery:///a/n1"],
    [foreign, "other:///n1"],
  ])("initializes a Node with %s", (patch, providerID) => {
    const harness = new Harness(cloudNode, "n1", cloudTaint("uninitialized"), patch)
    expect(requestsOf(harness.next())).toEqual(["GET /v1/instances/n1"])
    expect(harness.afterReply(404).type).toBe("wait")
    expect(harness.next().type).toBe("wait")
    const labels = {
      "beta.kubernetes.io/instance-type": "small",
      "node.kubernetes.io/instance-type": "small",
      "topology.kubernetes.io/region": "r",
      "topology.kubernetes.io/zone": "a",
    }
    expect(
      bodyOf(harness.afterReply(200, { providerID: "orrery:///a/n1", type: "small", region: "r", zone: "a" })),
    ).toEqual({ metadata: { resourceVersion: "7", labels }, spec: { providerID, taints: [{ key: "own" }] } })
    harness.put("nodes", node())
    expect(harness.next().type).toBe("settled")
  })
})

describe("the node lifecycle controller", () => {
  test.each([
    [[condition("Ready", "True")], []],
    [[condition("Ready", "False")], ["GET /v1/instances/n1"]],
    [[condition("Ready", "Unknown")], ["GET /v1/instances/n1"]],
    [[foreign], []],
    [["spec: {providerID: null}"], []],
    [["spec: {providerID: null}", cloudTaint("uninitialized")], ["GET /v1/instances/n1"]],
  ])("for a Node with %j, sends %j on a grid of 5 seconds", (patches, requests) => {
    const harness = new Harness(cloudNodeLifecycle, "n1", ...patches)
    harness.now = seconds(11)
    expect(requestsOf(harness.next())).toEqual([])
    harness.now = seconds(15)
    expect(requestsOf(harness.next())).toEqual(requests)
  })

  test("deletes a Node only if the cloud says that its instance is gone", () => {
    const harness = new Harness(cloudNodeLifecycle, "n1")
    for (const status of [0, 200, 429, 503])
      expect(harness.afterReply(status, { state: "running" })).toMatchObject({ type: "settled", wake: ["n1"] })
    expect(requestsOf(harness.afterReply(404))).toEqual(["DELETE /api/v1/nodes/n1"])
  })

  test("taints the Node of a stopped instance once, until it is Ready", () => {
    const harness = new Harness(cloudNodeLifecycle, "n1", "spec: {taints: [{key: own}]}")
    expect(bodyOf(harness.afterReply(200, { state: "stopped" }))).toMatchObject(yamlObject(cloudTaint("shutdown")))
    harness.put("nodes", node(cloudTaint("shutdown")))
    expect(harness.afterReply(200, { state: "stopped" }).type).toBe("settled")
    harness.put("nodes", node(cloudTaint("shutdown"), condition("Ready", "True")))
    expect(bodyOf(harness.next())).toMatchObject({ spec: { taints: [{ key: "own" }] } })
  })
})

describe("the route controller", () => {
  const route = { instance: "n1", cidr: "10.244.1.0/24" }

  test.each([
    ["", [], ["PUT /v1/routes/n1"]],
    [foreign, [], []],
    ["spec: {podCIDR: null}", [], []],
    ["spec: {podCIDR: 10.244.2.0/24}", [route], ["DELETE /v1/routes/n1", "PUT /v1/routes/n1"]],
    ["", [route], ["PATCH /api/v1/nodes/n1/status"]],
    [condition("NetworkUnavailable", "True"), [route], ["PATCH /api/v1/nodes/n1/status"]],
    [condition("NetworkUnavailable", "False"), [route, { ...route, instance: "gone" }], ["DELETE /v1/routes/gone"]],
  ])("for a Node with %j and the routes %j, sends %j", (patch, items, requests) => {
    expect(requestsOf(new Harness(cloudRoutes, "routes", patch).afterReply(200, { items }))).toEqual(requests)
  })

  test("repeats a change that had no effect after 10 seconds", () => {
    const harness = new Harness(cloudRoutes, "routes")
    harness.afterReply(200, { items: [] })
    expect(harness.afterReply(200, { items: [] })).toMatchObject({ until: seconds(20) })
    expect(harness.next().type).toBe("wait")
    harness.now = seconds(20)
    expect(requestsOf(harness.next())).toEqual(["GET /v1/routes"])
    expect(bodyOf(harness.afterReply(200, { items: [] }))).toEqual({ cidr: route.cidr })
  })
})

describe("the service controller", () => {
  const finalizers = ["service.kubernetes.io/load-balancer-cleanup"]
  const noFinalizer = "metadata: {finalizers: null}"
  const service = (...patches: readonly string[]) =>
    yamlObject(
      `metadata: {name: web, namespace: default, uid: 1-2-3, finalizers: [${finalizers.join()}]}`,
      "spec: {type: LoadBalancer, ports: [{port: 80, nodePort: 30080}]}",
      ...patches,
    )

  /** A controller that has begun its first operation. */
  function begun(servicePatch = "", nodePatch = ""): Harness {
    const harness = new Harness(cloudService, "default/web", nodePatch)
    harness.put("services", service(servicePatch))
    harness.next()
    return harness
  }

  function ensured(): Harness {
    const harness = begun()
    expect(reasonsOf(harness.afterReply(200, { address: "203.0.113.10" }))).toEqual(["EnsuredLoadBalancer"])
    return harness
  }

  const ranges = "metadata: {annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: 'a, b,'}}"

  test.each([
    ["", { listeners: [{ protocol: "tcp", port: 80, nodePort: 30_080 }], healthCheckPort: 10_256, sourceRanges: [] }],
    ["spec: {healthCheckNodePort: 31000}", { healthCheckPort: 31_000 }],
    ["spec: {loadBalancerIP: 203.0.113.20}", { requestedAddress: "203.0.113.20" }],
    ["spec: {ports: [{port: 53, protocol: UDP}]}", { listeners: [{ protocol: "udp", nodePort: 0 }] }],
    [`${ranges}, spec: {loadBalancerSourceRanges: []}`, { sourceRanges: ["a", "b"] }],
    [`${ranges}, spec: {loadBalancerSourceRanges: [c]}`, { sourceRanges: ["c"] }],
    [noFinalizer, { metadata: { finalizers } }],
  ])("for a Service with %j, first writes %j", (patch, body) => {
    expect(bodyOf(begun(patch).next())).toMatchObject(body)
  })

  const excluded = (value: string): string =>
    `metadata: {labels: {node.kubernetes.io/exclude-from-external-load-balancers: "${value}"}}`

  test.each([
    condition("Ready", "False"),
    "spec: {unschedulable: true}",
    ...["0", "f", "F", "false", "False", "FALSE"].map(excluded),
  ])("a Node with %s is a target", (patch) => {
    expect(bodyOf(begun("", patch).next())).toMatchObject({ instances: ["n1"] })
  })

  test.each([
    foreign,
    terminating,
    excluded(""),
    excluded("true"),
    "spec: {taints: [{key: ToBeDeletedByClusterAutoscaler}]}",
  ])("a Node with %s stops being a target", (patch) => {
    const harness = ensured()
    expect(harness.wakes({ key: "n1", before: node(), object: node(patch) })).toEqual(["default/web"])
    harness.put("nodes", node(patch))
    expect(reasonsOf(harness.next())).toEqual(["UnAvailableLoadBalancer"])
    expect(bodyOf(harness.next())).toMatchObject({ instances: [] })
    expect(reasonsOf(harness.afterReply(503))).toEqual(["UpdateLoadBalancerFailed"])
  })

  test("publishes the address once", () => {
    const harness = ensured()
    const status = "status: {loadBalancer: {ingress: [{ip: 203.0.113.10, ipMode: Proxy}]}}"
    expect(bodyOf(harness.next())).toEqual(yamlObject(status))
    harness.put("services", service(status))
    expect(harness.next()).toEqual({ type: "settled" })
  })

  test.each([terminating, "spec: {type: NodePort}", "spec: {loadBalancerClass: other}"])(
    "for %s, deletes the load balancer before the finalizer, also after a restart",
    (patch) => {
      const running = ensured()
      running.put("services", service(patch))
      running.next()
      for (const harness of [running, begun(patch)]) {
        expect(requestsOf(harness.next())).toEqual(["DELETE /v1/load-balancers/a123"])
        harness.afterReply(200)
        expect(bodyOf(harness.next())).toEqual({ metadata: { "$deleteFromPrimitiveList/finalizers": finalizers } })
      }
    },
  )

  test("deletes the load balancer of an earlier Service with the same name", () => {
    const harness = ensured()
    harness.put("services", service("metadata: {uid: new}"))
    harness.next()
    expect(requestsOf(harness.next())).toEqual(["DELETE /v1/load-balancers/a123"])
  })

  test("backs off for up to 5 minutes, or until the Service changes", () => {
    const harness = begun()
    for (const delay of [5, 10, 20, 40, 80, 160, 300, 300]) {
      const until = seconds(harness.now / 1e6 + delay)
      expect(reasonsOf(harness.afterReply(429))).toEqual(["SyncLoadBalancerFailed"])
      expect(harness.next()).toMatchObject({ until })
      harness.now = until
      harness.next()
    }
    harness.afterReply(429)
    harness.put("services", service("spec: {ports: []}"))
    expect(reasonsOf(harness.next())).toEqual(["EnsuringLoadBalancer"])
  })
})
