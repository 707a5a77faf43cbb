import { expect, it } from "vitest"
import { seconds } from "../../core/base/time.ts"
import { openCluster } from "../../world/cluster/cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { actorId, outside } from "../../core/sim/types.ts"
import { World } from "../../core/sim/world.ts"
import { Laptop } from "../../dev/testing/laptop.ts"
import { viewHosts } from "./host-view.ts"

it("never shows two leaders: a hung scheduler stops leading, and another takes over when its Lease expires", () => {
  const laptop = new Laptop({ controlPlanes: 2, nodes: 0 })
  const leaders = (): readonly string[] => {
    const [kernel] = laptop.world.kernels
    return (kernel ? viewHosts(kernel) : []).flatMap(({ name, processes }) =>
      processes.some((process) => process.name === "kube-scheduler" && process.leads) ? [name] : [],
    )
  }
  laptop.run(20)
  const [first = ""] = leaders()
  expect(leaders()).toEqual([first])
  laptop.machine(first, { type: "process/hang", process: "kube-scheduler" })
  laptop.run(2)
  expect(leaders()).toEqual([])
  laptop.run(25)
  expect(leaders()).toEqual(["control-plane-1", "control-plane-2"].filter((name) => name !== first))
})

it("marks the last running etcd member as leaderless until another returns @medium", () => {
  const laptop = new Laptop({ controlPlanes: 3, etcd: 3, nodes: 0 })
  const leaderless = (): readonly string[] => {
    const [kernel] = laptop.world.kernels
    return (kernel ? viewHosts(kernel) : []).flatMap(({ name, processes }) =>
      processes.some((process) => process.leaderless) ? [name] : [],
    )
  }
  laptop.run(20)
  laptop.machine("control-plane-1", { type: "host/crash" })
  laptop.run(10)
  expect(leaderless()).toEqual([])
  laptop.machine("control-plane-2", { type: "host/crash" })
  laptop.run(10)
  expect(leaderless()).toEqual(["control-plane-3"])
  laptop.machine("control-plane-1", { type: "host/restart" })
  laptop.run(20)
  expect(leaderless()).toEqual([])
})

it("distinguishes a kubelet that has not started from one that has exited @medium", () => {
  const world = new World(openCluster(defaultTopology, { epochMicros: 0, shards: 1 }).setup)
  const [kernel] = world.kernels
  const kubelet = (): string | undefined =>
    kernel &&
    viewHosts(kernel)
      .find(({ name }) => name === "node-1")
      ?.processes.find(({ name }) => name === "kubelet")?.condition
  expect(kubelet()).toBe("starting")
  world.run(seconds(5))
  expect(kubelet()).toBe("running")
  const machine = kernel?.hosts.find(({ spec }) => spec.name === "node-1")
  world.run(world.input(actorId(machine?.id ?? outside, 0), { type: "process/kill", process: "kubelet" }).at)
  expect(kubelet()).toBe("ended")
})

it("names the missing manifest of a component on a machine that kubeadm has not set up", () => {
  const world = new World(openCluster({ ...defaultTopology, setup: "manual" }, { epochMicros: 0, shards: 1 }).setup)
  const etcd = world.kernels.flatMap(viewHosts)[0]?.processes.find(({ name }) => name === "etcd")
  expect(etcd).toMatchObject({ condition: "stopped", missingManifest: "/etc/kubernetes/manifests/etcd.yaml" })
})
