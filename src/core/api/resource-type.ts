import type { GroupVersionKind } from "./meta.ts"

/** The discovery information that a client needs to request a kind's objects. */
export type ResourceType = GroupVersionKind & {
  /** The group and version as objects carry them, such as "v1" or "apps/v1". */
  readonly apiVersion: string
  readonly plural: string
  readonly singular: string
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  readonly namespaced: boolean
  readonly verbs: readonly string[]
  /** Subresource names, such as "status", "scale" and "binding". */
  readonly subresources: readonly string[]
}
