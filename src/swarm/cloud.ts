import { listAt, nameOf, textAt } from "../base/json-path.ts"
import type { JsonObject } from "../base/json.ts"
import { seconds, type Micros } from "../base/time.ts"
import { healthyTargets, listLoadBalancers } from "../cloud/load-balancer.ts"
import { listRecords } from "../cloud/records.ts"
import type { CloudRoute } from "../cloud/routes.ts"
import type { Kernel } from "../sim/kernel.ts"
import { objectsOf } from "../cluster/observe.ts"
import { Dice } from "./dice.ts"
import type { Stroke } from "./stroke.ts"

/** Every third cluster has an autoscaler with one node. */
export const autoscaledNodesOf = (seed: number): number => (seed % 3 === 0 ? 1 : 0)

const faultsMax = 6
const changesMax = 5
const balanced = ["door", "gate"]
const processWords = ["process/kill", "process/stop", "process/hang", "process/start", "process/resume"] as const

/** Changes to LoadBalancer Services and faults of the cloud's components between two moments, with their repair at the second. */
export function cloudStrokes(
  seed: number,
  { nodes, planes }: { readonly nodes: number; readonly planes: readonly string[] },
  from: Micros,
  until: Micros,
): readonly Stroke[] {
  const dice = new Dice(seed, "swarm/cloud")
  const moment = (): Micros => (from + dice.below(until - from)) as Micros
  const processes = [
    { host: "cloud", process: "cloud-api" },
    { host: "cloud", process: "health-checker" },
    ...planes.map((host) => ({ host, process: "cloud-controller-manager" })),
  ]
  const faults = Array.from({ length: dice.below(faultsMax + 1) }, (): Stroke => ({
    at: moment(),
    type: "process",
    ...dice.one(processes),
    word: dice.one(processWords),
  }))
  const changes = Array.from({ length: 1 + dice.below(changesMax) }, () => serviceChange(dice, moment()))
  const repairs = processes.flatMap((each): Stroke[] => [
    { at: until, type: "process", ...each, word: "process/resume" },
    { at: until, type: "process", ...each, word: "process/start" },
  ])
  const autoscaling = autoscaledNodesOf(seed) > 0 ? autoscalerStrokes(`node-${nodes + 1}`, planes, moment) : []
  return [...faults, ...changes, ...autoscaling, ...repairs]
}

const apply = (at: Micros, object: JsonObject): Stroke => ({
  at,
  type: "line",
  line: "kubectl apply -f -",
  stdin: JSON.stringify(object),
})

function serviceChange(dice: Dice, at: Micros): Stroke {
  const name = dice.one(balanced)
  if (dice.below(4) === 0) return { at, type: "line", line: `kubectl delete service ${name} --wait=false` }
  const type = dice.one(["LoadBalancer", "LoadBalancer", "NodePort"])
  const spec = { type, selector: { app: "ant" }, ports: [{ port: 80 + dice.below(2), targetPort: 80 }] }
  return apply(at, { apiVersion: "v1", kind: "Service", metadata: { name }, spec })
}

/** A Pod that fits only on the autoscaler's node, whose instance is reclaimed once. */
function autoscalerStrokes(node: string, planes: readonly string[], moment: () => Micros): readonly Stroke[] {
  const labels = { app: "pinned" }
  const pod = { nodeSelector: { "kubernetes.io/hostname": node }, containers: [{ name: "main", image: "nginx:1.27" }] }
  const spec = { replicas: 1, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } }
  return [
    apply(seconds(20), { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "pinned" }, spec }),
    { at: moment(), type: "machines", input: { type: "topology/remove-node", node } },
    ...planes.map((host): Stroke => ({
      at: moment(),
      type: "process",
      host,
      process: "cluster-autoscaler",
      word: "process/kill",
    })),
  ]
}

/** Where a settled cluster and its cloud disagree. */
export function cloudProblems(kernel: Kernel): readonly string[] {
  const files = kernel.hosts.find(({ spec }) => spec.name === "cloud")?.disk.view
  if (!files) return []
  const disk = { read: (key: string) => files.get(key), entries: (from: string, to: string) => files.entries(from, to) }
  const nodes = objectsOf(kernel, "Node")
  const instances = kernel.hosts.filter(({ spec, removed }) => spec.virtual && !removed)
  const workers = instances.filter(({ spec }) => spec.facts["role"] === "worker").map(({ spec }) => spec.name)
  const wantedBalancers = objectsOf(kernel, "Service")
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
    ...differences("load balancer", wantedBalancers, balancers),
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
