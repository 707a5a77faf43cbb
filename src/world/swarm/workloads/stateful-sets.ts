import type { StatefulSet } from "../../../core/api/kinds/apps/stateful-set.ts"
import { zoneLabel } from "../../../core/api/rules/csi.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { describe, statusProblems, type ClusterObjects } from "../cluster-objects.ts"
import { permanentWorker } from "../machines.ts"
import { apply, command } from "../plan-step.ts"
import type { Random } from "../random.ts"
import { diskClaimSpec, serverPod, serviceFor, workloadObject } from "./pod-template.ts"
import type { Workload } from "./workload.ts"

const names = ["db", "cache"]

/**
 * "db" is OrderedReady and has disks, and "cache" is Parallel. Neither gets a broken image: as upstream,
 * a rollout that is stuck on a broken Pod does not resume until someone deletes that Pod.
 */
function statefulSet(random: Random, name: string, replicas: number): JsonObject {
  const spec = { replicas, serviceName: name }
  if (name === "cache")
    return workloadObject("StatefulSet", name, serverPod(random), { ...spec, podManagementPolicy: "Parallel" })
  const pod = {
    ...serverPod(random, { volumeMounts: [{ name: "data", mountPath: "/data" }] }),
    nodeSelector: { [zoneLabel]: permanentWorker.zone },
  }
  const volumeClaimTemplates = [{ metadata: { name: "data" }, spec: diskClaimSpec }]
  return workloadObject("StatefulSet", name, pod, { ...spec, volumeClaimTemplates })
}

function problemsOf(set: StatefulSet, objects: ClusterObjects): readonly string[] {
  const replicas = set.spec?.replicas ?? 1
  const expected = Array.from({ length: replicas }, (_, i) => `${set.metadata.name}-${i}`).toSorted()
  const actual = objects.podsOwnedBy(set).map(({ metadata }) => metadata.name)
  const isUpdated = set.status?.currentRevision === set.status?.updateRevision
  return [
    ...(actual.join() === expected.join()
      ? []
      : [`${describe(set)} has the Pods [${actual.join()}], expected [${expected.join()}]`]),
    ...(isUpdated ? [] : [`${describe(set)} has not finished its rollout`]),
    ...statusProblems(set, {
      observedGeneration: set.metadata.generation,
      replicas,
      updatedReplicas: replicas,
      readyReplicas: replicas,
      availableReplicas: replicas,
    }),
  ]
}

export const statefulSets: Workload = {
  name: "StatefulSets",
  apps: names,
  objects: (random) =>
    names.flatMap((name) => [statefulSet(random, name, random.between(1, 3)), serviceFor(name, { clusterIP: "None" })]),
  change(random) {
    const name = random.pick(names)
    return random.pick([
      apply(statefulSet(random, name, random.below(5))),
      command(`kubectl scale statefulset ${name} --replicas=${random.below(5)}`),
      command(`kubectl rollout restart statefulset/${name}`),
      command(`kubectl delete statefulset ${name} --wait=false --cascade=${random.pick(["background", "orphan"])}`),
    ])
  },
  problems: (objects) => objects.ofKind<StatefulSet>("StatefulSet").flatMap((set) => problemsOf(set, objects)),
}
