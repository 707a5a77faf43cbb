import { instant } from "../base/instant.ts"
import type { Kind } from "./kind.ts"
import type { ApiObject } from "./meta.ts"
import { assert } from "../base/assert.ts"

/**
 * The cell that `kubectl get` prints for an object under a heading. Do not use it for age columns, because it does not
 * know the current time.
 */
export function cellOf<T extends ApiObject>(kind: Kind<T>, heading: string, object: T): string {
  const column = kind.columns.find(({ name }) => name === heading)
  assert(column, `${kind.kind} has no column ${heading}`)
  const cell = column.of(object, instant(0))
  return typeof cell === "string" ? cell : JSON.stringify(cell)
}
