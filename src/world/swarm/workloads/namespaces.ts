import type { JsonObject } from "../../../core/base/json.ts"
import { apply, command } from "../plan-step.ts"
import type { Random } from "../random.ts"
import { inNamespace, namespaceObject, serverPod, serviceFor, workloadObject } from "./pod-template.ts"
import type { Workload } from "./workload.ts"

const namespace = "team"

const contents = (random: Random): readonly JsonObject[] => [
  namespaceObject(namespace),
  inNamespace(namespace, workloadObject("Deployment", "site", serverPod(random), { replicas: random.between(1, 3) })),
  inNamespace(namespace, workloadObject("DaemonSet", "logs", serverPod(random))),
  inNamespace(namespace, serviceFor("site")),
]

/** Deletes and recreates a namespace with workloads in it. The general checks find what is left terminating. */
export const namespaces: Workload = {
  name: "Namespaces",
  apps: [],
  objects: contents,
  change: (random) =>
    random.oneIn(2) ? apply(...contents(random)) : command(`kubectl delete namespace ${namespace} --wait=false`),
}
