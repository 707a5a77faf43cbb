import type { IStatefulSet } from "kubernetes-models/apps/v1"
import type { IJobSpec } from "kubernetes-models/batch/v1"
import type { Kind } from "../kind.ts"
import type { ApiObject } from "../meta.ts"
import { isLabel } from "../names.ts"
import { podWarnings, type PodLike } from "./pod.ts"
import { claimWarnings } from "./volumes.ts"

const valueAt = (object: ApiObject, path: readonly string[]): unknown =>
  path.reduce<unknown>((value, name) => (value as Record<string, unknown> | undefined)?.[name], object)

const namesPods: ReadonlySet<string> = new Set(["CronJob", "Deployment", "Job", "ReplicaSet", "ReplicationController"])
const indexesMax = 100_000
const parallelismMax = 10_000

/** Warnings about a Pod or a kind with a Pod template. An update warns only if it changes a workload's spec. */
export function workloadWarnings({ kind, podSpec }: Kind, object: ApiObject, old: ApiObject | undefined): string[] {
  if (old && (kind === "Pod" || old.metadata.generation === object.metadata.generation)) return []
  const path = podSpec.split(".").slice(0, -1)
  const prefix = path.map((name) => `${name}.`).join("")
  return [
    ...(old ? [] : nameWarnings(kind, object.metadata.name)),
    ...(kind === "Job" || kind === "CronJob" ? jobWarnings(object, path.slice(0, -1)) : []),
    ...podWarnings((valueAt(object, path) ?? {}) as PodLike, prefix),
  ]
}

function nameWarnings(kind: string, name: string): string[] {
  const use = kind === "Pod" ? "the Pod's hostname" : namesPods.has(kind) ? "Pod names and hostnames" : undefined
  const reasons = use ? isLabel(name) : []
  if (reasons.length === 0) return []
  return [
    `metadata.name: this is used in ${use}, which can result in surprising behavior; a DNS label is recommended: [${reasons.join(" ")}]`,
  ]
}

function jobWarnings(object: ApiObject, path: readonly string[]): string[] {
  const { completionMode, completions = 0, parallelism = 0 } = (valueAt(object, path) ?? {}) as Partial<IJobSpec>
  if (completionMode !== "Indexed" || completions <= indexesMax || parallelism <= parallelismMax) return []
  return [
    `${path.join(".")}: In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail`,
  ]
}

export const statefulSetWarnings = ({ spec }: IStatefulSet): string[] => [
  ...(spec?.volumeClaimTemplates ?? []).flatMap((claim, i) =>
    claimWarnings(claim.spec, `spec.volumeClaimTemplates[${i}]`),
  ),
  ...((spec?.revisionHistoryLimit ?? 0) < 0
    ? ["spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended"]
    : []),
]
