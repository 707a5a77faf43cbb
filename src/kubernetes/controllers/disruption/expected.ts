import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { controllerOf, type ApiObject } from "../../../core/api/meta.ts"
import type { DisruptionBudget } from "../../../core/api/rules/disruption-budgets.ts"
import { scaledIntOrPercent } from "../../../core/base/intorstring.ts"
import { refusal, success, type Result } from "../../../core/base/result.ts"
import type { Source, View } from "../runtime/contract.ts"

/** The expected counts for a budget. */
export interface Expected {
  /** The expected number of Pods. */
  readonly count: number
  /** The number that must be healthy. */
  readonly healthy: number
  /**
   * The number of Pods without a controller, which are missing from `count` when it is based on the controllers'
   * desired replicas.
   */
  readonly unmanaged: number
}

type Scaled = ApiObject & { readonly spec?: { readonly replicas?: number } }
interface Scale {
  readonly uid: string
  readonly replicas: number
}

/**
 * Computes a PodDisruptionBudget's expected counts. An integer `minAvailable` is used as it is. A percentage, or any
 * `maxUnavailable`, is relative to the desired replicas of the Pods' controllers.
 */
export function expectedOf(
  { spec = {} }: DisruptionBudget,
  pods: readonly Pod[],
  view: Pick<View, "get">,
): Result<Expected> {
  const { maxUnavailable, minAvailable } = spec
  if (maxUnavailable === undefined && typeof minAvailable === "number")
    return success({ count: pods.length, healthy: minAvailable, unmanaged: 0 })
  const limit = maxUnavailable ?? minAvailable
  if (limit === undefined) return success({ count: 0, healthy: 0, unmanaged: 0 })
  const desired = expectedScaleOf(pods, view)
  if (!desired.ok) return desired
  const { count, unmanaged } = desired.value
  const share = scaledIntOrPercent(limit, count, true)
  return share.ok
    ? success({
        count,
        unmanaged,
        healthy: maxUnavailable === undefined ? share.value : Math.max(0, count - share.value),
      })
    : share
}

function expectedScaleOf(pods: readonly Pod[], view: Pick<View, "get">): Result<Omit<Expected, "healthy">> {
  const scales = new Map<string, number>()
  let unmanaged = 0
  for (const pod of pods) {
    if (!controllerOf(pod)) {
      unmanaged++
      continue
    }
    const scale = scaleOf(pod, view)
    if (!scale.ok) return scale
    scales.set(scale.value.uid, scale.value.replicas)
  }
  return success({ count: [...scales.values()].reduce((sum, each) => sum + each, 0), unmanaged })
}

/** Pod controller kinds without a scale subresource. */
const unscaled: Readonly<Record<string, string>> = { DaemonSet: "daemonsets.apps", Job: "jobs.batch" }

const scaled: Readonly<Record<string, Source>> = {
  ReplicaSet: "replicaSets",
  ReplicationController: "replicationControllers",
  StatefulSet: "statefulSets",
}

/**
 * The desired replicas and UID of a Pod's controller. If that is a ReplicaSet owned by a Deployment, the Deployment's
 * are used.
 */
function scaleOf(pod: Pod, view: Pick<View, "get">): Result<Scale> {
  const { kind = "" } = controllerOf(pod) ?? {}
  if (unscaled[kind]) return refusal(`${unscaled[kind]} does not implement the scale subresource`)
  const source = scaled[kind]
  const set = source && controllerIn(source, pod, view)
  const found = set && controllerOf(set)?.kind === "Deployment" ? controllerIn("deployments", set, view) : set
  return found
    ? success({ uid: found.metadata.uid ?? "", replicas: found.spec?.replicas ?? 1 })
    : refusal(`found no controllers for pod "${pod.metadata.name}"`)
}

function controllerIn(source: Source, object: ApiObject, view: Pick<View, "get">): Scaled | undefined {
  const owner = controllerOf(object)
  const found = view.get<Scaled>(source, `${object.metadata.namespace}/${owner?.name}`)
  return found?.metadata.uid === owner?.uid ? found : undefined
}
