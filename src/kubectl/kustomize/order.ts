import { byText } from "../../api/go-json.ts"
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

const rank = ({ kind }: ResourceId): number =>
  firstKinds.includes(kind) ? firstKinds.indexOf(kind) - firstKinds.length : lastKinds.indexOf(kind) + 1

/** A tilde sorts an empty group or namespace after all others. */
const typeKey = ({ group, version, kind }: ResourceId): string => `${group || "~"}_${version}_${kind}`
const nameKey = ({ namespace, name }: ResourceId): string => `${namespace || "~"}|${name}`

/** Kustomize's default ("legacy") output order. */
export function compareResources(one: Resource, other: Resource): number {
  const [a, b] = [idOf(one), idOf(other)]
  return rank(a) - rank(b) || byText(typeKey(a), typeKey(b)) || byText(nameKey(a), nameKey(b))
}
