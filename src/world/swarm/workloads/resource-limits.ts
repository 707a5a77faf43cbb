import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { amountsOf, podRequests } from "../../../core/api/rules/pod-requests.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { describe, isTerminal, type ClusterObjects } from "../cluster-objects.ts"
import { apply, command } from "../plan-step.ts"
import type { Random } from "../random.ts"
import { serverPod, smallResources, workloadObject } from "./pod-template.ts"
import type { Workload } from "./workload.ts"

const name = "limited"

const priorityClass = { apiVersion: "scheduling.k8s.io/v1", kind: "PriorityClass", metadata: { name }, value: 1_000 }

/** Requests that fill a node, a request that fits on none, and a limit too low for the Pod to start. */
const extremeResources: readonly JsonObject[] = [
  { requests: { cpu: "1800m", memory: "1Gi" } },
  { requests: { cpu: "100m", memory: "3Gi" } },
  { requests: { cpu: "64" } },
  { limits: { memory: "1Mi" } },
]

/** With the priority class, its Pods preempt those of the other workloads. */
function deployment(random: Random, replicas: number, resources: JsonObject): JsonObject {
  const pod = { ...serverPod(random, { resources }), ...(random.oneIn(2) ? { priorityClassName: name } : {}) }
  return workloadObject("Deployment", name, pod, { replicas })
}

function resize(random: Random): string {
  const cpu = random.pick(["50m", "400m", "3500m"])
  const patch = { spec: { containers: [{ name: "main", resources: { requests: { cpu }, limits: { cpu: "4" } } }] } }
  return `kubectl patch $(kubectl get pods -l app=${name} -o name | head -1) --subresource resize -p '${JSON.stringify(patch)}'`
}

function problemsOf(node: Node, objects: ClusterObjects): readonly string[] {
  const allocatable = amountsOf(node.status?.allocatable)
  const requests = objects
    .ofKind<Pod>("Pod")
    .filter((pod) => pod.spec.nodeName === node.metadata.name && !isTerminal(pod))
    .map((pod) => podRequests(pod))
  return ["cpu", "memory"]
    .filter((resource) => requests.reduce((sum, each) => sum + (each[resource] ?? 0), 0) > (allocatable[resource] ?? 0))
    .map((resource) => `the Pods on ${describe(node)} request more ${resource} than is allocatable`)
}

export const resourceLimits: Workload = {
  name: "Resource limits",
  apps: [name],
  objects: (random) => [priorityClass, deployment(random, random.between(1, 3), smallResources)],
  change: (random) =>
    random.oneIn(3)
      ? command(resize(random))
      : apply(deployment(random, random.between(1, 8), random.pick(extremeResources))),
  // Applying the same template again would keep a resized Pod.
  cleanup: command(`kubectl rollout restart deployment/${name}`),
  problems: (objects) => objects.ofKind<Node>("Node").flatMap((node) => problemsOf(node, objects)),
}
