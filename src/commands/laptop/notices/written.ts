import type { Pod } from "../../../core/api/kinds/core/pod/types.ts"
import { podSpecOf as findPodSpec } from "../../../core/api/pod-spec.ts"
import { listAt, textAt } from "../../../core/base/json-path.ts"
import { isObject, type JsonObject } from "../../../core/base/json.ts"
import type { Outcome, Request } from "../../../machine/terminal/effects.ts"
import type { NetworkRun } from "../../../machine/terminal/network/effects.ts"

/** An object as the API server stored it, and the request that wrote it. */
export interface Written {
  readonly request: Request
  readonly object: JsonObject
  readonly isNew: boolean
}

export const groupOf = (object: JsonObject): string => /^(.*)\//.exec(textAt(object, "apiVersion"))?.[1] ?? ""

export const ofKind = (objects: readonly JsonObject[], ...kinds: readonly string[]): readonly JsonObject[] =>
  objects.filter((object) => kinds.includes(textAt(object, "kind")))

/** Undefined unless the object is a Pod or a built-in workload. */
export const podSpecOf = (object: JsonObject): Pod["spec"] | undefined => findPodSpec(object) as Pod["spec"] | undefined

/** Lists a collection with the credentials of an earlier request. Undefined if that fails. */
export function* list({ endpoint, headers }: Request, path: string): NetworkRun<readonly JsonObject[] | undefined> {
  const request: Request = { endpoint, method: "GET", path, headers: { ...headers, accept: "application/json" } }
  const outcome = (yield { type: "http", request }) as Outcome
  return "error" in outcome || outcome.status !== 200 || !isObject(outcome.body)
    ? undefined
    : listAt(outcome.body, "items")
}
