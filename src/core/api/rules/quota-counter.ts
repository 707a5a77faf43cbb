import type { Quantity } from "../../base/quantity.ts"
import type { Instant } from "../../base/instant.ts"
import type { ApiObject } from "../meta.ts"

/** Amounts by quota resource name. */
export type Usage = Readonly<Record<string, Quantity>>

/** A scope that restricts which objects a quota applies to. */
export interface Scope {
  readonly scopeName: string
  readonly operator: string
  readonly values?: readonly string[]
}

/** How quotas count the objects of one resource. */
export interface Counter {
  /** Whether this quota resource name applies to these objects. */
  counts(name: string): boolean
  usage(object: ApiObject, now: Instant): Usage
  /** Whether an object is in a scope. Without this method, it is in none. */
  isIn?(scope: Scope, object: ApiObject): boolean
  /**
   * Describes the fields that an object must set because the quota limits the resources in `names`. Undefined if none
   * is missing.
   */
  missing?(object: ApiObject, names: readonly string[]): string | undefined
  /** The subresources whose updates can increase an object's usage. "" stands for the object itself. */
  readonly growsBy: readonly string[]
}

/**
 * Whether a scope's operator and values match an object whose PriorityClass or VolumeAttributesClass names are
 * `classes`.
 */
export function selects({ operator, values = [] }: Scope, classes: readonly string[]): boolean {
  switch (operator) {
    case "Exists":
      return classes.length > 0
    case "DoesNotExist":
      return classes.length === 0
    case "In":
      return classes.some((name) => values.includes(name))
    case "NotIn":
      return classes.length === 0 || classes.some((name) => !values.includes(name))
    default:
      return false
  }
}
