import type { Job } from "../../../core/api/kinds/batch/job-types.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { describe, hasCondition, isTerminal, statusProblems, type ClusterObjects } from "../cluster-objects.ts"
import { apply, command } from "../plan-step.ts"
import type { Random } from "../random.ts"
import { shellContainer } from "./pod-template.ts"
import type { Workload } from "./workload.ts"

const app = "batch"

/** A Job's template is immutable, so each one gets a new name. Faults may use up its `backoffLimit`. */
function job(random: Random): JsonObject {
  const script = `sleep ${random.between(5, 60)}; exit ${random.oneIn(5) ? 1 : 0}`
  const pod = {
    restartPolicy: random.pick(["Never", "OnFailure"]),
    terminationGracePeriodSeconds: 2,
    initContainers: random.oneIn(3) ? [shellContainer("prepare", "sleep 2")] : [],
    containers: [shellContainer("main", script)],
  }
  return {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: { name: `${app}-${random.below(1e9)}`, labels: { app } },
    spec: {
      completions: random.between(1, 5),
      parallelism: random.between(1, 3),
      backoffLimit: random.between(1, 4),
      completionMode: random.pick(["NonIndexed", "Indexed"]),
      podReplacementPolicy: random.pick(["TerminatingOrFailed", "Failed"]),
      template: { metadata: { labels: { app } }, spec: pod },
    },
  }
}

const patchAll = (spec: JsonObject): string =>
  `jobs=$(kubectl get jobs -o name) && for job in $jobs; do kubectl patch $job -p '${JSON.stringify({ spec })}' || exit 1; done`

function problemsOf(each: Job, objects: ClusterObjects): readonly string[] {
  const isComplete = hasCondition(each, "Complete")
  if (isComplete === hasCondition(each, "Failed")) return [`${describe(each)} is not either Complete or Failed`]
  const unfinished = objects.podsOwnedBy(each).filter((pod) => !isTerminal(pod) || pod.metadata.finalizers?.length)
  return [
    ...unfinished.map((pod) => `${describe(pod)} is still running or uncounted after its Job has finished`),
    ...statusProblems(each, {
      active: 0,
      terminating: 0,
      ...(isComplete ? { succeeded: each.spec?.completions } : {}),
    }),
  ]
}

export const jobs: Workload = {
  name: "Jobs",
  apps: [app],
  objects: (random) => [job(random), job(random)],
  change: (random) =>
    random.pick([
      apply(job(random)),
      apply(job(random)),
      command(patchAll({ parallelism: random.between(1, 3) })),
      command(patchAll({ suspend: random.oneIn(2) })),
      command(`kubectl delete jobs -l app=${app} --wait=false --cascade=${random.pick(["background", "foreground"])}`),
    ]),
  cleanup: command(patchAll({ suspend: false })),
  problems: (objects) => objects.ofKind<Job>("Job").flatMap((each) => problemsOf(each, objects)),
}
