import { describe, expect, it } from "vitest"
import type { JsonObject } from "../../core/base/json.ts"
import { minutes, seconds } from "../../core/base/time.ts"
import type { ActorId } from "../../core/sim/types.ts"
import { deployments, Lab, nginx } from "../../dev/testing/lab.ts"
import type { TopologyInput } from "./topology-inputs.ts"
import { readTopology, type Topology } from "./topology.ts"

interface NodeView {
  readonly metadata: { readonly name: string; readonly labels: Readonly<Record<string, string>> }
  readonly status: {
    readonly conditions: readonly { readonly type: string; readonly status: string }[]
    readonly addresses: readonly { readonly address: string }[]
  }
}

const daemonSet = {
  apiVersion: "apps/v1",
  kind: "DaemonSet",
  metadata: { name: "every" },
  spec: {
    selector: { matchLabels: { app: "every" } },
    template: { metadata: { labels: { app: "every" } }, spec: { containers: [{ name: "main", image: "nginx:1.27" }] } },
  },
}

/** A test cluster whose machines can be added and removed. */
class TopologyLab extends Lab {
  constructor(topology: Partial<Topology> = {}) {
    super(1, { zones: 2, nodes: 2, ...topology })
  }

  change(input: TopologyInput): void {
    this.world.input(0 as ActorId, input)
  }

  /** Each worker Node's name and Ready status, such as "node-1 True". */
  nodes(): readonly string[] {
    const nodes = this.all("Node") as readonly unknown[] as readonly NodeView[]
    return nodes
      .filter(({ metadata }) => metadata.name !== "control-plane")
      .map(
        ({ metadata, status }) => `${metadata.name} ${status.conditions.find(({ type }) => type === "Ready")?.status}`,
      )
  }

  /** The nodes of the ready Pods whose names start with `prefix`. */
  placed(prefix: string): readonly string[] {
    return this.pods()
      .filter(({ name, ready }) => ready && name.startsWith(prefix))
      .map(({ node }) => node)
      .toSorted()
  }
}

describe("a machine that is added", () => {
  it("boots, registers, and gets its DaemonSet Pod and its share of new Pods @slow", () => {
    const lab = new TopologyLab()
    lab.request("POST", "/apis/apps/v1/namespaces/default/daemonsets", daemonSet)
    lab.run(seconds(10))
    lab.change({ type: "topology/add-node", zone: "zone-c" })
    lab.run(seconds(4))
    expect(lab.nodes()).toEqual(["node-1 True", "node-2 True"])
    lab.run(seconds(26))
    expect(lab.nodes()).toEqual(["node-1 True", "node-2 True", "node-3 True"])
    const node = (lab.all("Node") as readonly unknown[] as readonly NodeView[]).find(
      ({ metadata }) => metadata.name === "node-3",
    )
    expect(node?.metadata.labels).toMatchObject({
      "topology.kubernetes.io/zone": "zone-c",
      "topology.kubernetes.io/region": "region-1",
    })
    expect(node?.status.addresses).toContainEqual({ type: "InternalIP", address: "10.0.16.13" })
    expect(lab.placed("every")).toEqual(["node-1", "node-2", "node-3"])
    lab.request("POST", deployments, nginx())
    lab.run(seconds(15))
    expect(lab.placed("web")).toEqual(["node-1", "node-2", "node-3"])
  })

  it("to a cluster without nodes also adds the registry that it pulls from @medium", () => {
    const lab = new TopologyLab({ nodes: 0 })
    lab.request("POST", deployments, nginx("nginx:1.27", 1))
    lab.run(seconds(5))
    expect(lab.placed("web")).toEqual([])
    lab.change({ type: "topology/add-node", zone: "zone-a" })
    lab.run(seconds(40))
    expect(lab.placed("web")).toEqual(["node-1"])
  })
})

describe("a machine that is removed @slow", () => {
  it("leaves an Unknown Node on bare metal, and its Pods are replaced when their toleration expires", () => {
    const lab = new TopologyLab({ provider: "bare-metal" })
    lab.request("POST", deployments, nginx("nginx:1.27", 2))
    lab.run(seconds(15))
    expect(lab.placed("web")).toEqual(["node-1", "node-2"])
    lab.change({ type: "topology/remove-node", node: "node-2" })
    lab.run(seconds(30))
    expect(lab.nodes()).toEqual(["node-1 True", "node-2 True"])
    lab.run(seconds(30))
    expect(lab.nodes()).toEqual(["node-1 True", "node-2 Unknown"])
    lab.run(minutes(4))
    expect(lab.placed("web")).toEqual(["node-1"])
    lab.run(minutes(2))
    expect(lab.placed("web")).toEqual(["node-1", "node-1"])
    lab.run(minutes(10))
    expect(lab.nodes()).toEqual(["node-1 True", "node-2 Unknown"])
  })

  it("has its Pods replaced immediately once its Node is deleted, and never returns", () => {
    const lab = new TopologyLab()
    lab.request("POST", deployments, nginx("nginx:1.27", 2))
    lab.request("POST", "/apis/apps/v1/namespaces/default/daemonsets", daemonSet)
    lab.run(seconds(15))
    lab.change({ type: "topology/remove-node", node: "node-2" })
    lab.run(seconds(60))
    lab.line("kubectl delete node node-2")
    lab.run(seconds(90))
    expect(lab.nodes()).toEqual(["node-1 True"])
    expect(lab.placed("web")).toEqual(["node-1", "node-1"])
    expect(lab.all("Pod").filter(({ spec }) => (spec as JsonObject)["nodeName"] === "node-2")).toEqual([])
    lab.fault(3, "host/restart")
    lab.run(seconds(60))
    expect(lab.nodes()).toEqual(["node-1 True"])
    lab.change({ type: "topology/add-node", zone: "zone-b" })
    lab.run(seconds(40))
    expect(lab.nodes()).toEqual(["node-1 True", "node-3 True"])
    expect(lab.placed("every")).toEqual(["node-1", "node-3"])
  })
})

it("a kubelet whose Node is deleted registers again only when it restarts @slow", () => {
  const lab = new TopologyLab()
  lab.line("kubectl delete node node-2")
  lab.run(minutes(5))
  expect(lab.nodes()).toEqual(["node-1 True"])
  lab.fault(3, "process/kill", "kubelet")
  lab.run(seconds(40))
  expect(lab.nodes()).toEqual(["node-1 True", "node-2 True"])
})

it("nodesPerZone cannot exceed the total node limit", () => {
  expect(readTopology({ zones: 2, nodesPerZone: 2_501 })).toEqual({ error: expect.stringContaining("5002 nodes") })
})
