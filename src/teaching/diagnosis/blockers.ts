import { crdLifecycle } from "../../core/api/custom-resources/definition-lifecycle.ts"
import { builtinRegistry } from "../../core/api/kinds/index.ts"
import type { ApiObject } from "../../core/api/meta.ts"
import { nameOf, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { gatewayGroup } from "../../kubernetes/addons/gateway/types.ts"
import type { Reason } from "./cause.ts"
import type { ClusterSnapshot } from "./facts/snapshot.ts"
import type { DiagnosisContext, Rule, Subject } from "./rule.ts"
import { rules } from "./rules/index.ts"

/**
 * Finds what keeps an object from its desired state, from the current state alone. Empty if nothing does, or if the
 * object does not exist. `subject` is an object key. Nested reasons are those of the objects that it waits for.
 */
export const blockersOf = (subject: string, snapshot: ClusterSnapshot): readonly Reason[] =>
  contextOf(snapshot).blockersOf(subject)

/** It remembers what it has read and found, so it is valid for one moment only. */
export function contextOf(snapshot: ClusterSnapshot): DiagnosisContext {
  const lists = new Map<string, readonly JsonObject[]>()
  const found = new Map<string, readonly Reason[]>()
  // Owners and dependents can wait for each other. A result that was cut short by such a cycle is not remembered.
  const visiting = new Set<string>()
  let cycles = 0
  const ctx: DiagnosisContext = {
    ...snapshot,
    list(plural, namespace) {
      const key = `${plural}/${namespace ?? ""}`
      const objects = lists.get(key) ?? snapshot.list(plural, namespace)
      lists.set(key, objects)
      return objects
    },
    blockersOf(key) {
      if (visiting.has(key)) {
        cycles++
        return []
      }
      const cyclesBefore = cycles
      visiting.add(key)
      const reasons = found.get(key) ?? applyRules(subjectOf(key, snapshot), ctx)
      visiting.delete(key)
      if (cycles === cyclesBefore) found.set(key, reasons)
      return reasons
    },
  }
  return ctx
}

const applyRules = (subject: Subject | undefined, ctx: DiagnosisContext): readonly Reason[] =>
  subject ? rules.flatMap((rule) => (applies(rule, subject) ? rule.reasons(subject, ctx) : [])) : []

/** A custom kind may have the name of a built-in one, and then has nothing else in common with it. */
const applies = ({ kinds }: Rule, { kind }: Subject): boolean =>
  kinds === "all" || (kinds.includes(kind.kind) && (!kind.defined || kind.group === gatewayGroup))

export function subjectOf(key: string, snapshot: ClusterSnapshot): Subject | undefined {
  const plural = key.slice(0, Math.max(0, key.indexOf("/")))
  const definition = snapshot.object(`customresourcedefinitions/${plural}`) as ApiObject | undefined
  const kind = (definition ? crdLifecycle.extend(builtinRegistry, [definition]) : builtinRegistry).byName(plural)
  const object = kind && snapshot.object(key)
  return kind && object
    ? { key, kind, object, name: nameOf(object), namespace: textAt(object, "metadata", "namespace") }
    : undefined
}
