import { apiVersionOf } from "../../../core/api/meta.ts"
import type { Registry } from "../../../core/api/registry.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Json } from "../../../core/base/json.ts"
import { derived } from "../../../core/base/memo.ts"
import { groupsOf, resourcesIn, type SubresourceInfo, type Group } from "./groups.ts"

/**
 * The discovery documents by path, computed once per registry of kinds. `legacy` has a document for each group and
 * version. `aggregated` has the same data in one document for `/api` and one for `/apis` (KEP-3352).
 * https://kubernetes.io/docs/concepts/overview/kubernetes-api/#discovery-api
 */
export interface Discovery {
  readonly legacy: ReadonlyMap<string, Json>
  readonly aggregated: ReadonlyMap<string, Json>
}

export const discoveryOf = derived(discover)

/** The response for `/api`: the versions of the core group and the server's address. */
export const apiVersions = (registry: Registry, address: string): Json => ({
  kind: "APIVersions",
  versions: groupsOf(registry).flatMap(({ name, versions }) => (name === "" ? versions : [])),
  serverAddressByClientCIDRs: [{ clientCIDR: "0.0.0.0/0", serverAddress: address }],
})

function discover(registry: Registry): Discovery {
  const groups = groupsOf(registry)
  const named = groups.filter(({ name }) => name !== "")
  const core = groups.filter(({ name }) => name === "")
  const legacy = frozen([
    ["/apis", { kind: "APIGroupList", apiVersion: "v1", groups: named.map(groupFacts) }],
    ...named.map((group): [string, Json] => [
      `/apis/${group.name}`,
      { kind: "APIGroup", apiVersion: "v1", ...groupFacts(group) },
    ]),
    ...groups.flatMap(({ name, versions }) =>
      versions.map((version): [string, Json] => [
        name ? `/apis/${name}/${version}` : `/api/${version}`,
        resourceList(registry, name, version),
      ]),
    ),
  ])
  const list = (some: readonly Group[]): Json => ({
    kind: "APIGroupDiscoveryList",
    apiVersion: "apidiscovery.k8s.io/v2",
    metadata: {},
    items: some.map((group) => aggregatedGroup(registry, group)),
  })
  return {
    legacy,
    aggregated: frozen([
      ["/api", list(core)],
      ["/apis", list(named)],
    ]),
  }
}

const frozen = (responses: readonly (readonly [string, Json])[]): ReadonlyMap<string, Json> =>
  new Map(responses.map(([path, response]) => [path, deepFreeze(response)]))

function groupFacts({ name, versions }: Group): { readonly [key: string]: Json } {
  const all = versions.map((version) => ({ groupVersion: apiVersionOf(name, version), version }))
  return { name, versions: all, preferredVersion: all[0] as { groupVersion: string; version: string } }
}

/** An APIResourceList. As upstream, the list for the core group has no apiVersion. */
function resourceList(registry: Registry, group: string, version: string): Json {
  const resources = resourcesIn(registry, group, version).flatMap(({ kind, subresources }): Json[] => [
    {
      name: kind.plural,
      singularName: kind.singular,
      namespaced: kind.namespaced,
      kind: kind.kind,
      verbs: kind.verbs,
      ...listed("shortNames", kind.shortNames),
      ...listed("categories", kind.categories),
    },
    ...subresources.map((each) => ({
      name: `${kind.plural}/${each.name}`,
      singularName: "",
      namespaced: kind.namespaced,
      ...foreignGroupVersion(each, group),
      kind: each.kind?.kind ?? kind.kind,
      verbs: each.verbs,
    })),
  ])
  return {
    kind: "APIResourceList",
    ...(group ? { apiVersion: "v1" } : {}),
    groupVersion: apiVersionOf(group, version),
    resources,
  }
}

const listed = (name: string, values: readonly string[]): { readonly [key: string]: Json } =>
  values.length > 0 ? { [name]: values } : {}

/** The group and version of a subresource, if its group differs from the parent's. */
const foreignGroupVersion = ({ kind }: SubresourceInfo, group: string): { readonly [key: string]: Json } =>
  kind && kind.group !== group ? { group: kind.group, version: kind.version } : {}

function aggregatedGroup(registry: Registry, { name, versions }: Group): Json {
  return {
    metadata: name ? { name } : {},
    versions: versions.map((version) => ({
      version,
      resources: aggregatedResources(registry, name, version),
      freshness: "Current",
    })),
  }
}

const aggregatedResources = (registry: Registry, group: string, version: string): Json =>
  resourcesIn(registry, group, version).map(({ kind, subresources }) => ({
    resource: kind.plural,
    responseKind: responseKind(kind.kind),
    scope: kind.namespaced ? "Namespaced" : "Cluster",
    singularResource: kind.singular,
    verbs: kind.verbs,
    ...listed("shortNames", kind.shortNames),
    ...listed("categories", kind.categories),
    ...(subresources.length > 0
      ? {
          subresources: subresources.map((each) => ({
            subresource: each.name,
            responseKind: responseKind(each.kind?.kind ?? kind.kind, foreignGroupVersion(each, group)),
            verbs: each.verbs,
          })),
        }
      : {}),
  }))

/**
 * The `responseKind` of a discovery entry. Its group and version are empty, which means the same as the enclosing
 * resource's, unless `elsewhere` overrides them.
 */
const responseKind = (kind: string, elsewhere: object = {}): Json => ({ group: "", version: "", ...elsewhere, kind })
