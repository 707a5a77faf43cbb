import type { Quota } from "../../../core/api/rules/quotas.ts"
import { amountsOf, podRequests } from "../../../core/api/rules/pod-requests.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { describe, isTerminal, type ClusterObjects } from "../cluster-objects.ts"
import { apply, command } from "../plan-step.ts"
import type { Random } from "../random.ts"
import { inNamespace, namespaceObject, serverPod, workloadObject } from "./pod-template.ts"
import type { Workload } from "./workload.ts"

const namespace = "metered"
const name = "tenant"

const quota = (pods: number): JsonObject => ({
  apiVersion: "v1",
  kind: "ResourceQuota",
  metadata: { name, namespace },
  spec: { hard: { pods: String(pods), "requests.cpu": "2" } },
})

/** The quota refuses Pods without a CPU request, so a rollout finishes only if these defaults are applied. */
const limitRange = {
  apiVersion: "v1",
  kind: "LimitRange",
  metadata: { name, namespace },
  spec: { limits: [{ type: "Container", defaultRequest: { cpu: "10m" }, default: { cpu: "500m" } }] },
}

const deployment = (random: Random, replicas: number): JsonObject =>
  inNamespace(namespace, workloadObject("Deployment", name, serverPod(random), { replicas }))

function problemsOf(each: Quota, objects: ClusterObjects): readonly string[] {
  const pods = objects.podsMatching(each).filter((pod) => !isTerminal(pod))
  const used = each.status?.used ?? {}
  const actual = amountsOf({ pods: used["pods"] ?? 0, cpu: used["requests.cpu"] ?? 0 })
  const expected = { pods: pods.length, cpu: pods.reduce((sum, pod) => sum + (podRequests(pod)["cpu"] ?? 0), 0) }
  return Object.entries(expected)
    .filter(([resource, amount]) => actual[resource] !== amount)
    .map(([resource, amount]) => `${describe(each)} counts ${actual[resource]} ${resource}, expected ${amount}`)
}

export const quotas: Workload = {
  name: "ResourceQuotas",
  apps: [],
  objects: (random) => [namespaceObject(namespace), limitRange, quota(20), deployment(random, random.between(1, 3))],
  change: (random) =>
    random.pick([
      apply(quota(random.below(5))),
      apply(deployment(random, random.below(7))),
      command(`kubectl delete pods --all -n ${namespace} --wait=false`),
    ]),
  problems: (objects) => objects.ofKind<Quota>("ResourceQuota").flatMap((each) => problemsOf(each, objects)),
}
