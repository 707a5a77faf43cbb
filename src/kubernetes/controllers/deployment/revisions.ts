import { equalJson, type Json, type JsonObject } from "../../../core/base/json.ts"
import type { Deployment } from "../../../core/api/kinds/apps/deployment.ts"
import type { ReplicaSet } from "../../../core/api/kinds/apps/replica-set.ts"
import { controllerRefTo } from "../ownership.ts"
import { templateHash } from "../template-hash.ts"
import { byAge, desiredAnnotation, maxAnnotation, maxSurgeOf, newSizeOf, sizeOf, desiredReplicasOf } from "./sizes.ts"

export const kind = { apiVersion: "apps/v1", kind: "Deployment" }
export const revisionAnnotation = "deployment.kubernetes.io/revision"
const historyAnnotation = "deployment.kubernetes.io/revision-history"
const hashLabel = "pod-template-hash"
const historyLengthMax = 2_000
const nameLengthMax = 253

/** Deployment annotations that are not copied to its ReplicaSets. */
const ownAnnotations = [
  "kubectl.kubernetes.io/last-applied-configuration",
  revisionAnnotation,
  historyAnnotation,
  desiredAnnotation,
  maxAnnotation,
  "deprecated.deployment.rollback.to",
]

type Template = NonNullable<ReplicaSet["spec"]>["template"]

/** The ReplicaSet with the current template; the oldest if there are several. */
export const newSetOf = (deployment: Deployment, sets: readonly ReplicaSet[]): ReplicaSet | undefined =>
  sets.toSorted(byAge).find(({ spec }) => isSameTemplate(spec?.template, deployment.spec?.template))

/** Whether two templates are equal, ignoring the pod-template-hash label. */
export const isSameTemplate = (a: Template, b: Template): boolean => equalJson(withoutHashLabel(a), withoutHashLabel(b))

function withoutHashLabel(template: Template): Json {
  const { labels = {}, ...metadata } = template?.metadata ?? {}
  const others = Object.fromEntries(Object.entries(labels).filter(([key]) => key !== hashLabel))
  return { ...template, metadata: { ...metadata, labels: others } }
}

/** A ReplicaSet's name, such as "web-5d7f9c6b8d". A long Deployment name is truncated to leave room for the hash. */
export const setName = (deployment: string, hash: string): string =>
  `${deployment.slice(0, nameLengthMax - hash.length - 1)}-${hash}`

const byRevision = (a: ReplicaSet, b: ReplicaSet): number => Number((revisionOf(a) ?? 0n) - (revisionOf(b) ?? 0n))

/** The highest revision of these ReplicaSets. Revisions are 64-bit integers. */
export const newestRevision = (sets: readonly ReplicaSet[]): bigint =>
  sets.map((set) => revisionOf(set) ?? 0n).reduce((newest, each) => (each > newest ? each : newest), 0n)

function revisionOf({ metadata }: Pick<ReplicaSet, "metadata">): bigint | undefined {
  const text = metadata.annotations?.[revisionAnnotation]
  return text !== undefined && /^-?\d+$/.test(text) ? BigInt(text) : undefined
}

/**
 * The annotations for the new ReplicaSet: the Deployment's, plus its revision. A reused ReplicaSet keeps its earlier
 * revision in the history annotation.
 */
export function annotationsFor(
  deployment: Deployment,
  revision: bigint,
  set?: ReplicaSet,
): Readonly<Record<string, string>> {
  const own = set?.metadata.annotations ?? {}
  const given = Object.entries(deployment.metadata.annotations ?? {}).filter(([key]) => !ownAnnotations.includes(key))
  const next: Record<string, string> = { ...own, ...Object.fromEntries(given) }
  const before = own[revisionAnnotation]
  const known = set && revisionOf(set)
  if (before !== undefined && known === undefined) return next
  if ((known ?? 0n) >= revision) return next
  next[revisionAnnotation] = String(revision)
  if (before !== undefined) next[historyAnnotation] = historyWith(own[historyAnnotation] ?? "", before)
  return next
}

function historyWith(history: string, revision: string): string {
  const all = history === "" ? [revision] : [...history.split(","), revision]
  while (all.length > 1 && all.join().length > historyLengthMax) all.shift()
  return all.join()
}

/** The annotations that record the Deployment's size when a ReplicaSet was last scaled. */
export const sizeAnnotations = (deployment: Deployment): Readonly<Record<string, string>> => ({
  [desiredAnnotation]: String(desiredReplicasOf(deployment)),
  [maxAnnotation]: String(desiredReplicasOf(deployment) + maxSurgeOf(deployment)),
})

/** A new ReplicaSet for the current template, at its initial size. */
export function freshSet(
  deployment: Deployment,
  old: readonly ReplicaSet[],
): { readonly name: string; readonly size: number; readonly revision: string; readonly body: JsonObject } {
  const { namespace = "", name: owner } = deployment.metadata
  const { selector, template, minReadySeconds } = deployment.spec ?? { selector: {}, template: {} }
  const hash = templateHash(template, deployment.status?.collisionCount)
  const name = setName(owner, hash)
  const size = newSizeOf(deployment, old, 0)
  const revision = newestRevision(old) + 1n
  const labels = { ...template?.metadata?.labels, [hashLabel]: hash }
  const body: JsonObject = {
    apiVersion: "apps/v1",
    kind: "ReplicaSet",
    metadata: {
      name,
      namespace,
      labels,
      annotations: { ...annotationsFor(deployment, revision), ...sizeAnnotations(deployment) },
      ownerReferences: [controllerRefTo(kind, deployment)],
    },
    spec: {
      replicas: size,
      ...(minReadySeconds ? { minReadySeconds } : {}),
      selector: { ...selector, matchLabels: { ...selector?.matchLabels, [hashLabel]: hash } },
      template: { ...template, metadata: { ...template?.metadata, labels } },
    },
  }
  return { name, size, revision: String(revision), body }
}

/**
 * The old ReplicaSets to delete: those beyond `revisionHistoryLimit`, oldest revision first. A ReplicaSet that still
 * has Pods or an unobserved generation is not deleted.
 */
export function outdated(deployment: Deployment, old: readonly ReplicaSet[]): readonly ReplicaSet[] {
  const limit = deployment.spec?.revisionHistoryLimit
  if (limit === undefined || limit === 2 ** 31 - 1) return []
  const alive = old.filter(({ metadata }) => metadata.deletionTimestamp === undefined)
  const sorted = alive.toSorted((a, b) => byRevision(a, b) || byAge(a, b))
  const isEmpty = ({ spec, status, metadata }: ReplicaSet): boolean =>
    (status?.replicas ?? 0) === 0 &&
    spec?.replicas === 0 &&
    (metadata.generation ?? 0) <= (status?.observedGeneration ?? 0)
  return sorted.slice(0, Math.max(0, alive.length - limit)).filter(isEmpty)
}

/** Whether the Deployment's size changed since its ReplicaSets were scaled. */
export const wasScaled = (deployment: Deployment, sets: readonly ReplicaSet[]): boolean =>
  sets.some((set) => {
    const desired = Number(set.metadata.annotations?.[desiredAnnotation] ?? Number.NaN)
    return sizeOf(set) > 0 && !Number.isNaN(desired) && desired !== desiredReplicasOf(deployment)
  })
