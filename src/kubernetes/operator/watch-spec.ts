import { isObject, type Json } from "../../core/base/json.ts"
import { refusal, success, type Result } from "../../core/base/result.ts"
import { typeIn, type TypeMeta } from "./resources.ts"

/** An operator's `watch` export. */
export interface WatchSpec {
  /** The type that is reconciled. */
  readonly for: TypeMeta
  /** Types whose changes reconcile their controlling owner. */
  readonly owns: readonly TypeMeta[]
  readonly allNamespaces: boolean
}

const fields = ["for", "owns", "allNamespaces"]
const maxOwned = 20
const aType = 'a type such as { apiVersion: "apps/v1", kind: "Deployment" }'

export function parseWatchSpec(value: Json | undefined): Result<WatchSpec> {
  if (!isObject(value)) return refusal("the file must export an object named watch: export const watch = { for: TYPE }")
  const unknown = Object.keys(value).find((field) => !fields.includes(field))
  if (unknown !== undefined) return refusal(`watch.${unknown}: unknown field; expected ${fields.join(", ")}`)
  const { owns = [], allNamespaces = false } = value
  const primary = typeIn(value["for"])
  if (!primary) return refusal(`watch.for: expected ${aType}`)
  if (!Array.isArray(owns) || owns.length > maxOwned)
    return refusal(`watch.owns: expected an array of up to ${maxOwned} types`)
  const owned = (owns as readonly Json[]).map(typeIn)
  if (owned.includes(undefined)) return refusal(`watch.owns[${owned.indexOf(undefined)}]: expected ${aType}`)
  if (typeof allNamespaces !== "boolean") return refusal("watch.allNamespaces: expected true or false")
  return success({ for: primary, owns: owned as readonly TypeMeta[], allNamespaces })
}
