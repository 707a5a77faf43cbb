// The problems at the end of a trial, apart from failed requests.
import type { Pod } from "../api/kinds/core/pod/types.ts"
import { controllerOf, type ApiObject } from "../api/meta.ts"
import { outOfServiceTaint } from "../api/rules/csi.ts"
import type { HeadlessCluster } from "../cluster/headless-cluster.ts"
import { areWorkloadsReady } from "../scenarios/workload-readiness.ts"
import { ownObjects, podsIn, type Target } from "./application.ts"
import type { DisruptionName } from "./report.ts"

interface Outcome {
  readonly disruption: DisruptionName
  readonly targets: readonly Target[]
  /** The machines that lost power. */
  readonly crashes: readonly string[]
  /** Why the disruption's command failed, or "". */
  readonly commandProblem: string
}

type Event = ApiObject & { readonly message?: string; readonly involvedObject: { readonly uid?: string } }

export function problemsAfter(cluster: HeadlessCluster, outcome: Outcome): readonly string[] {
  const pods = podsIn(cluster)
  return [
    ...commandProblems(outcome),
    ...(outcome.disruption === "rollout" ? rolloutProblems(cluster, outcome) : []),
    ...schedulingProblems(pods),
    ...attachProblems(pods, cluster, outcome),
    ...statefulSetProblems(pods, outcome),
  ]
}

function commandProblems({ commandProblem }: Outcome): readonly string[] {
  if (commandProblem.includes("disruption budget"))
    return ["The drain never finished: a PodDisruptionBudget allows no eviction. Add a replica or relax the budget."]
  return commandProblem === "" ? [] : [`The command failed: ${commandProblem.split("\n")[0]}`]
}

function rolloutProblems({ reader: { store } }: HeadlessCluster, { targets }: Outcome): readonly string[] {
  const untested = targets.flatMap(({ name, workload }) => {
    if (workload && workload.spec.updateStrategy?.type !== "OnDelete") return []
    const why = workload ? "its update strategy is OnDelete" : "it has no Deployment, StatefulSet or DaemonSet"
    return [`The rollout replaced no Pod of Service ${name}: ${why}.`]
  })
  return store && !areWorkloadsReady(store)
    ? [...untested, "The rollout had not finished when the measurement ended."]
    : untested
}

function schedulingProblems(pods: readonly Pod[]): readonly string[] {
  const failure = pods
    .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
    .flatMap(({ status }) => status.conditions ?? [])
    .find(({ type, status }) => type === "PodScheduled" && status === "False")
  const [reasons] = failure?.message?.split(/ no new claims to deallocate,| preemption:/) ?? []
  return reasons === undefined ? [] : [`A replacement Pod could not be scheduled: ${reasons}`]
}

function attachProblems(pods: readonly Pod[], cluster: HeadlessCluster, { disruption }: Outcome): readonly string[] {
  const pending = new Set(pods.flatMap(({ metadata, status }) => (status.phase === "Pending" ? [metadata.uid] : [])))
  const isBlocked = ownObjects<Event>(cluster, "events").some(
    ({ message, involvedObject }) => message?.startsWith("Multi-Attach error") && pending.has(involvedObject.uid),
  )
  if (!isBlocked) return []
  const fix = disruption === "rollout" ? " Use the Recreate strategy, or a ReadWriteMany volume." : ""
  return [`A new Pod cannot start, because its volume is attached to another node (Multi-Attach error).${fix}`]
}

function statefulSetProblems(pods: readonly Pod[], { crashes }: Outcome): readonly string[] {
  const isStuck = pods.some(
    (pod) => controllerOf(pod)?.kind === "StatefulSet" && crashes.includes(pod.spec.nodeName ?? ""),
  )
  if (!isStuck) return []
  return [
    `A StatefulSet does not replace a Pod on a lost node, because it may still be running. Once you know that the machine is off, delete the Node or give it the ${outOfServiceTaint} taint.`,
  ]
}
