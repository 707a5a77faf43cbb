import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { groupBy } from "../../../core/base/group.ts"
import { numberAt } from "../../../core/base/json-path.ts"
import { allReasons } from "../../diagnosis/cause.ts"
import { topOwnerOf } from "../../diagnosis/facts/pod-case.ts"
import { isLive, podsBehind, withoutSuperseded } from "../../diagnosis/facts/pods.ts"
import { words } from "../../diagnosis/phrases.ts"
import type { DiagnosisContext, Subject } from "../../diagnosis/rule.ts"
import { withoutReplicas } from "../../diagnosis/rules/workload/missing-pods.ts"
import { endOf, type Gate, type Track } from "../contract.ts"
import { gateAt, leastAdvanced, unreached } from "../tracks.ts"
import { gatesOfPod } from "./pod-gates.ts"

export const workloadKinds: readonly string[] = [
  "CronJob",
  "DaemonSet",
  "Deployment",
  "Job",
  "ReplicaSet",
  "ReplicationController",
  "StatefulSet",
]

/** Each Pod is diagnosed, so a large workload is judged by those that are not ready, and a few others. */
const podsMax = 30

export const podTrack = (pod: Pod, ctx: DiagnosisContext): Track => ({
  id: pod.metadata.uid ?? "",
  subject: "pod",
  label: `Pod ${pod.metadata.name}`,
  gates: gatesOfPod(pod, ctx),
})

/** A Job's earlier Pods have been replaced, and so have those that another workload has lost. */
function currentPods(subject: Subject, ctx: DiagnosisContext): readonly Pod[] {
  const pods = podsBehind(subject, ctx).filter(({ metadata }) => !metadata.deletionTimestamp)
  const live = pods.filter(isLive)
  const createdAt = ({ metadata }: Pod): string => metadata.creationTimestamp ?? ""
  if (!subject.kind.kind.endsWith("Job")) return withoutSuperseded(live, ctx)
  const newest = pods.toSorted((a, b) => (createdAt(a) < createdAt(b) ? 1 : -1))
  // While a Job tries again, its last failure says more than the Pod that is starting.
  return [...live, ...newest.filter((pod) => !isLive(pod)).slice(0, 1)]
}

const versionOf = ({ metadata: { labels = {} } }: Pod): string =>
  labels["pod-template-hash"] ?? labels["controller-revision-hash"] ?? ""

/** Pods of one template that have got equally far are one track. Those that were never created are another. */
export function workloadTracks(subject: Subject, ctx: DiagnosisContext): readonly Track[] {
  const pods = currentPods(subject, ctx)
  // A Deployment keeps its earlier ReplicaSets empty.
  if (subject.kind.kind === "ReplicaSet" && pods.length === 0 && isRetired(subject, ctx)) return []
  const endedJob = jobEndedWithoutPods(subject, pods, ctx)
  if (endedJob)
    return [{ id: subject.key, subject: "pod", label: `${subject.kind.kind} ${subject.name}`, gates: [endedJob] }]
  const alike = [...groupBy(pods, (pod) => JSON.stringify([versionOf(pod), pod.status.phase, stateOf(pod)])).values()]
  const examined = alike.flatMap((each) =>
    pods.length > podsMax ? [{ pod: each[0] as Pod, count: each.length }] : each.map((pod) => ({ pod, count: 1 })),
  )
  const tracks = examined
    .slice(0, podsMax)
    .map(({ pod, count }) => ({ ...podTrack(pod, ctx), count, version: versionOf(pod) }))
  const groups = [
    ...groupBy(tracks, (track) => [track.version, endOf(track)?.name, endOf(track)?.state].join()).values(),
  ]
  const missing = missingPods(subject, pods.length, ctx)
  const name = `${subject.kind.kind} ${subject.name}`
  const isOnly = groups.length + Number(missing !== undefined) === 1
  const ofPods = groups.flatMap(([first, ...others]): Track[] => {
    if (!first) return []
    const count = others.reduce((sum, each) => sum + each.count, first.count)
    const gates = ([first, ...others].find((each) => each.gates.some(({ isSuspect }) => isSuspect)) ?? first).gates
    // The track of a repaired template goes on from where the broken one has stopped.
    return [
      {
        id: subject.key,
        subject: "pod",
        label: isOnly ? name : words("pods-of", { count, name: subject.name }),
        gates,
      },
    ]
  })
  const ofMissing: readonly Track[] = missing
    ? [
        {
          id: subject.key,
          subject: "pod",
          label: isOnly ? name : words("missing-pods", { name: subject.name }),
          gates: [missing, ...(["scheduled", "network", "image", "running"] as const).map(unreached)],
        },
      ]
    : []
  return leastAdvanced([...ofPods, ...ofMissing])
}

const isRetired = ({ object }: Subject, ctx: DiagnosisContext): boolean =>
  topOwnerOf(object, ctx) !== object && numberAt(object, "spec", "replicas") === 0

/** A Job deletes its running Pods when it gives up, so nothing says how far they had got. */
function jobEndedWithoutPods({ key }: Subject, pods: readonly Pod[], ctx: DiagnosisContext): Gate | undefined {
  const cause = allReasons(ctx.blockersOf(key)).find(({ gate }) => gate === "completed")
  return cause && pods.every(({ status }) => status.phase === "Succeeded") ? gateAt("completed", cause) : undefined
}

const stateOf = ({ status }: Pod): readonly (string | boolean | undefined)[] =>
  (status.containerStatuses ?? []).flatMap(({ ready, state }) => [ready, state?.waiting?.reason])

function missingPods({ object, key }: Subject, podCount: number, ctx: DiagnosisContext): Gate | undefined {
  const blockers = [...withoutReplicas(object), ...allReasons(ctx.blockersOf(key))]
  const atGate = blockers.filter(({ gate, subject }) => gate === "created" && !subject.startsWith("pods/"))
  // While the Pods are only late, what they wait for says more than their number.
  const cause =
    atGate.find(({ isWaiting }) => !isWaiting) ??
    atGate[0]?.reasons[0] ??
    atGate[0] ??
    (podCount === 0 ? blockers[0] : undefined)
  return cause && gateAt("created", cause.meaning ?? cause)
}
