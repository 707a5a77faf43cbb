import { expect, test } from "vitest"
import { boot } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { calledMachines } from "./called-machines.ts"
import { viewControlPlane } from "./control-plane-view.ts"
import { isSystemImage } from "./images.ts"

const host = (name: string, address: string, more = {}) => ({ spec: { name, facts: { address } }, actors: [], ...more })
const kubelet = (condition: string, ...servers: readonly string[]) => ({
  program: "kubelet",
  condition,
  state: { client: { servers } },
})

test.each([
  [["10.0.0.1:6443", "10.0.0.3:6443"], ["a"]],
  [["127.0.0.1:6443"], ["own"]],
])("a running process that is configured with %j calls %j", (servers, names) => {
  const own = host("own", "10.0.0.9", { actors: [kubelet("ended", "10.0.0.2:6443"), kubelet("running", ...servers)] })
  const hosts = [own, host("a", "10.0.0.1"), host("b", "10.0.0.2"), host("gone", "10.0.0.3", { removed: true })]
  expect(calledMachines(hosts as never, own as never, "kubelet").map(({ spec }) => spec.name)).toEqual(names)
})

const { kernel } = boot({ ...defaultTopology, nodes: 2 })

test("the Control plane view has the servers of each API server, and of one kubelet", () => {
  expect(viewControlPlane(kernel, undefined).servers).toEqual({
    "control-plane/kube-apiserver": ["control-plane"],
    "node-1/kubelet": ["control-plane"],
  })
})

test("only the cluster's own images are system images", () => {
  const system = ["pause:3.10", "kube-proxy:v1.36.3", "etcd:3.6"].map((name) => `registry.k8s.io/${name}`)
  const others = ["registry.k8s.io/e2e-test-images/agnhost:2.39", "docker.io/bitnami/etcd:3"]
  expect([...system, ...others].filter(isSystemImage)).toEqual(system)
})
