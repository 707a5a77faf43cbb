import { draftOf } from "../../../core/api/draft.ts"
import { nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { gatewayGroup } from "../../../kubernetes/addons/gateway/types.ts"
import type { Field } from "../../diagnosis/evidence.ts"
import { groupOf, isCustomVersion, kindOf, namespaceOf } from "../manifest.ts"
import { podSpecOf, podSpecPath, type Draft } from "../pod-specs.ts"
import type { Assumption, Choices } from "./contract.ts"

export const fieldIn = (object: JsonObject, path = ""): Field => ({
  kind: kindOf(object),
  name: nameOf(object),
  namespace: namespaceOf(object),
  path,
})

/** An object that has a Pod spec. */
export interface Workload {
  readonly object: Draft
  readonly spec: Draft
  /** A field of that spec. */
  readonly field: (path: string) => Field
}

/**
 * A manifest on its way to a cluster that it was not written for. An adaptation first states its assumption, and changes
 * something only if the reader has not withdrawn it:
 *
 *     if (preparation.assume({ id: "namespace/shop", … })) preparation.supply(namespace)
 */
export class Preparation {
  /** A copy of the manifest's own objects, which adaptations change in place. */
  objects: readonly Draft[]
  readonly supplied: Draft[] = []
  /** To run before anything is applied. */
  readonly commands: Set<string> = new Set()
  readonly choices: Choices
  readonly #assumptions = new Map<string, Assumption>()

  constructor(objects: readonly JsonObject[], choices: Choices) {
    this.objects = objects.map((object) => draftOf(object))
    this.choices = choices
  }

  get assumptions(): readonly Assumption[] {
    return [...this.#assumptions.values()]
  }

  get workloads(): readonly Workload[] {
    return this.objects.flatMap((object) => {
      const spec = podSpecOf(object)
      const field = (path: string): Field => fieldIn(object, [podSpecPath(object), path].filter(Boolean).join("."))
      return spec ? [{ object, spec, field }] : []
    })
  }

  /** A custom resource may share its kind's name with one of Kubernetes, and is not among them. */
  all(kind: string): readonly Draft[] {
    const isKubernetes = (version: string): boolean => !isCustomVersion(version) || groupOf(version) === gatewayGroup
    return this.objects.filter((object) => kindOf(object) === kind && isKubernetes(textAt(object, "apiVersion")))
  }

  /** Lists an assumption, or adds its fields to the one with its ID. Returns whether it holds. */
  assume(assumption: Assumption): boolean {
    const { id, fields, isSuspect } = assumption
    const known = this.#assumptions.get(id)
    this.#assumptions.set(
      id,
      known ? { ...known, fields: [...known.fields, ...fields], isSuspect: known.isSuspect || isSuspect } : assumption,
    )
    return this.choices[id] !== false
  }

  supply(...objects: readonly JsonObject[]): void {
    this.supplied.push(...objects)
  }

  leaveOut(object: JsonObject): void {
    this.objects = this.objects.filter((each) => each !== object)
  }
}
