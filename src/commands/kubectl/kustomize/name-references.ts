// After objects are renamed, the fields that refer to them follow. Upstream: Kustomize's nameReference transformer.
import { commandError } from "../../../machine/command-kit/errors.ts"
import { isFields, put, stringAt, type Fields } from "../../../machine/command-kit/mutable.ts"
import { isOfType, visitFields, visitPath } from "./field-specs.ts"
import type { NameReference } from "./kustomization.ts"
import { effectiveNamespace, idOf, idText, isClusterScoped, type Resource } from "./resource.ts"

export function updateReferences(resources: readonly Resource[], references: readonly NameReference[]): void {
  for (const reference of references) {
    const renamed = resources.filter(({ previousIds }) => previousIds.some((id) => isOfType(id, reference)))
    if (renamed.length === 0) continue
    for (const referrer of resources)
      visitFields(referrer, reference.fieldSpecs ?? [], (parent, key, { path = "" }) => {
        if (path.endsWith("roleRef/name") && (parent["kind"] ?? reference.kind) !== reference.kind) return
        const candidates = renamed.filter((resource) => isVisible(resource, referrer))
        const follow = (value: unknown): unknown => {
          if (Array.isArray(value)) return value.map(follow)
          if (isFields(value)) return followObjectReference(value, candidates, referrer)
          const target = typeof value === "string" ? choose(value, candidates, referrer) : undefined
          return target ? idOf(target).name : value
        }
        if (Object.hasOwn(parent, key)) put(parent, key, follow(parent[key]))
      })
  }
}

function isVisible(target: Resource, referrer: Resource): boolean {
  const [to, from] = [idOf(target), idOf(referrer)]
  if (isClusterScoped(to) || isClusterScoped(from) || effectiveNamespace(to) === effectiveNamespace(from)) return true
  // A RoleBinding also sees the ServiceAccounts in the namespaces that its subjects name.
  let isNamed = false
  if (to.kind === "ServiceAccount" && from.kind === "RoleBinding")
    visitPath(referrer.object, { path: "subjects/namespace" }, (subject) => {
      isNamed ||= subject["kind"] === "ServiceAccount" && subject["namespace"] === to.namespace
    })
  return isNamed
}

/** A reference with a name and perhaps a namespace, such as a subject of a binding. */
function followObjectReference(reference: Fields, candidates: readonly Resource[], referrer: Resource): Fields {
  const namespace = stringAt(reference, "namespace")
  const originally = candidates.filter(({ previousIds: [id] }) => id && effectiveNamespace(id) === namespace)
  const currently = candidates.filter((each) => namespace === "" || effectiveNamespace(idOf(each)) === namespace)
  const target = choose(stringAt(reference, "name"), originally.length > 0 ? originally : currently, referrer)
  if (!target) return reference
  const id = idOf(target)
  return { ...reference, name: id.name, ...(id.namespace === "" ? {} : { namespace: id.namespace }) }
}

function endAlike(a: readonly string[], b: readonly string[], allowEmpty: boolean): boolean {
  const length = Math.min(a.length, b.length)
  if (length === 0) return allowEmpty || a.length === b.length
  return a.slice(-length).join("/") === b.slice(-length).join("/")
}

/** The object that was once called `name`. If a base is used twice, it is the one that was renamed like the referrer. */
function choose(name: string, candidates: readonly Resource[], referrer: Resource): Resource | undefined {
  let found = candidates.filter(({ previousIds }) => previousIds.some((id) => id.name === name))
  for (const allowEmpty of [true, false]) {
    if (found.length <= 1) break
    found = found.filter(
      ({ prefixes, suffixes }) =>
        endAlike(prefixes, referrer.prefixes, allowEmpty) && endAlike(suffixes, referrer.suffixes, allowEmpty),
    )
  }
  if (new Set(found.map((each) => idOf(each).name)).size > 1)
    throw commandError(`found multiple possible referrals: ${found.map((each) => idText(idOf(each))).join(", ")}`)
  return found[0]
}
