import { assert } from "../base/assert.ts"
import type { Kind } from "./kind.ts"
import { nameTypes, type TypeNames } from "./type-names.ts"

/**
 * The kinds that a server serves, in discovery order (a group's preferred version first). Immutable: adding a CRD
 * creates a new one with {@link Registry.with}.
 */
export interface Registry extends TypeNames<Kind> {
  readonly kinds: readonly Kind[]
  byResource(group: string, version: string, plural: string): Kind | undefined
  /** The kinds of one group version, possibly none. */
  inGroupVersion(group: string, version: string): Kind[]
  /** This registry with more kinds; a kind of the same group, version and plural is replaced. */
  with(more: readonly Kind[]): Registry
  without(removed: readonly Kind[]): Registry
}

export function createRegistry(kinds: readonly Kind[]): Registry {
  const resources = new Map(kinds.map((kind) => [resourceKey(kind), kind]))
  const names = nameTypes(kinds)
  assert(
    resources.size === kinds.length &&
      new Set(kinds.map(({ apiVersion, kind }) => `${apiVersion} ${kind}`)).size === kinds.length,
    "each kind is registered once",
  )
  const remove = (removed: readonly Kind[]): Kind[] => {
    const keys = new Set(removed.map(resourceKey))
    return kinds.filter((kind) => !keys.has(resourceKey(kind)))
  }
  return {
    ...names,
    kinds,
    byResource: (group, version, plural) => resources.get(`${group}/${version}/${plural}`),
    inGroupVersion: (group, version) => kinds.filter((kind) => kind.group === group && kind.version === version),
    with: (more) => createRegistry([...remove(more), ...more]),
    without: (removed) => createRegistry(remove(removed)),
  }
}

const resourceKey = ({ group, version, plural }: Kind): string => `${group}/${version}/${plural}`
