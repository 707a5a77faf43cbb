import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { groupBy } from "../../../core/base/group.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { conditionOf, listAt, nameOf, numberAt, textAt, textsAt, valueAt } from "../../../core/base/json-path.ts"
import type { Reason } from "../../why/contract.ts"
import { rootCauses } from "../../diagnosis/root-causes.ts"
import { reason, type DiagnosisContext, type Subject } from "../../diagnosis/rule.ts"
import { isLive, podsBehind, withoutSuperseded } from "../../diagnosis/facts/pods.ts"
import { refusalEvidence } from "../../diagnosis/rules/access/refusal-evidence.ts"
import { endOf, type Gate, type Track } from "../contract.ts"
import { alone, cardOf, describe, fact, fieldOf, leastAdvanced, unreached, words, wordsOf } from "../../diagnosis/evidence.ts"
import { allReasons, specField, topOwnerOf } from "../../diagnosis/facts/pod-case.ts"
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
  const cause = allReasons(ctx.blockersOf(key)).find(({ say }) => say === "not/job-failed")
  const job = cause && ctx.object(cause.subject)
  if (!cause || !job || pods.some(({ status }) => status.phase !== "Succeeded")) return undefined
  const word = textAt(conditionOf(job, "Failed"), "reason")
  const owner = topOwnerOf(job, ctx)
  const isLate = word === "DeadlineExceeded"
  const limit = isLate ? "activeDeadlineSeconds" : "backoffLimit"
  const [container] = listAt(job, "spec", "template", "spec", "containers")
  const command = [...textsAt(container, "command"), ...textsAt(container, "args")].join(" ")
  const evidence = {
    cards: [cardOf(job)] as const,
    rows: [
      alone(fact(limit, numberAt(job, "spec", limit)), isLate),
      ...(command ? [alone(fact("command", command))] : []),
    ],
    // More tries do not help a program that fails each time.
    field: isLate
      ? fieldOf(owner, `${owner === job ? "spec" : "spec.jobTemplate.spec"}.${limit}`)
      : specField(job, `containers[${textAt(container, "name")}]`, ctx),
    command: describe(job),
  }
  return {
    name: "completed",
    state: "stopped",
    word,
    sentences: [...(isLate ? [] : [words("kept-failing")]), wordsOf(cause)],
    evidence,
  }
}

const stateOf = ({ status }: Pod): readonly (string | boolean | undefined)[] =>
  (status.containerStatuses ?? []).flatMap(({ ready, state }) => [ready, state?.waiting?.reason])

/** The fields that keep a workload from creating Pods, by the cause. */
const fields: Readonly<Record<string, string>> = {
  "not/scaled-to-zero": "replicas",
  "not/paused": "paused",
  "not/suspended": "suspend",
  "not/in-order": "podManagementPolicy",
}

const placementFieldOf = (daemonSet: JsonObject): string | undefined =>
  ["nodeSelector", "affinity"]
    .map((name) => `template.spec.${name}`)
    .find((path) => valueAt(daemonSet, ["spec", ...path.split(".")]))

function missingPods(subject: Subject, podCount: number, ctx: DiagnosisContext): Gate | undefined {
  const { object, key, name, kind } = subject
  const blockers = allReasons(ctx.blockersOf(key))
  const refusal = blockers.find(({ say }) => say === "not/create-refused")
  const tooFew = blockers.find(({ say }) => say === "not/too-few")
  if (refusal) {
    const [cause = refusal] = rootCauses([refusal], [], ctx)
    const target = {
      card: cardOf(object),
      namespace: subject.namespace,
      fieldAt: (path: string) => specField(object, path.replace(/^spec\.?/, ""), ctx),
    }
    const evidence = refusalEvidence(textAt(refusal.about, "message"), target, ctx)
    return { name: "created", state: "stopped", word: words("refused"), sentences: [wordsOf(cause)], evidence }
  }
  const isZero = valueAt(object, ["spec", "replicas"]) !== undefined && numberAt(object, "spec", "replicas") === 0
  const cause: Reason | undefined = isZero
    ? reason("not/scaled-to-zero", { kind: kind.kind, name }, key)
    : (blockers.find(({ say }) => say === "not/suspended") ??
      tooFew?.reasons[0] ??
      tooFew ??
      (podCount === 0 ? blockers[0] : undefined))
  if (!cause) return undefined
  const path = fields[cause.say] ?? (kind.kind === "DaemonSet" && podCount === 0 ? placementFieldOf(object) : undefined)
  const value =
    path === undefined ? undefined : JSON.stringify(valueAt(object, ["spec", ...path.split(".")]))?.replaceAll('"', "")
  const isWaiting = ["not/too-few", "not/in-order", "not/unseen", "not/rollout"].includes(cause.say)
  return {
    name: "created",
    state: isWaiting ? "waiting" : "stopped",
    sentences: [wordsOf(cause)],
    evidence:
      path === undefined
        ? undefined
        : {
            cards: [{ kind: kind.kind, name: nameOf(object) }],
            rows: [alone(fact(path.replace(/.*\./, ""), value), !isWaiting)],
            field: fieldOf(object, `spec.${path}`),
            command: describe(object),
          },
  }
}
