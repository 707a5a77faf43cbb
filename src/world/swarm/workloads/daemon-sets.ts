import type { DaemonSet } from "../../../core/api/kinds/apps/daemon-set.ts"
import type { Node } from "../../../core/api/kinds/core/node.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { describe, statusProblems, type ClusterObjects } from "../cluster-objects.ts"
import { apply, command } from "../plan-step.ts"
import type { Random } from "../random.ts"
import { brokenImages, serverPod, workloadObject } from "./pod-template.ts"
import type { Workload } from "./workload.ts"

const name = "agent"

/**
 * The surging variant is critical, so that a kubelet under pressure admits it. Otherwise, as upstream, the controller
 * replaces rejected Pods without a backoff, and then deletes the hundreds of failed ones at one in 15 minutes.
 */
function daemonSet(random: Random, container: JsonObject = {}): JsonObject {
  const surges = random.oneIn(2)
  const rollingUpdate = surges ? { maxSurge: 1, maxUnavailable: 0 } : { maxSurge: 0, maxUnavailable: 2 }
  const pod = { ...serverPod(random, container), ...(surges ? { priorityClassName: "system-node-critical" } : {}) }
  return workloadObject("DaemonSet", name, pod, { updateStrategy: { rollingUpdate } })
}

function problemsOf(set: DaemonSet, objects: ClusterObjects): readonly string[] {
  const tolerations = set.spec?.template?.spec?.tolerations ?? []
  const toleratesAll = tolerations.some(({ key, operator }) => key === undefined && operator === "Exists")
  const isRepelling = ({ spec }: Node): boolean =>
    (spec?.taints ?? []).some(
      ({ key, effect }) => effect !== "PreferNoSchedule" && !key.startsWith("node.kubernetes.io/"),
    )
  const expected = objects
    .ofKind<Node>("Node")
    .filter((node) => toleratesAll || !isRepelling(node))
    .map(({ metadata }) => metadata.name)
  const actual = objects
    .podsOwnedBy(set)
    .map(({ spec }) => spec.nodeName ?? "")
    .toSorted()
  return [
    ...(actual.join() === expected.join()
      ? []
      : [`${describe(set)} has Pods on [${actual.join()}], expected [${expected.join()}]`]),
    ...statusProblems(set, {
      observedGeneration: set.metadata.generation,
      desiredNumberScheduled: expected.length,
      currentNumberScheduled: expected.length,
      updatedNumberScheduled: expected.length,
      numberReady: expected.length,
    }),
  ]
}

export const daemonSets: Workload = {
  name: "DaemonSets",
  apps: [name],
  objects: (random) => [daemonSet(random)],
  change: (random) =>
    random.pick([
      apply(daemonSet(random)),
      apply(daemonSet(random, { image: random.pick(brokenImages) })),
      command(`kubectl rollout restart daemonset/${name}`),
      command(`kubectl delete daemonset ${name} --wait=false --cascade=${random.pick(["background", "orphan"])}`),
    ]),
  problems: (objects) => objects.ofKind<DaemonSet>("DaemonSet").flatMap((set) => problemsOf(set, objects)),
}
