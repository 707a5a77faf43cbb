import { isReady } from "../../../core/api/kinds/core/pod/types.ts"
import type { DisruptionBudget } from "../../../core/api/rules/disruption-budgets.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { statusProblems, type ClusterObjects } from "../cluster-objects.ts"
import { apply, command } from "../plan-step.ts"
import type { Random } from "../random.ts"
import { serverPod, workloadObject } from "./pod-template.ts"
import type { Workload } from "./workload.ts"

const name = "budgeted"

const objectsOf = (random: Random): readonly JsonObject[] => [
  workloadObject("Deployment", name, serverPod(random), { replicas: random.between(2, 4) }),
  {
    apiVersion: "policy/v1",
    kind: "PodDisruptionBudget",
    metadata: { name },
    spec: { selector: { matchLabels: { app: name } }, minAvailable: random.between(1, 3) },
  },
]

function problemsOf(budget: DisruptionBudget, objects: ClusterObjects): readonly string[] {
  const pods = objects.podsMatching(budget, { app: name })
  const currentHealthy = pods.filter(isReady).length
  const desiredHealthy = Number(budget.spec?.minAvailable)
  return statusProblems(budget, {
    observedGeneration: budget.metadata.generation,
    expectedPods: pods.length,
    currentHealthy,
    desiredHealthy,
    disruptionsAllowed: Math.max(0, currentHealthy - desiredHealthy),
  })
}

export const disruptionBudgets: Workload = {
  name: "PodDisruptionBudgets",
  apps: [name],
  objects: objectsOf,
  change: (random) =>
    random.oneIn(3)
      ? apply(...objectsOf(random))
      : command(`kubectl drain node-${random.between(1, 2)} --ignore-daemonsets --force --timeout=30s`),
  problems: (objects) =>
    objects
      .ofKind<DisruptionBudget>("PodDisruptionBudget")
      .filter(({ metadata }) => metadata.name === name)
      .flatMap((budget) => problemsOf(budget, objects)),
}
