import type { ResourceType } from "./resource-type.ts"

/** Looks up resource types by any of their names. */
export interface TypeNames<T extends ResourceType = ResourceType> {
  /**
   * Resolves a lowercase resource name as kubectl does, such as "po", "pods", "pod", "deploy.apps",
   * "deployments.v1.apps" or "pods.v1.". The first match wins.
   */
  byName(name: string): T | undefined
  /** Looks up a type by the `apiVersion` ("v1", "apps/v1") and `kind` that its objects carry. */
  byKind(apiVersion: string, kind: string): T | undefined
  /** The types in a category, such as "all". */
  inCategory(category: string): T[]
}

/** Whether a type is the first, and so the preferred, version of its resource. */
export const isPreferred = (type: ResourceType, types: readonly ResourceType[]): boolean =>
  types.find(({ group, plural }) => group === type.group && plural === type.plural) === type

/** Indexes types by name. The earlier type wins a collision, and a short name never hides another type's full name. */
export function nameTypes<T extends ResourceType>(types: readonly T[]): TypeNames<T> {
  const byKind = new Map<string, T>()
  const names = new Map<string, T>()
  const register = (name: string, type: T): unknown => names.has(name) || names.set(name, type)
  const registerAll = (name: string, type: T): void => {
    const { group, version } = type
    register(name, type)
    if (group) register(`${name}.${group}`, type)
    register(`${name}.${version}.${group}`, type)
  }
  for (const type of types) {
    const { apiVersion, kind, plural, singular } = type
    if (!byKind.has(`${apiVersion} ${kind}`)) byKind.set(`${apiVersion} ${kind}`, type)
    for (const name of [plural, singular, kind.toLowerCase()]) registerAll(name, type)
  }
  for (const type of types) for (const name of type.shortNames) registerAll(name, type)
  return {
    byName: (name) => names.get(name),
    byKind: (apiVersion, kind) => byKind.get(`${apiVersion} ${kind}`),
    inCategory: (category) => types.filter((type) => type.categories.includes(category) && isPreferred(type, types)),
  }
}
