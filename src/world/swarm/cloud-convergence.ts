import { listAt, nameOf, textAt } from "../../core/base/json-path.ts"
import { healthyTargets, listLoadBalancers } from "../../kubernetes/cloud/load-balancer.ts"
import { listRecords } from "../../kubernetes/cloud/records.ts"
import type { CloudRoute } from "../../kubernetes/cloud/routes.ts"
import { objectsOf } from "../cluster/observe.ts"
import type { Kernel } from "../../core/sim/kernel.ts"

/** How the cloud's instances, load balancers and routes differ from the cluster's objects. */
export function cloudProblems(kernel: Kernel): readonly string[] {
  const files = kernel.hosts.find(({ spec }) => spec.name === "cloud")?.disk.view
  if (!files) return []
  const disk = { read: (key: string) => files.get(key), entries: (from: string, to: string) => files.entries(from, to) }
  const nodes = objectsOf(kernel, "Node")
  const instances = kernel.hosts.filter(({ spec, removed }) => spec.virtual && !removed)
  const workers = instances.filter(({ spec }) => spec.facts["role"] === "worker").map(({ spec }) => spec.name)
  const desiredBalancers = objectsOf(kernel, "Service")
    .filter((service) => textAt(service, "spec", "type") === "LoadBalancer")
    .map((service) => {
      const address = textAt(listAt(service, "status", "loadBalancer", "ingress")[0], "ip")
      const state = textAt(service, "metadata", "deletionTimestamp") === "" ? "" : " (terminating)"
      return `${textAt(service, "metadata", "namespace")}/${nameOf(service)}${state} at ${address} to ${workers.join()}`
    })
  const balancers = listLoadBalancers(disk).map(
    (balancer) =>
      `${balancer.service} at ${balancer.address} to ${healthyTargets(disk, balancer)
        .map(({ instance }) => instance)
        .join()}`,
  )
  return [
    ...differences(
      "instance",
      nodes.map(nameOf),
      instances.map(({ spec }) => spec.name),
    ),
    ...differences("load balancer", desiredBalancers, balancers),
    ...differences(
      "route",
      nodes.map((node) => `${textAt(node, "spec", "podCIDR")} to ${nameOf(node)}`),
      listRecords<CloudRoute>(disk, "routes").map(({ cidr, instance }) => `${cidr} to ${instance}`),
    ),
    ...nodes.flatMap((node) =>
      listAt(node, "spec", "taints")
        .map((taint) => textAt(taint, "key"))
        .filter((key) => key.startsWith("node.cloudprovider."))
        .map((key) => `Node ${nameOf(node)} has the taint ${key}`),
    ),
  ]
}

const differences = (what: string, inCluster: readonly string[], inCloud: readonly string[]): readonly string[] => [
  ...inCluster.filter((each) => !inCloud.includes(each)).map((each) => `the cloud lacks the ${what} ${each}`),
  ...inCloud.filter((each) => !inCluster.includes(each)).map((each) => `the cloud has a surplus ${what} ${each}`),
]
