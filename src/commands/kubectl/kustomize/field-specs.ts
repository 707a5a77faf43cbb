// Field specs tell the transformers which fields of which kinds to change.
import { isFields, own, put, type Fields } from "../../../machine/command-kit/mutable.ts"
import type { FieldSpec, TypeSelector } from "./kustomization.ts"
import { idOf, type Resource, type ResourceId } from "./resource.ts"

type Visitor = (parent: Fields, key: string, spec: FieldSpec) => void

export const isOfType = (id: ResourceId, { group, version, kind }: TypeSelector): boolean =>
  (!kind || kind === id.kind) && (!group || group === id.group) && (!version || version === id.version)

/** Calls `visit` with the parent and key of each field of a resource that one of `specs` names. */
export function visitFields(resource: Resource, specs: readonly FieldSpec[], visit: Visitor): void {
  const id = idOf(resource)
  for (const spec of specs) if (isOfType(id, spec)) visitPath(resource.object, spec, visit)
}

/**
 * Follows a path such as `spec/containers/image`, and enters the lists on the way. With `create`, missing maps are added,
 * except for segments that end in `[]`, which are lists.
 */
export function visitPath(root: unknown, spec: FieldSpec, visit: Visitor): void {
  const walk = (parent: unknown, segments: readonly string[]): void => {
    if (Array.isArray(parent)) for (const item of parent) walk(item, segments)
    if (!isFields(parent)) return
    const [segment = "", ...rest] = segments
    const key = segment.replace(/\[\]$/, "")
    if ((own(parent, key) ?? null) === null) {
      if (key !== segment && Object.hasOwn(parent, key)) put(parent, key, [])
      if (!spec.create || key !== segment) return
      if (rest.length > 0) put(parent, key, {})
    }
    if (rest.length === 0) visit(parent, key, spec)
    else walk(parent[key], rest)
  }
  walk(root, segmentsOf(spec))
}

const segmentsOf = ({ path = "" }: FieldSpec): string[] =>
  path
    .replace(/^\//, "")
    .split(/(?<!\\)\//)
    .map((segment) => segment.replaceAll("\\/", "/"))

/**
 * Adds the specs that name a new field, and sorts those for all kinds last. As in Kustomize, one for all kinds is left
 * out if its path is listed for a single kind already.
 */
export function mergeSpecs(known: readonly FieldSpec[], more: readonly FieldSpec[] = []): FieldSpec[] {
  const merged = [...known]
  for (const spec of more) {
    const covers = (other: FieldSpec): boolean =>
      other.path === spec.path && (["group", "version", "kind"] as const).every((f) => !spec[f] || spec[f] === other[f])
    if (!merged.some(covers)) merged.push(spec)
  }
  return merged.toSorted((a, b) => Number(!a.kind) - Number(!b.kind))
}
