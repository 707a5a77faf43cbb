// Reads the Pod specs of a manifest that has not been validated yet.
import { podSpecOf as findPodSpec } from "../../core/api/pod-spec.ts"
import { listAt, numberAt, textAt, valueAt } from "../../core/base/json-path.ts"
import { isObject, type Json, type JsonObject } from "../../core/base/json.ts"
import { approximate, parseQuantity } from "../../core/base/quantity.ts"

/** A part of a copy of the manifest, which may be changed in place. */
export type Draft = Record<string, Json>

export const podSpecOf = (object: JsonObject): Draft | undefined => findPodSpec(object)

export const containersOf = (spec: JsonObject): readonly Draft[] => [
  ...listAt(spec, "initContainers"),
  ...listAt(spec, "containers"),
]

/** A label that a Pod's node must have, with one of `values`, or with any value if there are none. */
interface NodeRequirement {
  readonly key: string
  readonly values: readonly string[]
  readonly replace: (values: readonly string[]) => void
}

export function nodeRequirementsOf(spec: Draft): readonly NodeRequirement[] {
  const selector: Draft = isObject(spec["nodeSelector"]) ? spec["nodeSelector"] : {}
  const affinity = ["affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution", "nodeSelectorTerms"]
  const expressions: readonly Draft[] = listAt(spec, ...affinity).flatMap((term) => listAt(term, "matchExpressions"))
  return [
    ...Object.keys(selector).map((key): NodeRequirement => ({
      key,
      values: [textAt(selector, key)],
      replace: ([value = ""]) => void (selector[key] = value),
    })),
    ...expressions
      .filter(({ operator }) => operator === "In" || operator === "Exists")
      .map((expression): NodeRequirement => ({
        key: textAt(expression, "key"),
        values: [expression["values"]].flat().filter((value) => typeof value === "string"),
        replace: (values) => void (expression["values"] = values),
      })),
  ]
}

/** What a workload's Pods request of a resource: each, and together. A limit stands in for a missing request. */
export function requestsOf(object: JsonObject, resource: string): { readonly each: number; readonly all: number } {
  const amounts = containersOf(podSpecOf(object) ?? {}).map((container) => {
    const amount = ["requests", "limits"].map((list) => valueAt(container, ["resources", list, resource])).find(Boolean)
    const quantity = typeof amount === "string" || typeof amount === "number" ? parseQuantity(amount) : undefined
    return quantity ? approximate(quantity) : 0
  })
  const each = amounts.reduce((sum, amount) => sum + amount, 0)
  return { each, all: each * (numberAt(object, "spec", "replicas") || 1) }
}
