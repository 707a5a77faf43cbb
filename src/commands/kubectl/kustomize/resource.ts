import { parseLabelSelector } from "../../../core/api/label-parser.ts"
import { matches, type Labels } from "../../../core/api/selectors.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { childOf, isFields, own, stringAt, valueAt, type Fields } from "../../../machine/command-kit/mutable.ts"
import { compileRegexp } from "../../../machine/command-kit/regexp.ts"
import type { Selector } from "./kustomization.ts"
import { parseYaml } from "./parse.ts"

export interface ResourceId {
  readonly group: string
  readonly version: string
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

/** An object that is being built. Patches and references may use any name that it has had. */
export interface Resource {
  object: Fields
  /** Oldest first. */
  readonly previousIds: ResourceId[]
  /** The name prefixes and suffixes that it was given, innermost first. */
  readonly prefixes: string[]
  readonly suffixes: string[]
  needsHash: boolean
  readonly isFromHelm?: boolean
  /** The absolute path of the file that holds it or that configures its generator. */
  origin?: { readonly path: string; readonly generator?: string }
}

export const newResource = (object: Fields, needsHash = false): Resource => ({
  object,
  previousIds: [],
  prefixes: [],
  suffixes: [],
  needsHash,
})

export function idOf({ object }: Pick<Resource, "object">): ResourceId {
  const apiVersion = stringAt(object, "apiVersion")
  const slash = apiVersion.indexOf("/")
  return {
    group: apiVersion.slice(0, Math.max(0, slash)),
    version: apiVersion.slice(slash + 1),
    kind: stringAt(object, "kind"),
    namespace: stringAt(object, "metadata", "namespace"),
    name: stringAt(object, "metadata", "name"),
  }
}

export const allIds = (resource: Resource): readonly ResourceId[] => [...resource.previousIds, idOf(resource)]

export const idText = ({ group, version, kind, namespace, name }: ResourceId): string =>
  `${kind || "[noKind]"}.${version || "[noVer]"}.${group || "[noGrp]"}/${name || "[noName]"}.${namespace || "[noNs]"}`

/** Kustomize does not contact a server. It knows these kinds, from Kubernetes 1.21, and takes others as namespaced. */
const clusterScopedKinds: Readonly<Record<string, readonly string[]>> = {
  "": ["ComponentStatus", "Namespace", "Node", "PersistentVolume"],
  "admissionregistration.k8s.io": ["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration"],
  "apiextensions.k8s.io": ["CustomResourceDefinition"],
  "apiregistration.k8s.io": ["APIService"],
  "certificates.k8s.io": ["CertificateSigningRequest"],
  "networking.k8s.io": ["IngressClass"],
  "node.k8s.io": ["RuntimeClass"],
  policy: ["PodSecurityPolicy"],
  "rbac.authorization.k8s.io": ["ClusterRole", "ClusterRoleBinding"],
  "scheduling.k8s.io": ["PriorityClass"],
  "storage.k8s.io": ["CSIDriver", "CSINode", "StorageClass", "VolumeAttachment"],
}

export const isClusterScoped = ({ group, kind }: ResourceId): boolean =>
  own(clusterScopedKinds, group)?.includes(kind) ?? false

export const effectiveNamespace = (id: ResourceId): string => (isClusterScoped(id) ? "" : id.namespace || "default")

export const sameId = (a: ResourceId, b: ResourceId): boolean =>
  a.name === b.name &&
  a.kind === b.kind &&
  a.group === b.group &&
  a.version === b.version &&
  effectiveNamespace(a) === effectiveNamespace(b)

export function setMetadata(resource: Resource, field: "name" | "namespace", value: string): void {
  resource.previousIds.push(idOf(resource))
  childOf(resource.object, "metadata")[field] = value
}

export function append(resources: Resource[], resource: Resource): void {
  const id = idOf(resource)
  if (resources.some((other) => sameId(idOf(other), id)))
    throw commandError(`may not add resource with an already registered id: ${idText(id)}`)
  resources.push(resource)
}

/** The objects of a manifest, with lists expanded. */
export function parseObjects(text: string, file: string, use?: "resources"): Fields[] {
  const expanded = (value: unknown): unknown[] => {
    if (!isFields(value)) return [value]
    if (Object.keys(value).length === 0) return []
    const isList = stringAt(value, "kind").endsWith("List") && "items" in value
    return isList ? [value["items"] ?? []].flat().flatMap(expanded) : [value]
  }
  return parseYaml(text, file, use)
    .flatMap(expanded)
    .map((object) => {
      if (!isFields(object)) throw commandError(`missing Resource metadata in ${file}`)
      const id = idOf({ object })
      if (id.kind === "") throw commandError(`missing kind in object ${idText(id)}`)
      if (id.name === "" && !id.kind.endsWith("List"))
        throw commandError(`missing metadata.name in object ${idText(id)}`)
      return object
    })
}

const matchesPattern = (pattern: string | undefined, text: string): boolean =>
  !pattern || compileRegexp(pattern, commandError).matches(text)

function matchesPairs(selector: string | undefined, pairs: unknown): boolean {
  if (!selector) return true
  const parsed = parseLabelSelector(selector)
  if (!parsed.ok) throw commandError(parsed.error)
  return matches(parsed.value, isFields(pairs) ? (pairs as Labels) : undefined)
}

/** Whether a `target` selects a resource. Its fields are anchored regular expressions, and match the current name or an `earlier` one. */
export function isSelected(
  resource: Resource,
  selector: Selector,
  earlier = resource.previousIds.slice(0, 1),
): boolean {
  const current = idOf(resource)
  const ids = [...earlier, current]
  return (
    (["group", "version", "kind"] as const).every((field) => matchesPattern(selector[field], current[field])) &&
    ids.some((id) => matchesPattern(selector.name, id.name)) &&
    ids.some((id) => matchesPattern(selector.namespace, effectiveNamespace(id))) &&
    matchesPairs(selector.labelSelector, valueAt(resource.object, "metadata", "labels")) &&
    matchesPairs(selector.annotationSelector, valueAt(resource.object, "metadata", "annotations"))
  )
}
