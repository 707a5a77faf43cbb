// The latest results of a Pod's probes. Its status changes only once a probe has reached its threshold.
import type { Container, Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { probeWorkersOf, type ProbeWorker } from "../../../kubernetes/kubelet/prober/observe.ts"
import { statusOf } from "../../../teaching/diagnosis/facts/pod-case.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import type { MarkScope, ProbeMark } from "../../protocol/marks.ts"
import { lastResult } from "../probes.ts"
import { kubeletUidOf, type Machine } from "./machines.ts"
import { hasBeenReady, lastingContainers } from "./pod-progress.ts"

const probesMax = 3
const kinds = ["startup", "readiness", "liveness"] as const

export interface CountedProbe {
  readonly mark: ProbeMark
  /** How often the kubelet has run it. */
  readonly runs: number
}

/** The probes that the Pod's card shows. If there are too many, those that fail are kept. */
export function podProbes(
  card: GraphObject,
  pod: Pod,
  { kubelet }: Machine,
  scope: MarkScope,
): readonly CountedProbe[] {
  // A card states a fault once.
  if (!kubelet || (scope === "faults" && card.look === "failed")) return []
  const workers = probeWorkersOf(kubelet.state, kubeletUidOf(pod))
  const containers = lastingContainers(pod)
  const probes = containers.flatMap((container) =>
    kinds.flatMap((kind) => {
      const worker = workers.find((each) => each.container === container.name && each.kind === kind)
      const result = worker && resultOf(pod, container, worker, scope)
      if (!worker || !result) return []
      const id = `${card.key}/${container.name}/${kind}`
      const mark = { id, kind, ...(containers.length > 1 && { container: container.name }), ...result }
      return [{ mark, runs: worker.attempt }]
    }),
  )
  if (probes.length <= probesMax) return probes
  const isPassing = ({ mark }: CountedProbe): number => Number(mark.state === "passing")
  return probes.toSorted((a, b) => isPassing(a) - isPassing(b)).slice(0, probesMax)
}

function resultOf(
  pod: Pod,
  container: Container,
  worker: ProbeWorker,
  scope: MarkScope,
): Pick<ProbeMark, "state" | "streak"> | undefined {
  const { kind, onHold } = worker
  const probe = container[`${kind}Probe`]
  if (!probe || (kind === "startup" && worker.result === "success")) return undefined
  // Of a stopped container, only the probe that stopped it still has a result.
  const hasResult = onHold || statusOf({ pod, container })?.state?.running !== undefined
  const { passing, streak } = hasResult ? lastResult(worker, probe) : { passing: undefined, streak: undefined }
  if (!streak) return scope === "all" ? { state: passing ? "passing" : "notRun" } : undefined
  if (passing) return { state: "passing", streak }
  const hasReachedThreshold = streak.times >= streak.threshold
  if (kind === "startup") return { state: hasReachedThreshold ? "failing" : "notYet", streak }
  if (kind === "liveness" || worker.result === "success" || hasBeenReady(pod, container))
    return { state: "failing", streak }
  // A new container is not ready anyway, so the kubelet does not count towards anything.
  return scope === "all" || hasReachedThreshold ? { state: "notYet" } : undefined
}
