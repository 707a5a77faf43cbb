import { expect, test } from "vitest"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { seconds } from "../../core/base/time.ts"
import { boot } from "../../world/cluster/headless-cluster.ts"
import { defaultTopology } from "../../world/cluster/topology.ts"
import { portReader } from "./listening-ports.ts"

test("each container of a Pod has only the ports that it has opened", () => {
  const cluster = boot({ ...defaultTopology, nodes: 1 })
  cluster.run(seconds(10))
  const containers = [
    { name: "web", image: "nginx:1.27" },
    { name: "cache", image: "redis:7", args: ["redis-server", "--bind", "127.0.0.1"] },
  ]
  const stdin = JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "a" }, spec: { containers } })
  cluster.command("kubectl apply -f -", { stdin })
  cluster.run(seconds(40))
  const pod = JSON.parse(cluster.command("kubectl get pod a -o json").output) as Pod
  expect(["web", "cache", "absent"].map((name) => portReader(cluster.kernel)(pod, name))).toEqual([
    [{ port: 80, isLoopback: false }],
    [{ port: 6379, isLoopback: true }],
    [],
  ])
})
