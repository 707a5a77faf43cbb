// The transformers that change every resource, at the fields that their specs name.
import { commandError } from "../../../machine/command-kit/errors.ts"
import { childOf, isFields, own, put, stringAt, type Fields } from "../../../machine/command-kit/mutable.ts"
import { compileRegexp } from "../../../machine/command-kit/regexp.ts"
import { isOfType, visitFields, visitPath } from "./field-specs.ts"
import type { FieldSpec, Image, NamespaceOptions, Pairs, Replica } from "./kustomization.ts"
import { allIds, append, idOf, isClusterScoped, type Resource } from "./resource.ts"

export function setNamespace(
  resources: readonly Resource[],
  namespace: string,
  specs: readonly FieldSpec[],
  { unsetOnly = false, setRoleBindingSubjects = "defaultOnly" }: NamespaceOptions = {},
): void {
  if (namespace === "") return
  const set = (parent: Fields, key: string): void => {
    if (!unsetOnly || !own(parent, key)) put(parent, key, namespace)
  }
  const isMoved = (subject: Fields): boolean =>
    setRoleBindingSubjects === "allServiceAccounts"
      ? subject["kind"] === "ServiceAccount"
      : setRoleBindingSubjects === "defaultOnly" && subject["name"] === "default"
  // Helm is given the namespace instead, and a chart may put objects elsewhere.
  for (const resource of resources.filter(({ isFromHelm }) => !isFromHelm)) {
    const id = idOf(resource)
    resource.previousIds.push(id)
    if (!isClusterScoped(id)) set(childOf(resource.object, "metadata"), "namespace")
    const isBinding = id.kind === "RoleBinding" || id.kind === "ClusterRoleBinding"
    if (isBinding)
      visitPath(resource.object, { path: "subjects/name" }, (subject) => {
        if (isMoved(subject)) set(subject, "namespace")
      })
    const applies = ({ path, kind }: FieldSpec): boolean =>
      path !== "metadata/namespace" &&
      (path !== "metadata/name" || (id.group === "" && id.version === "v1")) &&
      !(path === "subjects/namespace" && isBinding && kind)
    visitFields(resource, specs.filter(applies), set)
  }
  const distinct: Resource[] = []
  for (const resource of resources) append(distinct, resource)
}

const kindsWithFixedNames = ["CustomResourceDefinition", "APIService", "Namespace"]

export function addAffix(
  resources: readonly Resource[],
  side: "prefixes" | "suffixes",
  affix: string | undefined,
  specs: readonly FieldSpec[],
): void {
  if (!affix) return
  for (const resource of resources.filter((each) => !kindsWithFixedNames.includes(idOf(each).kind)))
    visitFields(resource, specs, (parent, key, { path }) => {
      if (path === "metadata/name") {
        resource[side].push(affix)
        resource.previousIds.push(idOf(resource))
      }
      put(parent, key, side === "prefixes" ? affix + stringAt(parent, key) : stringAt(parent, key) + affix)
    })
}

/** Adds labels or annotations. */
export function addPairs(resources: readonly Resource[], pairs: Pairs | undefined, specs: readonly FieldSpec[]): void {
  const entries = Object.entries(pairs ?? {})
  if (entries.length === 0) return
  for (const resource of resources)
    visitFields(resource, specs, (parent, key) => {
      for (const [name, value] of entries) put(childOf(parent, key), name, value)
    })
}

export function setReplicas(
  resources: readonly Resource[],
  { name = "", count = 0 }: Replica,
  specs: readonly FieldSpec[],
): void {
  const found = resources.filter((resource) =>
    allIds(resource).some((id) => id.name === name && specs.some((spec) => isOfType(id, spec))),
  )
  const kinds = specs.map(({ kind, version, group }) => `${kind}.${version ?? "[noVer]"}.${group ?? "[noGrp]"}`)
  if (found.length === 0)
    throw commandError(`resource with name ${name} does not match a config with the following GVK [${kinds.join(" ")}]`)
  for (const resource of found) visitFields(resource, specs, (parent, key) => put(parent, key, count))
}

export function splitImage(reference: string): { name: string; tag: string; digest: string } {
  const [, name = "", tag = "", digest = ""] = /^([^@]*?)(?::([^:/@]*))?(?:@(.*))?$/s.exec(reference) ?? []
  return { name, tag, digest }
}

function changedImage(reference: string, change: Image): string {
  const current = splitImage(reference)
  const replacesVersion = Boolean(change.newTag || change.digest)
  const tag = replacesVersion ? change.newTag : current.tag + (change.tagSuffix ?? "")
  const digest = replacesVersion || change.tagSuffix ? change.digest : current.digest
  return `${change.newName || current.name}${tag ? `:${tag}` : ""}${digest ? `@${digest}` : ""}`
}

/** Changes images in every list of containers, wherever it is, and then in the fields of `specs`. */
export function setImage(resources: readonly Resource[], change: Image, specs: readonly FieldSpec[]): void {
  // The name is a regular expression.
  const pattern = compileRegexp(`${change.name ?? ""}(:[\\w.{}-]*)?(@sha256:[\\w.{}-]*)?`, commandError)
  const update = (parent: Fields, key: string): void => {
    const reference = own(parent, key)
    if (typeof reference === "string" && pattern.matches(reference)) put(parent, key, changedImage(reference, change))
  }
  const search = (value: unknown): void => {
    if (Array.isArray(value)) value.forEach(search)
    if (!isFields(value)) return
    for (const key of ["containers", "initContainers"])
      if (Array.isArray(value[key])) visitPath(value[key], { path: "image" }, update)
    Object.values(value).forEach(search)
  }
  for (const resource of resources.filter((each) => idOf(each).kind !== "CustomResourceDefinition")) {
    search(resource.object)
    visitFields(resource, specs, update)
  }
}
