// What probes found and did. A Pod's status records neither single results nor why a container was stopped.
import type { Pod, Probe } from "../../core/api/kinds/core/pod/types.ts"
import type { ProbeWorker } from "../../kubernetes/kubelet/prober/observe.ts"
import { statusOf, type PodCase } from "../../teaching/diagnosis/facts/pod-case.ts"
import type { DiagnosisContext } from "../../teaching/diagnosis/rule.ts"
import { fatalProbe } from "../../teaching/diagnosis/rules/pod/probes.ts"
import type { Fact, ProbeDetail } from "../protocol/diagram.ts"

export function lastResult(
  { last, result, inARow, onHold }: ProbeWorker,
  { failureThreshold = 3, successThreshold = 1 }: Probe,
): Pick<ProbeDetail, "passing" | "streak"> {
  if (last === undefined) return { passing: undefined }
  const passing = last === "success"
  if (passing && result === "success") return { passing }
  const threshold = passing ? successThreshold : failureThreshold
  return { passing, streak: { times: onHold ? threshold : Math.min(inARow, threshold), threshold } }
}

/** Why the previous run of a container ended; undefined if it has not restarted. */
export function lastRestartOf(it: PodCase): Fact | undefined {
  const { lastState, restartCount } = statusOf(it) ?? {}
  const run = lastState?.terminated
  if (!run || !restartCount) return undefined
  if (run.reason === "OOMKilled") return { say: "afterOutOfMemory" }
  if (run.reason === "StartError") return { say: "afterFailedStart" }
  if (run.reason === "Unknown" || run.reason === "ContainerStatusUnknown") return { say: "afterLoss" }
  const probe = fatalProbe(it, run)
  if (probe) return { say: probe === "startup" ? "afterStartup" : "afterLiveness" }
  return { say: "afterExit", about: { code: run.exitCode } }
}

/** The reason for the latest restart of any of a Pod's containers. */
export function lastRestartOfPod(pod: Pod, ctx: DiagnosisContext): Fact | undefined {
  if (pod.metadata.deletionTimestamp) return undefined
  const endOf = (it: PodCase): string => statusOf(it)?.lastState?.terminated?.finishedAt ?? ""
  return [...(pod.spec.initContainers ?? []), ...pod.spec.containers]
    .map((container) => ({ pod, container, ctx }))
    .toSorted((a, b) => (endOf(a) < endOf(b) ? 1 : -1))
    .map(lastRestartOf)
    .find(Boolean)
}
