import type { Deployment } from "../../../core/api/kinds/apps/deployment.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { statusProblems } from "../cluster-objects.ts"
import { apply, command } from "../plan-step.ts"
import type { Random } from "../random.ts"
import { brokenImages, serverPod, serviceFor, workloadObject } from "./pod-template.ts"
import type { Workload } from "./workload.ts"

const names = ["web", "api"]

const strategies: readonly JsonObject[] = [
  { type: "Recreate", rollingUpdate: null },
  { type: "RollingUpdate", rollingUpdate: { maxSurge: "25%", maxUnavailable: "25%" } },
  { type: "RollingUpdate", rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } },
  { type: "RollingUpdate", rollingUpdate: { maxSurge: 2, maxUnavailable: 0 } },
]

const deployment = (random: Random, name: string, replicas: number, container: JsonObject = {}): JsonObject =>
  workloadObject("Deployment", name, serverPod(random, container), { replicas, strategy: random.pick(strategies) })

export const deployments: Workload = {
  name: "Deployments",
  apps: names,
  objects: (random) => names.flatMap((name) => [deployment(random, name, random.between(1, 4)), serviceFor(name)]),
  change(random) {
    const name = random.pick(names)
    const cascade = random.pick(["background", "foreground", "orphan"])
    return random.pick([
      apply(deployment(random, name, random.below(7))),
      apply(deployment(random, name, random.below(7), { image: random.pick(brokenImages) })),
      command(`kubectl scale deployment ${name} --replicas=${random.below(8)}`),
      command(`kubectl rollout ${random.pick(["restart", "undo"])} deployment/${name}`),
      command(`kubectl delete deployment ${name} --wait=false --cascade=${cascade}`),
    ])
  },
  problems: (objects) =>
    objects.ofKind<Deployment>("Deployment").flatMap((each) => {
      const replicas = each.spec?.replicas
      return statusProblems(each, {
        observedGeneration: each.metadata.generation,
        replicas,
        updatedReplicas: replicas,
        readyReplicas: replicas,
        availableReplicas: replicas,
      })
    }),
}
