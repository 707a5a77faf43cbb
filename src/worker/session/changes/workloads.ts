import type { JsonObject } from "../../../core/base/json.ts"
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import { isDeclared, type StoredObjects } from "../../../world/changes/objects.ts"
import { mappingAt, podOf } from "../../../world/scenarios/preserve/inventory.ts"

/** The workloads among these objects, and those that the others configure, select or scale. */
export function workloadsOf(keys: readonly string[], objects: StoredObjects): readonly string[] {
  const others = [...objects].filter(([key, object]) => keys.includes(key) && podOf(object) === undefined)
  return [...objects]
    .filter(([, object]) => podOf(object) !== undefined && isDeclared(object))
    .filter(([key, workload]) => keys.includes(key) || others.some(([, other]) => appliesTo(other, workload)))
    .map(([key]) => key)
}

function appliesTo(object: JsonObject, workload: JsonObject): boolean {
  if (textAt(object, "metadata", "namespace") !== textAt(workload, "metadata", "namespace")) return false
  const labels = mappingAt(workload, "spec", "template", "metadata", "labels")
  const isSelected = [["selector"], ["selector", "matchLabels"], ["podSelector", "matchLabels"]]
    .map((path) => Object.entries(mappingAt(object, "spec", ...path)))
    .some((selector) => selector.length > 0 && selector.every(([name, value]) => labels[name] === value))
  const isNamed = JSON.stringify(podOf(workload)).includes(`:"${nameOf(object)}"`)
  return isSelected || isNamed || textAt(object, "spec", "scaleTargetRef", "name") === nameOf(workload)
}
