import { byText } from "../../../core/api/go-json.ts"
import type { KindOrder } from "./kustomization.ts"
import { idOf, type Resource, type ResourceId } from "./resource.ts"

/** Kinds that other objects depend on come first. Webhooks, which could reject objects, come last. */
const firstKinds = [
  "Namespace",
  "ResourceQuota",
  "StorageClass",
  "CustomResourceDefinition",
  "ServiceAccount",
  "PodSecurityPolicy",
  "Role",
  "ClusterRole",
  "RoleBinding",
  "ClusterRoleBinding",
  "ConfigMap",
  "Secret",
  "Endpoints",
  "Service",
  "LimitRange",
  "PriorityClass",
  "PersistentVolume",
  "PersistentVolumeClaim",
  "Deployment",
  "StatefulSet",
  "CronJob",
  "PodDisruptionBudget",
]
const lastKinds = ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"]

/** A tilde sorts an empty group or namespace after all others. */
const typeKey = ({ group, version, kind }: ResourceId): string => `${group || "~"}_${version}_${kind}`
const nameKey = ({ namespace, name }: ResourceId): string => `${namespace || "~"}|${name}`

/** Kustomize's default ("legacy") output order. */
export function inLegacyOrder(resources: readonly Resource[], custom: KindOrder | undefined): Resource[] {
  const { orderFirst: first = [], orderLast: last = [] } = custom ?? { orderFirst: firstKinds, orderLast: lastKinds }
  const rank = ({ kind }: ResourceId): number =>
    first.includes(kind) ? first.indexOf(kind) - first.length : last.indexOf(kind) + 1
  return resources.toSorted((one, other) => {
    const [a, b] = [idOf(one), idOf(other)]
    return rank(a) - rank(b) || byText(typeKey(a), typeKey(b)) || byText(nameKey(a), nameKey(b))
  })
}
