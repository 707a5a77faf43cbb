import { assert } from "../../core/base/assert.ts"
import type { Kind } from "../../core/api/kind.ts"
import { crdLifecycle } from "../../core/api/custom-resources/definition-lifecycle.ts"
import type { ApiObject, GroupResource } from "../../core/api/meta.ts"
import type { RequestInfo } from "../../core/api/path.ts"
import type { Registry } from "../../core/api/registry.ts"
import { groupBy } from "../../core/base/group.ts"
import { derived, memoised } from "../../core/base/memo.ts"

/** A served kind, with its location in etcd. */
export interface Resource {
  /** The key of the resource in the server's state, such as "apps/v1/deployments". */
  readonly id: string
  readonly kind: Kind
  readonly name: GroupResource
  /**
   * The etcd key prefix of its objects, such as "/registry/pods/". A kind that is stored as another kind uses that
   * kind's prefix.
   */
  readonly prefix: string
}

/** The resources of a registry, looked up by request path, id or etcd prefix. */
export interface Resources {
  readonly registry: Registry
  of(info: Pick<RequestInfo, "apiGroup" | "apiVersion" | "resource">): Resource | undefined
  byId(id: string): Resource
  has(id: string): boolean
  /**
   * The resources stored under a prefix. There are several if the same objects are served as more than one kind or
   * version (views), as Events are.
   */
  under(prefix: string): readonly Resource[]
}

export const registryRoot = "/registry/"

/** The etcd key prefix of CustomResourceDefinitions. */
export const definitionsPrefix = `${registryRoot}apiextensions.k8s.io/customresourcedefinitions/`

export function resourcesOf(registry: Registry): Resources {
  const byId = new Map<string, Resource>()
  const byPrefix = new Map<string, Resource[]>()
  for (const kind of registry.kinds) {
    const resource: Resource = Object.freeze({
      id: `${kind.group}/${kind.version}/${kind.plural}`,
      kind,
      name: Object.freeze({ group: kind.group, resource: kind.plural }),
      prefix: prefixOf(storedKind(registry, kind)),
    })
    byId.set(resource.id, resource)
    byPrefix.set(resource.prefix, [...(byPrefix.get(resource.prefix) ?? []), resource])
  }
  const byPlural = groupBy([...byId.values()], ({ kind }) => kind.plural)
  return {
    registry,
    of: ({ apiGroup, apiVersion, resource }) =>
      byPlural.get(resource)?.find(({ kind }) => kind.group === apiGroup && kind.version === apiVersion),
    byId(id) {
      const found = byId.get(id)
      assert(found, "there is no such resource", id)
      return found
    },
    has: (id) => byId.has(id),
    under: (prefix) => byPrefix.get(prefix) ?? [],
  }
}

const extended = new WeakMap<readonly ApiObject[], Resources>()

/**
 * Adds the resources that CustomResourceDefinitions define. The result depends only on the definitions, so a replayed
 * request sees the same resources.
 */
export function withDefined(resources: Resources, definitions: readonly ApiObject[]): Resources {
  if (definitions.length === 0) return resources
  const known = extended.get(definitions) ?? resourcesOf(crdLifecycle.extend(resources.registry, definitions))
  extended.set(definitions, known)
  return known
}

function storedKind(registry: Registry, kind: Kind): Kind {
  if (!kind.view?.of) return kind
  const { group, version, kind: name } = kind.view.of
  const stored = registry.byKind(group ? `${group}/${version}` : version, name)
  assert(stored, `${kind.apiVersion} ${kind.kind} is stored as ${name}, which is not registered`)
  return stored
}

/**
 * API groups whose resources are stored without the group in their etcd key. Unlike upstream, which keeps a few legacy
 * names such as "minions" for nodes, the key always uses the plural.
 */
const bareGroups = [
  "",
  "apps",
  "autoscaling",
  "batch",
  "policy",
  "admissionregistration.k8s.io",
  "certificates.k8s.io",
  "coordination.k8s.io",
  "discovery.k8s.io",
  "events.k8s.io",
  "flowcontrol.apiserver.k8s.io",
  "networking.k8s.io",
  "node.k8s.io",
  "rbac.authorization.k8s.io",
  "resource.k8s.io",
  "scheduling.k8s.io",
  "storage.k8s.io",
]

/** The etcd key prefix of a custom resource. It always includes the group. */
export const customPrefix = (group: string, plural: string): string => `${registryRoot}${group}/${plural}/`

const prefixOf = ({ group, plural, defined }: Kind): string =>
  bareGroups.includes(group) && !defined ? `${registryRoot}${plural}/` : customPrefix(group, plural)

/** The resource prefix of an etcd key, or undefined if the key does not belong to an object. */
export const prefixOfKey = memoised((key): string | undefined => {
  if (!key.startsWith(registryRoot)) return undefined
  const end = key.indexOf("/", registryRoot.length)
  const grouped = key.slice(registryRoot.length, end).includes(".")
  return end < 0 ? undefined : key.slice(0, (grouped ? key.indexOf("/", end + 1) : end) + 1)
})

/** The etcd key of an object. */
export const objectKey = ({ kind, prefix }: Resource, namespace: string, name: string): string =>
  kind.namespaced ? `${prefix}${namespace}/${name}` : prefix + name

/** The etcd key prefix of one namespace's objects, or of all objects if the namespace is empty. */
export const collectionKey = ({ kind, prefix }: Resource, namespace: string): string =>
  kind.namespaced && namespace ? `${prefix}${namespace}/` : prefix

/** Converts a stored object to the served kind. Objects that need no conversion are shared. */
export const serve = ({ kind: { view } }: Resource, object: ApiObject): ApiObject =>
  view ? viewer(view)(object) : object

const viewer = derived((view: NonNullable<Kind["view"]>) =>
  derived((object: ApiObject) => Object.freeze(view.fromStored(object))),
)
