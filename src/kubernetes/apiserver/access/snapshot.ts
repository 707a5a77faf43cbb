import type { ApiObject } from "../../../core/api/meta.ts"
import { bootstrapPolicy } from "../../../core/api/rbac/bootstrap/index.ts"
import type { Binding, Policy, Role } from "../../../core/api/rbac/policy.ts"
import { objectsFrom, type ResourceCache } from "../cache/cache.ts"
import { registryRoot } from "../resources.ts"

const plurals = {
  mutatingPolicies: "mutatingadmissionpolicies",
  mutatingBindings: "mutatingadmissionpolicybindings",
  mutatingWebhooks: "mutatingwebhookconfigurations",
  validatingPolicies: "validatingadmissionpolicies",
  validatingBindings: "validatingadmissionpolicybindings",
  validatingWebhooks: "validatingwebhookconfigurations",
  apiServices: "apiregistration.k8s.io/apiservices",
} as const

const rbacPlurals = ["clusterroles", "roles", "clusterrolebindings", "rolebindings"]

/**
 * The cached objects that decide whether and where a request is served. A request keeps the snapshot that it started
 * with, so a cluster without webhooks or policies pays nothing for them.
 */
export type AccessSnapshot = { readonly policy: Policy } & {
  readonly [Field in keyof typeof plurals]: readonly ApiObject[]
}

const prefixOf = (plural: string): string => `${registryRoot}${plural}/`

/** A change under one of these prefixes requires a new snapshot. */
export const accessPrefixes: ReadonlySet<string> = new Set([...rbacPlurals, ...Object.values(plurals)].map(prefixOf))

/** A server uses the default policy until it has read or written its first bindings. */
export function takeSnapshot(
  caches: Readonly<Record<string, ResourceCache>>,
  previous?: AccessSnapshot,
): AccessSnapshot {
  const list = <T extends ApiObject>(...names: readonly string[]): readonly T[] =>
    Object.freeze(names.map(prefixOf).flatMap((prefix) => objectsFrom(caches[prefix], prefix) as readonly T[]))
  const policy = {
    roles: list<Role>("clusterroles", "roles"),
    bindings: list<Binding>("clusterrolebindings", "rolebindings"),
  }
  const lists = Object.fromEntries(Object.entries(plurals).map(([field, plural]) => [field, list(plural)]))
  const isStarting = policy.bindings.length === 0 && (previous?.policy ?? bootstrapPolicy) === bootstrapPolicy
  return Object.freeze({ policy: isStarting ? bootstrapPolicy : Object.freeze(policy), ...lists }) as AccessSnapshot
}
