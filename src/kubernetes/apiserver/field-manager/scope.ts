import { typeOfDefinition } from "../../../core/api/field-management/builtin-types.ts"
import { setOfPaths, type FieldSet } from "../../../core/api/field-management/field-set.ts"
import type { MergeType } from "../../../core/api/field-management/merge-type.ts"
import type { Scope } from "../../../core/api/field-management/ownership.ts"
import type { Kind } from "../../../core/api/kind.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { Registry } from "../../../core/api/registry.ts"
import { decodeObject } from "../../../core/api/schema/decode.ts"
import { definitionOf } from "../../../core/api/schema/definition.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import type { Json, JsonObject } from "../../../core/base/json.ts"
import { derived, memoised } from "../../../core/base/memo.ts"

type Paths = readonly (readonly string[])[]

/** Fields that identify an object or that the server sets. They never have an owner. */
const unowned: Paths = [
  ["apiVersion"],
  ["kind"],
  ...[
    "name",
    "namespace",
    "creationTimestamp",
    "selfLink",
    "uid",
    "generation",
    "managedFields",
    "resourceVersion",
  ].map((name) => ["metadata", name]),
]

const metadata: Paths = [["metadata"]]

/** The fields besides `spec` that a write to `/status` discards, by kind. Upstream: each strategy's GetResetFields. */
const keptByStatusWrites: Readonly<Record<string, Paths>> = {
  CertificateSigningRequest: [["status", "conditions"]],
  CustomResourceDefinition: metadata,
  Deployment: [["metadata", "labels"]],
  FlowSchema: metadata,
  Pod: [
    ["metadata", "deletionTimestamp"],
    ["metadata", "ownerReferences"],
  ],
  PriorityLevelConfiguration: metadata,
  ResourceClaim: metadata,
  ServiceCIDR: metadata,
  ValidatingAdmissionPolicy: metadata,
  VolumeAttachment: metadata,
}

function discardedPaths({ kind, defined, subresources }: Kind, subresource: string): Paths {
  if (subresource === "status") return [["spec"], ...(defined ? metadata : (keptByStatusWrites[kind] ?? []))]
  if (subresource === "approval") return [["spec"], ["status", "certificate"]]
  if (kind === "CertificateSigningRequest" && !defined) return [["spec"], ["status"]]
  return subresources.includes("status") ? [["status"]] : []
}

/** Subresources that write only a few fields of a Pod. */
const writable: Readonly<Record<string, FieldSet | undefined>> = {
  ephemeralcontainers: setOfPaths(["spec", "ephemeralContainers"]),
  resize: setOfPaths(
    ["spec", "resources"],
    ...["containers", "initContainers"].flatMap((list) => [
      ["spec", list, "*", "name"],
      ["spec", list, "*", "resources"],
      ["spec", list, "*", "resizePolicy"],
    ]),
  ),
}

export const mergeTypeOf = derived(
  (kind: Kind): MergeType => kind.defined?.mergeType() ?? typeOfDefinition(definitionOf(kind.schema)),
)

/** The object that a create is compared with: Go's zero value of the kind. */
export const emptyObjectOf = derived(({ kind, apiVersion, schema }: Kind): JsonObject => {
  const bare = { apiVersion, kind, metadata: {} }
  const decoded = schema ? decodeObject(schema, bare) : undefined
  return deepFreeze(decoded?.ok ? decoded.value.value : bare)
})

const knownScopes = derived((registry: Registry) =>
  derived((kind: Kind) => memoised((subresource) => newScope(registry, kind, subresource))),
)

/** The fields that a request to a kind's subresource ("" for the object itself) can own. */
export const scopeOf = (registry: Registry, kind: Kind, subresource: string): Scope =>
  knownScopes(registry)(kind)(subresource)

function newScope(registry: Registry, kind: Kind, subresource: string): Scope {
  const kindIn = (apiVersion: string): Kind | undefined =>
    apiVersion === kind.apiVersion ? kind : registry.byKind(apiVersion, kind.kind)
  return {
    apiVersion: kind.apiVersion,
    ignored: setOfPaths(...unowned, ...discardedPaths(kind, subresource)),
    only: writable[subresource],
    typeIn(apiVersion) {
      const other = kindIn(apiVersion)
      return other && mergeTypeOf(other)
    },
    convert: (value, from, to) => (from === to ? value : convert(value, kindIn(from) ?? kind, kindIn(to) ?? kind)),
  }
}

function convert(value: Json, from: Kind, to: Kind): Json {
  // Without a conversion webhook, the versions of a custom resource differ only in name.
  if (from.defined) return { ...(value as JsonObject), apiVersion: to.apiVersion }
  const decoded = decodeObject(from.schema, value)
  if (!decoded.ok) return value
  const stored: ApiObject = from.view ? from.view.toStored(decoded.value.value) : decoded.value.value
  return to.view ? to.view.fromStored(stored) : stored
}
