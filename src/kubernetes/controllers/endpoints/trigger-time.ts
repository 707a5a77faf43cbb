import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import type { Service } from "../../../core/api/kinds/core/service/service.ts"
import { incrementalMap } from "../../../core/base/incremental.ts"
import { derived } from "../../../core/base/memo.ts"

export const triggerTimeAnnotation = "endpoints.kubernetes.io/last-change-trigger-time"

/** When a Pod's Ready condition last changed; "" if it has none. */
interface Transition {
  readonly name: string
  readonly at: string
}

/**
 * The change times that a controller saw at its last sync: the Service's creation, and each Pod's last readiness
 * transition.
 */
export interface TriggerTimes {
  readonly service: string
  /** Sorted by Pod name. */
  readonly pods: readonly Transition[]
}

const transitionsOf = derived<Service, (pods: readonly Pod[]) => readonly Transition[]>(() =>
  incrementalMap(transitionOf),
)

const transitionOf = ({ metadata, status }: Pod): Transition =>
  Object.freeze({
    name: metadata.name,
    at: status?.conditions?.find(({ type }) => type === "Ready")?.lastTransitionTime ?? "",
  })

/**
 * The value of the trigger time annotation: the earliest change since the last sync, the Service's creation at the
 * first sync, or none if nothing changed. `pods` must be sorted by name. Upstream: TriggerTimeTracker.
 */
export function triggerTime(
  service: Service,
  pods: readonly Pod[],
  known: TriggerTimes | undefined,
): { readonly at: string | undefined; readonly times: TriggerTimes } {
  const created = service.metadata.creationTimestamp ?? ""
  const times = { service: created, pods: Object.freeze([...transitionsOf(service)(pods)]) }
  if (!known) return { at: created || undefined, times }
  const changes = [...laterTimes(known.pods, times.pods), ...(created > known.service ? [created] : [])]
  return { at: changes.toSorted()[0], times }
}

/** The times in `now` that are later than the same Pod's time in `before`. */
function laterTimes(before: readonly Transition[], now: readonly Transition[]): string[] {
  const later: string[] = []
  let next = 0
  for (const transition of now) {
    if (Object.is(before[next], transition)) {
      next++
      continue
    }
    let old = before[next]
    while (old && old.name < transition.name) old = before[++next]
    if (old?.name === transition.name) next++
    if (transition.at > (old?.name === transition.name ? old.at : "")) later.push(transition.at)
  }
  return later
}
