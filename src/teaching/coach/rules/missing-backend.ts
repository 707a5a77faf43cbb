import type { JsonObject } from "../../../core/base/json.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { givenIn } from "../lesson.ts"
import { changesOf, named, namesOf, objectsNamed, type Change } from "../objects.ts"
import { advice, type Rule } from "../situation.ts"
import { nearest } from "../../../core/base/spelling.ts"

/** The Services that an Ingress or a Gateway API route sends requests to. */
function backendsOf({ type, object, namespace }: Change): readonly { name: string; namespace: string }[] {
  const rules = listAt(object, "spec", "rules")
  if (type.kind === "Ingress")
    return [
      textAt(object, "spec", "defaultBackend", "service", "name"),
      ...rules
        .flatMap((rule) => listAt(rule, "http", "paths"))
        .map((path) => textAt(path, "backend", "service", "name")),
    ].flatMap((name) => (name === "" ? [] : { name, namespace }))
  if (type.group !== "gateway.networking.k8s.io") return []
  const isService = (ref: JsonObject): boolean => (ref["kind"] ?? "Service") === "Service" && !ref["group"]
  return rules
    .flatMap((rule) => listAt(rule, "backendRefs"))
    .filter(isService)
    .map((ref) => ({ name: textAt(ref, "name"), namespace: textAt(ref, "namespace") || namespace }))
}

/** The API server accepts an Ingress or a route whose Service does not exist. In a task, the check says so. */
export const missingBackend: Rule = (situation) => {
  if (situation.lesson?.goal || givenIn(situation).length > 0) return undefined
  for (const change of changesOf(situation))
    for (const { name, namespace } of backendsOf(change)) {
      const services = namesOf(objectsNamed(situation, "services", namespace))
      if (services.includes(name)) continue
      const meant = nearest(name, services)
      return advice(
        `${named(change)} has the backend \`${name}\`, but the namespace \`${namespace}\` has no Service of that name.${meant ? ` Did you mean \`${meant}\`?` : ""}`,
      )
    }
  return undefined
}
