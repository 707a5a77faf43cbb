// Turns the objects of a running cluster into a manifest that creates them in a new one.
import { stringify } from "yaml"
import type { JsonObject } from "../../../core/base/json.ts"
import { manifestStyle, portable } from "../../../core/base/portable-object.ts"
import { textAt } from "../../../core/base/json-path.ts"

/** What others depend on comes first, and what could refuse the others last. */
const earlyKinds = [
  "Namespace",
  "CustomResourceDefinition",
  "PriorityClass",
  "StorageClass",
  "ServiceAccount",
  "LimitRange",
  "ResourceQuota",
  "ConfigMap",
  "Secret",
  "PersistentVolume",
]

function rankOf(object: JsonObject): number {
  const kind = textAt(object, "kind")
  if (earlyKinds.includes(kind)) return earlyKinds.indexOf(kind)
  return earlyKinds.length + (/^(Validating|Mutating)/.test(kind) ? 1 : 0)
}

export const manifestOfObjects = (objects: readonly JsonObject[]): string =>
  objects
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .map((object) => stringify(portable(object), manifestStyle))
    .join("---\n")
