import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"

/** Compares two Pods. Negative if the first is preferred. */
export type PodComparator = (a: Pod, b: Pod) => number

const isReady = (pod: Pod): boolean => readySince(pod) !== undefined
const readySince = ({ status }: Pod): string | undefined =>
  status.conditions?.find(({ type, status: value }) => type === "Ready" && value === "True")?.lastTransitionTime ??
  undefined
const phases: Readonly<Record<string, number>> = { Running: 0, Unknown: 1, Pending: 2 }
const restarts = ({ status }: Pod): number =>
  Math.max(0, ...(status.containerStatuses ?? []).map(({ restartCount }) => restartCount))
const flags = (a: boolean, b: boolean): number => Number(b) - Number(a)
/** Earlier times sort first, and missing times last. */
const times = (a: string | undefined, b: string | undefined): number =>
  a === b ? 0 : a === undefined ? 1 : b === undefined || a < b ? -1 : 1
const phase = ({ status }: Pod): number => phases[status.phase ?? ""] ?? 0

/**
 * Prefers the Pod with the most useful log: scheduled, running, ready, ready for longest, most restarts, oldest.
 * Upstream: podutils.ByLogging.
 */
export const byLogging: PodComparator = (a, b) =>
  flags(Boolean(a.spec.nodeName), Boolean(b.spec.nodeName)) ||
  phase(a) - phase(b) ||
  flags(isReady(a), isReady(b)) ||
  times(readySince(a), readySince(b)) ||
  restarts(b) - restarts(a) ||
  times(a.metadata.creationTimestamp ?? undefined, b.metadata.creationTimestamp ?? undefined)

/**
 * Prefers the best Pod to exec into or attach to: scheduled, running, ready, not terminating, ready for longest, fewest
 * restarts, oldest. Upstream: podutils.ActivePods, reversed.
 */
export const byActivity: PodComparator = (a, b) =>
  flags(Boolean(a.spec.nodeName), Boolean(b.spec.nodeName)) ||
  phase(a) - phase(b) ||
  flags(isReady(a), isReady(b)) ||
  flags(a.metadata.deletionTimestamp === undefined, b.metadata.deletionTimestamp === undefined) ||
  times(readySince(a), readySince(b)) ||
  restarts(a) - restarts(b) ||
  times(a.metadata.creationTimestamp ?? undefined, b.metadata.creationTimestamp ?? undefined)
