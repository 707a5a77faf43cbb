// Work and process faults for the cloud's load balancers and the cluster autoscaler.
import type { Topology } from "../cluster/topology.ts"
import { apply, command, faultsEnd, faultsStart, setupTime, type Command, type PlanStep } from "./plan-step.ts"
import { disruptProcess, onControlPlanes } from "./process-faults.ts"
import { Random } from "./random.ts"
import { workloadObject } from "./workloads/pod-template.ts"

const faultsMax = 4
const changesMax = 5
const serviceNames = ["public-a", "public-b"]

/** Creates, changes and deletes LoadBalancer Services while the cloud's components crash and freeze. */
export function loadBalancerSteps(topology: Topology): readonly PlanStep[] {
  const random = new Random(topology.seed, "load-balancers")
  const processes = [
    { host: "cloud", process: "cloud-api" },
    { host: "cloud", process: "health-checker" },
    ...onControlPlanes(topology, "cloud-controller-manager"),
  ]
  const faults = Array.from({ length: random.below(faultsMax + 1) }, () =>
    disruptProcess(random, random.pick(processes)),
  )
  const changes = Array.from({ length: random.between(1, changesMax) }, (): PlanStep => ({
    at: random.time(faultsStart, faultsEnd),
    ...serviceChange(random),
  }))
  return [...faults.flat(), ...changes]
}

function serviceChange(random: Random): Command {
  const name = random.pick(serviceNames)
  if (random.oneIn(4)) return command(`kubectl delete service ${name} --wait=false`)
  const type = random.oneIn(3) ? "NodePort" : "LoadBalancer"
  const spec = { type, selector: { app: "web" }, ports: [{ port: random.between(80, 81), targetPort: 80 }] }
  return apply({ apiVersion: "v1", kind: "Service", metadata: { name }, spec })
}

/** Creates a Pod that fits only on the autoscaler's node. That node's instance is terminated once, and the autoscaler is killed. */
export function autoscalerSteps(topology: Topology): readonly PlanStep[] {
  const random = new Random(topology.seed, "autoscaler")
  const node = `node-${topology.nodes + 1}`
  const pod = { nodeSelector: { "kubernetes.io/hostname": node }, containers: [{ name: "main", image: "nginx:1.27" }] }
  return [
    { at: setupTime, ...apply(workloadObject("Deployment", "pinned", pod)) },
    { at: random.time(faultsStart, faultsEnd), type: "topology", input: { type: "topology/remove-node", node } },
    ...onControlPlanes(topology, "cluster-autoscaler").map(({ host, process }): PlanStep => ({
      at: random.time(faultsStart, faultsEnd),
      type: "host",
      host,
      input: { type: "process/kill", process },
    })),
  ]
}
