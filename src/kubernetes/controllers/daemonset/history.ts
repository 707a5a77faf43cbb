import type { ControllerRevision } from "../../../core/api/kinds/apps/controller-revision.ts"
import type { DaemonSet } from "../../../core/api/kinds/apps/daemon-set.ts"
import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { objectPath } from "../../../core/api/path.ts"
import { sources, type Write } from "../runtime/contract.ts"
import { newest, removeRevision, renumber, revisionsOf } from "../revisions.ts"

export const kind = { apiVersion: "apps/v1", kind: "DaemonSet" }
export const hashLabel = "controller-revision-hash"

/** A DaemonSet's current revision and its older ones. */
export interface History {
  readonly current: ControllerRevision | undefined
  /** Other revisions with the same template as the current one. */
  readonly duplicates: readonly ControllerRevision[]
  readonly old: readonly ControllerRevision[]
}

export function historyOf(set: DaemonSet, revisions: readonly ControllerRevision[]): History {
  const same = revisionsOf(set, revisions)
  return { current: same[0], duplicates: same.slice(1), old: revisions.filter((each) => !same.includes(each)) }
}

export const hashOf = ({ metadata }: ControllerRevision): string => metadata.labels?.[hashLabel] ?? metadata.name

/**
 * The writes that make the current revision the newest and delete its duplicates. If there are duplicates and some Pods
 * lack the current revision's hash, returns only the writes that relabel those Pods.
 */
export function repairWrites({ current, duplicates, old }: History, pods: readonly Pod[]): readonly Write[] {
  if (!current) return []
  const relabelled =
    duplicates.length === 0 ? [] : pods.filter(({ metadata }) => metadata.labels?.[hashLabel] !== hashOf(current))
  const patches = relabelled.map(({ metadata }): Write => ({
    method: "PATCH",
    path: objectPath(sources.pods, metadata.namespace, metadata.name),
    body: { metadata: { labels: { [hashLabel]: hashOf(current) } } },
    sees: { source: "pods" },
  }))
  if (patches.length > 0) return patches
  const revision = newest(old) + 1
  return [...duplicates.map(removeRevision), ...(current.revision < revision ? [renumber(current, revision)] : [])]
}

/** The requests that delete the oldest revisions beyond `revisionHistoryLimit`, except those that a Pod still uses. */
export function outdated(set: DaemonSet, old: readonly ControllerRevision[], pods: readonly Pod[]): readonly Write[] {
  const surplus = old.length - (set.spec?.revisionHistoryLimit ?? 10)
  const alive = new Set(pods.map(({ metadata }) => metadata.labels?.[hashLabel]))
  const idle = old.toSorted((a, b) => a.revision - b.revision).filter((revision) => !alive.has(hashOf(revision)))
  return surplus <= 0 ? [] : idle.slice(0, surplus).map(removeRevision)
}
