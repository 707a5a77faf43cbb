// What is compared between a recording and its filtered copy.
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import { nameOf, numberAt, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Input, Outcomes } from "../../core/sim/recording.ts"
import { containerLog } from "../../machine/containers/log-lines.ts"
import { servedUnder } from "../cluster/observe.ts"
import { compareOutcomes, outcomesOf, type OutcomeDifference } from "../cluster/outcomes.ts"
import { podLook } from "../cluster/pod-look.ts"
import { replicasIn, type Replica } from "../history/replicas.ts"
import type { FlowState, TrafficState } from "../traffic/types.ts"

export interface Results {
  readonly outcomes: Outcomes
  /** What a stored recording's outcomes leave out, and a replaced value may break. */
  readonly others: Readonly<Record<string, string>>
  readonly pods: readonly Replica[]
}

export function resultsOf(kernel: Kernel, inputs: readonly Input[]): Results {
  const titleOf = (object: JsonObject): string =>
    `${textAt(object, "kind")} ${textAt(object, "metadata", "namespace")}/${nameOf(object)}`
  const allPods = servedUnder(kernel, "/registry/pods/") as readonly Pod[]
  const pods = allPods
    .filter(({ metadata }) => !metadata.ownerReferences?.length)
    .map((pod) => [titleOf(pod), podLook(pod, false)] as const)
  const logins = [
    "Logins",
    allPods.some((pod) => logsRefusedLogin(pod, kernel)) ? "some are refused" : "none is refused",
  ] as const
  const jobs = servedUnder(kernel, "/registry/jobs/").map(
    (job) => [titleOf(job), `${numberAt(job, "status", "succeeded")} succeeded`] as const,
  )
  const [traffic] = kernel.inspect("traffic") as readonly TrafficState[]
  const flows = Object.values(traffic?.flows ?? {}).map(
    (flow) => [`Traffic to ${flow.spec.target}`, answeredIn(flow)] as const,
  )
  return {
    outcomes: outcomesOf(kernel, inputs),
    others: Object.fromEntries([...pods, ...jobs, ...flows, logins]),
    pods: replicasIn(kernel),
  }
}

/** An image may have the replaced password built in, and keep running without its database. */
function logsRefusedLogin({ metadata, spec }: Pod, kernel: Kernel): boolean {
  const host = kernel.hosts.find((each) => each.spec.name === spec.nodeName)
  if (!host || metadata.namespace === "kube-system") return false
  return spec.containers
    .flatMap(({ name }) => containerLog(host, { uid: metadata.uid ?? "" }, name, kernel.setup.epochMicros) ?? [])
    .some((line) => /authentication failed|Access denied for|WRONGPASS/i.test(line))
}

/** Pods with other names have other timings, so the exact count may differ. */
function answeredIn({ answered, failed }: FlowState): string {
  if (failed === 0) return "no request fails"
  return answered === 0 ? "every request fails" : "some requests fail"
}

/** `rename` gives a subject of the original the name that it has in the copy. */
export function differencesFrom(
  original: Results,
  rename: (subject: string) => string,
  kernel: Kernel,
  inputs: readonly Input[],
): readonly OutcomeDifference[] {
  const renamed = (results: Results["others"]): readonly (readonly [string, string])[] =>
    Object.entries(results).map(([subject, result]) => [rename(subject), result])
  const { actions, state } = original.outcomes
  const { others } = resultsOf(kernel, inputs)
  return [
    ...compareOutcomes({ actions, state: Object.fromEntries(renamed(state)) }, kernel, inputs),
    ...renamed(original.others)
      .map(([subject, recorded]) => ({ subject, recorded, replayed: others[subject] ?? "missing" }))
      .filter(({ recorded, replayed }) => recorded !== replayed),
  ]
}
