import { describe, expect, it } from "vitest"
import { listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import { minutes, seconds, type Micros } from "../../core/base/time.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import { actorId, type ActorId, type Body, type HostId } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { Lab } from "../../dev/testing/lab.ts"
import { blockersOf } from "../../teaching/diagnosis/blockers.ts"
import type { Reason } from "../../teaching/diagnosis/cause.ts"
import { clusterSnapshot } from "../../teaching/diagnosis/facts/snapshot.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { epochMicros } from "../../world/cluster/epoch.ts"
import { laptopOf } from "../../world/cluster/hosts.ts"
import { objectsOf } from "../../world/cluster/observe.ts"
import { defaultTopology, readTopology } from "../../world/cluster/topology.ts"
import { viewHosts } from "../observers/host-view.ts"
import { LocalShard } from "../shards/shard.ts"

const uninitialized = "node.cloudprovider.kubernetes.io/uninitialized"
const shutdown = "node.cloudprovider.kubernetes.io/shutdown"

class CloudLab extends Lab {
  get #kernel(): Kernel {
    return this.world.kernels[0] as Kernel
  }

  act(host: string, type: string, process = ""): void {
    this.fault(this.#kernel.hosts.findIndex(({ spec }) => spec.name === host) + 1, type, process)
  }

  change(input: object): void {
    this.world.input(0 as ActorId, input as Body)
  }

  shell(line: string, wait: Micros): void {
    this.line(line)
    this.run(wait)
  }

  nodes(): readonly string[] {
    return this.all("Node").map(nameOf)
  }

  taints(name: string): readonly string[] {
    const node = this.all("Node").find((each) => nameOf(each) === name)
    return listAt(node, "spec", "taints").map((taint) => textAt(taint, "key"))
  }

  balancers(): readonly string[] {
    const balancers = viewHosts(this.#kernel).flatMap(({ loadBalancers }) => loadBalancers ?? [])
    return balancers.map(({ service, address, unhealthy }) => [service, address, ...unhealthy].join(" "))
  }

  whyNot(key: string): readonly string[] {
    const keys = (reasons: readonly Reason[]): string[] =>
      reasons.flatMap(({ say, reasons: below }) => [say, ...keys(below)])
    return keys(blockersOf(key, clusterSnapshot(this.#kernel, viewHosts(this.#kernel))))
  }
}

const exposeWeb =
  "kubectl create deployment web --image=nginx; kubectl expose deployment web --port=80 --type=LoadBalancer"

describe("the cloud controller manager", () => {
  it("taints a stopped instance, leaves a partitioned one alone, and deletes the Node of a terminated one @medium", () => {
    const lab = new CloudLab()
    lab.shell(exposeWeb, seconds(15))
    lab.act("node-1", "host/crash")
    lab.cut("node-2")
    lab.change({ type: "topology/remove-node", node: "node-3" })
    lab.run(seconds(16))
    expect(lab.balancers()).toEqual(["default/web 203.0.113.10 node-1 node-2 node-3"])
    lab.run(seconds(50))
    expect(lab.nodes()).toEqual(["control-plane", "node-1", "node-2"])
    expect(lab.taints("node-1")).toContain(shutdown)
    expect(lab.taints("node-2")).not.toContain(shutdown)
    lab.act("node-1", "host/restart")
    lab.run(seconds(40))
    expect(lab.taints("node-1")).toEqual([])
    expect(lab.balancers()).toEqual(["default/web 203.0.113.10 node-2"])
  })

  it("changes nothing while the cloud API is down, and catches up afterwards @slow", () => {
    const lab = new CloudLab(1, { nodes: 2 })
    lab.shell(exposeWeb, seconds(15))
    lab.act("cloud", "process/stop", "cloud-api")
    lab.change({ type: "topology/remove-node", node: "node-2" })
    lab.change({ type: "topology/add-node", zone: "zone-c" })
    lab.shell(
      "kubectl delete service web --wait=false; kubectl expose deployment web --name=next --port=80 --type=LoadBalancer",
      seconds(70),
    )
    expect(lab.taints("node-3")).toEqual([uninitialized])
    expect(lab.whyNot("nodes/node-3")).toEqual(["not/uninitialized", "not/cloud-api"])
    expect(lab.whyNot("nodes/node-2")).toContain("not/instance-gone")
    expect(lab.whyNot("services/default/web")).toEqual([
      "not/load-balancer-cleanup",
      "not/cloud-api",
      "not/load-balancer-error",
    ])
    expect(lab.whyNot("services/default/next").slice(0, 2)).toEqual(["not/load-balancer-blocked", "not/cloud-api"])
    lab.act("cloud", "process/start", "cloud-api")
    lab.run(minutes(2))
    expect(lab.nodes()).toEqual(["control-plane", "node-1", "node-3"])
    expect(lab.taints("node-3")).toEqual([])
    expect(lab.balancers()).toEqual([expect.stringMatching(/^default\/next [\d.]+$/)])
  })

  it("has its load balancers sent to the page when they change @medium", () => {
    const lab = new CloudLab(1, { nodes: 1 })
    const shard = new LocalShard(lab.world.kernels[0] as Kernel)
    shard.takeUpdates([])
    lab.shell(exposeWeb, seconds(5))
    expect(shard.takeUpdates([]).hosts).toMatchObject([{ name: "cloud", loadBalancers: [{ service: "default/web" }] }])
  })

  it("is absent on bare metal, where a LoadBalancer stays pending @medium", () => {
    const lab = new CloudLab(1, { nodes: 1, provider: "bare-metal" })
    lab.shell(exposeWeb, seconds(30))
    expect(lab.whyNot("services/default/web")).toEqual(["not/no-cloud"])
  })
})

describe("the cluster autoscaler", () => {
  const grow =
    "kubectl create deployment big --image=nginx --replicas=0; kubectl set resources deployment big --requests=cpu=3; kubectl scale deployment big --replicas=3"
  const hurry = `kubectl -n kube-system get deployment cluster-autoscaler -o yaml | sed 's/=10m/=30s/' | kubectl replace -f -`

  it("adds nodes up to its limit, and removes one only when its Pods may move @slow", () => {
    const lab = new CloudLab(1, { nodes: 1, autoscaledNodes: 1 })
    lab.shell(`${hurry}; ${grow}`, seconds(80))
    expect(
      lab
        .pods()
        .map(({ node }) => node)
        .sort(),
    ).toEqual(["", "node-1", "node-2"])
    expect(lab.whyNot(`pods/default/${lab.pods().find(({ node }) => node === "")?.name}`)).toContain("not/no-scale-up")
    lab.shell(
      `kubectl delete deployment big; kubectl run bare --image=nginx --overrides='{"spec":{"nodeName":"node-2"}}'`,
      minutes(2),
    )
    expect(lab.taints("node-2")).toEqual([])
    lab.shell("kubectl annotate pod bare cluster-autoscaler.kubernetes.io/safe-to-evict=true", minutes(3))
    expect(lab.nodes()).toEqual(["control-plane", "node-1"])
  })

  it("has the same history in two shards @slow", () => {
    const topology = { ...defaultTopology, nodes: 1, autoscaledNodes: 1 }
    const [whole, sharded] = [1, 2].map((shards) => {
      const { setup, split } = openCluster(topology, { epochMicros, shards })
      const world = new World(setup, split ? { split } : {})
      world.input(actorId(laptopOf(topology), 1), { type: "terminal/line", run: "1", line: grow }, seconds(20))
      world.input(actorId(2 as HostId, 0), { type: "host/crash" }, seconds(25))
      world.run(seconds(90))
      return { hash: world.hash(), nodes: objectsOf(world.kernels[0] as Kernel, "Node").length }
    })
    expect(whole?.nodes).toBe(3)
    expect(sharded).toEqual(whole)
  })

  it("needs the cloud", () => {
    expect(readTopology({ provider: "bare-metal", autoscaledNodes: 1 })).toEqual({
      error: expect.stringContaining("topology.autoscaledNodes: needs"),
    })
  })
})
