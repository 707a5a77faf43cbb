import { builtinRegistry } from "../../core/api/kinds/index.ts"
import { registryRoot, resourcesOf, type Resource } from "../../kubernetes/apiserver/resources.ts"

/** The built-in resources and their etcd prefixes. */
export const resources = resourcesOf(builtinRegistry)

/**
 * Maps a built-in plural to its etcd prefix, for the kinds that are stored under their API group. No two stored kinds
 * share a plural.
 */
const grouped = new Map(
  builtinRegistry.kinds
    .map((kind) => resources.of({ apiGroup: kind.group, apiVersion: kind.version, resource: kind.plural }) as Resource)
    .filter(({ kind, prefix }) => !kind.view && prefix !== `${registryRoot}${kind.plural}/`)
    .map(({ kind, prefix }) => [kind.plural, relativePrefix(prefix)]),
)

function relativePrefix(prefix: string): string {
  return prefix.slice(registryRoot.length, -1)
}

/**
 * Converts an etcd key (without "/registry/") to the key by which the UI identifies the object.
 * "apiextensions.k8s.io/customresourcedefinitions/x" becomes "customresourcedefinitions/x". A custom resource keeps its
 * group, because its plural can be anything: "example.com/widgets/x" becomes "widgets.example.com/x".
 */
export function pageKey(stored: string): string {
  const [group = "", plural = "", ...rest] = stored.split("/")
  if (!group.includes(".")) return stored
  return [grouped.get(plural) === `${group}/${plural}` ? plural : `${plural}.${group}`, ...rest].join("/")
}

/** Whether a key in the form that `pageKey` returns is that of a custom resource. */
export const isCustom = (key: string): boolean => key.slice(0, key.indexOf("/")).includes(".")

/** The inverse of `pageKey`. */
export function storedKey(key: string): string {
  const first = key.slice(0, key.indexOf("/"))
  const dot = first.indexOf(".")
  return (
    (dot < 0 ? (grouped.get(first) ?? first) : `${first.slice(dot + 1)}/${first.slice(0, dot)}`) +
    key.slice(first.length)
  )
}
