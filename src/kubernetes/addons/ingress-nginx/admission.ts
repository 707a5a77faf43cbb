// The controller's validating webhook. The real one also checks the annotations and the nginx.conf that would result.
import type { JsonObject } from "../../../core/base/json.ts"
import { isCanary } from "./canary.ts"
import { isSameLocation, rulesOf, type Ingress } from "./ingress.ts"

const keyOf = ({ metadata }: Ingress): string => `${metadata.namespace}/${metadata.name}`

/** Refuses an Ingress that repeats another's host and path, unless one is the other's canary. */
export function admitIngress(ingress: Ingress, existing: readonly Ingress[]): JsonObject {
  const rivals = existing.filter((other) => keyOf(other) !== keyOf(ingress) && isCanary(other) === isCanary(ingress))
  const taken = rivals.flatMap(rulesOf).find((rule) => rulesOf(ingress).some((own) => isSameLocation(own, rule)))
  if (!taken) return { allowed: true }
  const message = `host "${taken.host || "_"}" and path "${taken.path.path || "/"}" is already defined in ingress ${keyOf(taken.ingress)}`
  return { allowed: false, status: { code: 400, reason: "BadRequest", message } }
}
