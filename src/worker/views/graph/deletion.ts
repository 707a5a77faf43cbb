// An object that is being deleted keeps its last status, such as Bound, until its finalizers are removed.
import type { ApiObject } from "../../../core/api/meta.ts"
import type { GraphObject } from "../../protocol/diagram.ts"
import { pluralOf, type ObjectIndex } from "./object-index.ts"

const terminating = "Terminating"

/** What a deletion replaces on the card of any kind. */
export function deletionOf({ metadata }: ApiObject, status: GraphObject["status"]): Partial<GraphObject> {
  if (!metadata.deletionTimestamp) return {}
  const saysSo = typeof status === "string" && status.startsWith(terminating)
  return saysSo ? {} : { look: "terminating", status: terminating, count: terminating }
}

export function terminatingFrames({ all }: ObjectIndex): readonly string[] {
  const keys: string[] = []
  for (const [key, { metadata }] of all)
    if (metadata.deletionTimestamp && ["nodes", "namespaces"].includes(pluralOf(key))) keys.push(key)
  return keys
}
