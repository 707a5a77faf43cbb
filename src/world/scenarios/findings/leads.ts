import { nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { NoValue } from "../../../core/cel/values.ts"
import type { EvalContext } from "../conditions/eval-context.ts"
import { kindOf } from "../conditions/objects.ts"
import type { Lead } from "./contract.ts"

/** Points "Why?" at an object. */
export function leadsTo({ reader: { store } }: EvalContext, object: JsonObject | undefined): readonly Lead[] {
  const kind = store && object && kindOf(store, textAt(object, "kind"))
  if (!kind || kind instanceof NoValue) return []
  const resource = kind.defined ? `${kind.plural}.${kind.group}` : kind.plural
  return [
    {
      type: "object",
      key: [resource, textAt(object, "metadata", "namespace"), nameOf(object)].filter(Boolean).join("/"),
    },
  ]
}
