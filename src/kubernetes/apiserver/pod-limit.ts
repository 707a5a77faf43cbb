// Orrery's own limit on the number of Pods, which keeps the page responsive. Kubernetes has none like it.
import type { ApiObject, Status } from "../../core/api/meta.ts"
import { forbidden } from "../../core/api/status.ts"
import type { RequestFlow } from "./server-calls.ts"
import type { ResourceCache } from "./cache/cache.ts"
import type { Exchange } from "./exchange.ts"

const podsPerCluster = 2_000
const podsPerNode = 15

export interface PodRoom {
  readonly count: number
  readonly max: number
}

export function podRoomOf(caches: Readonly<Record<string, ResourceCache | undefined>>): PodRoom {
  const sizeOf = (prefix: string): number => caches[prefix]?.objects.size ?? 0
  return { count: sizeOf("/registry/pods/"), max: podsPerCluster + podsPerNode * sizeOf("/registry/nodes/") }
}

const explanation = (max: number): string =>
  `not simulated: this cluster holds at most ${max} Pods. The limit is Orrery's, not Kubernetes'`

/** Rejects a Pod beyond the limit. Mirror Pods and other system Pods are always accepted. */
export function* whyTooManyPods({ resource }: Exchange, { metadata }: ApiObject): RequestFlow<Status | undefined> {
  if (resource.kind.schema !== "v1/Pod" || metadata.namespace === "kube-system") return undefined
  const room = (yield { type: "pod room" }) as PodRoom
  return room.count >= room.max
    ? forbidden(resource.name, metadata.generateName ?? metadata.name, explanation(room.max))
    : undefined
}

type Workload = ApiObject & { readonly spec?: { readonly replicas?: unknown; readonly parallelism?: unknown } }

/** Adds a warning if a workload requests more Pods than the cluster can hold. */
export function* podLimitWarnings({ resource }: Exchange, { spec }: Workload): RequestFlow<readonly string[]> {
  const field = resource.kind.kind === "Job" ? "parallelism" : "replicas"
  const requested = spec?.[field]
  if (resource.kind.podSpec === "" || typeof requested !== "number" || requested <= podsPerCluster) return []
  const room = (yield { type: "pod room" }) as PodRoom
  return requested > room.max ? [`spec.${field}: ${explanation(room.max)}`] : []
}
