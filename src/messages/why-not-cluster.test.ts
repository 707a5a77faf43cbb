import { expect, test } from "vitest"
import { minutes, seconds } from "../core/base/time.ts"
import { deployments, Lab, nginx } from "../dev/testing/lab.ts"
import { blockersOf } from "../teaching/diagnosis/blockers.ts"
import type { Reason } from "../teaching/diagnosis/cause.ts"
import { clusterSnapshot } from "../teaching/diagnosis/facts/snapshot.ts"
import { viewHosts } from "../worker/observers/host-view.ts"
import { openCatalogue } from "./catalogue.ts"
import { formatLine } from "./format.ts"

openCatalogue()

const formatReasons = (reasons: readonly Reason[], depth = 0): readonly string[] =>
  reasons.flatMap((reason) => [
    `${"  ".repeat(depth)}${formatLine(reason).what}`,
    ...formatReasons(reason.reasons, depth + 1),
  ])

/** Why the object `key` is not in its desired state, as indented lines. Random name suffixes and times are masked. */
function why(lab: Lab, key: string): readonly string[] {
  const [kernel] = lab.world.kernels
  if (!kernel) return []
  return formatReasons(blockersOf(key, clusterSnapshot(kernel, viewHosts(kernel)))).map((line) =>
    line
      .replaceAll(/-[bcdfghjklmnpqrstvwxz2456789]{8,10}\b/g, "-#")
      .replaceAll(/-[bcdfghjklmnpqrstvwxz2456789]{5}\b/g, "-…")
      .replaceAll(/\d\d:\d\d:\d\d/g, "hh:mm:ss"),
  )
}

const big = {
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "big" },
  spec: { containers: [{ name: "main", image: "nginx", resources: { requests: { cpu: "64" } } }] },
}
const pods = "/api/v1/namespaces/default/pods"

test("an oversized Pod gets the scheduler's summary, and each node's rejection with its plugin @slow", () => {
  const lab = new Lab()
  lab.request("POST", pods, big)
  lab.run(seconds(3))
  expect(why(lab, "pods/default/big")).toEqual([
    expect.stringMatching(/^The scheduler found no node for big: 0\/4 nodes are available: .*3 Insufficient cpu/),
    expect.stringMatching(/^ {2}control-plane: node\(s\) had untolerated taint.*\(TaintToleration\)$/),
    ...["node-1", "node-2", "node-3"].map((node) => `  ${node}: Insufficient cpu (NodeResourcesFit)`),
  ])
})

test("a Deployment is traced to a misspelled image, while its old Pods remain @medium", () => {
  const lab = new Lab()
  lab.request("POST", deployments, nginx())
  lab.run(seconds(15))
  expect(why(lab, "deployments/default/web")).toEqual([])
  lab.request("PATCH", `${deployments}/web`, {
    spec: { template: { spec: { containers: [{ name: "nginx", image: "ngnix:1.27" }] } } },
  })
  lab.run(seconds(40))
  expect(why(lab, "deployments/default/web")).toEqual([
    "The newest ReplicaSet, web-#, has 0 of 3 Pods ready.",
    "  web-#-… is not ready.",
    expect.stringMatching(
      /^ {4}Image ngnix:1.27 for container nginx could not be pulled. The kubelet tried 3 times, most recently at hh:mm:ss, and is backing off until hh:mm:ss. Error: .*pull access denied/,
    ),
    "Old Pods remaining: 3. With replicas 3, maxUnavailable 25% and maxSurge 25%, the rollout must wait for new Pods to become available.",
  ])
})

test("a Service is traced to a crashed machine, through endpoint, Pod, kubelet and Lease @medium", () => {
  const lab = new Lab()
  lab.request("POST", deployments, nginx())
  lab.request("POST", "/api/v1/namespaces/default/services", {
    apiVersion: "v1",
    kind: "Service",
    metadata: { name: "web" },
    spec: { selector: { app: "web" }, ports: [{ port: 80 }] },
  })
  lab.run(seconds(15))
  expect(why(lab, "services/default/web")).toEqual([])
  lab.fault(3, "host/crash")
  lab.run(minutes(2))
  expect(why(lab, "services/default/web")).toEqual([
    "web-#-… is not ready.",
    "  The status of web-#-… is stale: the kubelet on node-2 is not reporting.",
    "    The kubelet on node-2 has not renewed its Lease since hh:mm:ss.",
    "      The machine node-2 is off. The control plane sees only missed heartbeats.",
  ])
})

test("names the finalizer that blocks a namespace, and a stopped scheduler", () => {
  const lab = new Lab()
  lab.request("POST", "/api/v1/namespaces", { apiVersion: "v1", kind: "Namespace", metadata: { name: "shop" } })
  lab.run(seconds(2))
  lab.request("POST", "/api/v1/namespaces/shop/configmaps", {
    apiVersion: "v1",
    kind: "ConfigMap",
    metadata: { name: "a", finalizers: ["example.com/keep"] },
  })
  lab.run(seconds(2))
  lab.request("DELETE", "/api/v1/namespaces/shop")
  lab.fault(1, "process/stop", "kube-scheduler")
  lab.run(seconds(20))
  lab.request("POST", pods, big)
  lab.run(seconds(2))
  expect(why(lab, "namespaces/shop")).toEqual([
    "1 object is still in shop.",
    "  ConfigMap a still exists.",
    "    Deletion of a is blocked until the finalizer example.com/keep is removed, normally by the controller that added it.",
  ])
  expect(why(lab, "pods/default/big")).toEqual([
    "big cannot be scheduled because the scheduler is unavailable.",
    "  kube-scheduler on control-plane is stopped.",
  ])
})

test("a scheduler without its ClusterRoleBinding is reported as refused at authorization, with the missing permission", () => {
  const lab = new Lab()
  lab.request("DELETE", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings/system:kube-scheduler")
  lab.request("POST", pods, { ...big, spec: { containers: [{ name: "main", image: "nginx" }] } })
  lab.run(seconds(3))
  expect(why(lab, "pods/default/big")).toEqual([
    "The request by system:kube-scheduler to create pods/binding was refused at authorization.",
    "  No RoleBinding in default and no ClusterRoleBinding lets system:kube-scheduler create pods/binding.",
  ])
})
