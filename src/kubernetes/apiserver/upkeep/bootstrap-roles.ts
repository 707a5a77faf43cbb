// When it starts, an API server creates the default roles and bindings, and restores what was removed from them.
// A real one sends itself a request for each. This one writes them in two etcd transactions, which keeps
// a cluster's start cheap; objects of one transaction share a resourceVersion.
import type { ApiObject } from "../../../core/api/meta.ts"
import { autoUpdateAnnotation, bootstrapPolicy } from "../../../core/api/rbac/bootstrap/index.ts"
import type { Binding, Role } from "../../../core/api/rbac/policy.ts"
import { uncovered } from "../../../core/api/rbac/rules.ts"
import { deepFreeze } from "../../../core/base/freeze.ts"
import { formatTime, instant } from "../../../core/base/instant.ts"
import type { Json } from "../../../core/base/json.ts"
import { plus } from "../../../core/base/time.ts"
import { uuid } from "../../../core/base/uuid.ts"
import { etcdResponseOf, sendEtcdRequest, isError } from "../../etcd/client.ts"
import type { Compare, Operation } from "../../etcd/transaction.ts"
import type { Delivery } from "../../../machine/net/rpc.ts"
import type { Context } from "../../../core/sim/types.ts"
import { etcdRetryDelay } from "../config.ts"
import { registryRoot } from "../resources.ts"
import type { ApiServerState } from "../state.ts"
import { revisionOf, toValue } from "../stored.ts"

export interface BootstrapTag {
  readonly type: "bootstrap-roles"
}

const tag: BootstrapTag = Object.freeze({ type: "bootstrap-roles" })

export function reconcileBootstrapRoles(state: ApiServerState, context: Context): void {
  const creationTimestamp = formatTime(instant(context.epochMicros + context.now))
  const word = (): number => context.draw("bootstrap uid", 2 ** 32)
  for (const objects of [bootstrapPolicy.roles, bootstrapPolicy.bindings]) {
    const compare: Compare[] = []
    const success: Operation[] = []
    for (const requested of objects) {
      const key = keyOf(requested)
      const found = state.caches[prefixOf(requested)]?.objects.get(key)
      const object = found ? restored(found, requested) : created(requested, word, creationTimestamp)
      if (!object) continue
      compare.push({ key, target: "mod", result: "=", operand: found ? revisionOf(found) : 0 })
      success.push({ type: "put", key, value: deepFreeze(toValue(object)) })
    }
    if (success.length > 0)
      sendEtcdRequest(context, state.net, state.etcd, { type: "txn", compare, success, failure: [] }, tag)
  }
}

/** The default roles and bindings as etcd stores them, by key. `word` returns 32 random bits, for their UIDs. */
export const storedBootstrapRoles = (
  word: () => number,
  creationTimestamp: string,
): readonly (readonly [string, Json])[] =>
  [...bootstrapPolicy.roles, ...bootstrapPolicy.bindings].map((requested) => [
    keyOf(requested),
    deepFreeze(toValue(created(requested, word, creationTimestamp))),
  ])

const prefixOf = ({ kind }: Role | Binding): string => `${registryRoot}${kind.toLowerCase()}s/`

function keyOf(object: Role | Binding): string {
  const { name, namespace } = object.metadata
  return prefixOf(object) + (namespace ? `${namespace}/${name}` : name)
}

const created = (requested: Role | Binding, word: () => number, creationTimestamp: string): Role | Binding => ({
  ...requested,
  metadata: { ...requested.metadata, uid: uuid([word(), word(), word(), word()]), creationTimestamp },
})

/** A default object with its missing rules or subjects added back; undefined if it needs no change. */
function restored(found: ApiObject, requested: Role | Binding): Role | Binding | undefined {
  if (found.metadata.annotations?.[autoUpdateAnnotation] === "false") return undefined
  return "roleRef" in requested ? restoredBinding(found as Binding, requested) : restoredRole(found as Role, requested)
}

function restoredRole(found: Role, requested: Role): Role | undefined {
  const { aggregationRule } = requested
  if (aggregationRule) return found.aggregationRule ? undefined : { ...found, aggregationRule }
  const rules = found.rules ?? []
  const missing = rules === requested.rules ? [] : uncovered(rules, requested.rules ?? [])
  return missing.length > 0 ? { ...found, rules: [...rules, ...missing] } : undefined
}

function restoredBinding(found: Binding, requested: Binding): Binding | undefined {
  const { roleRef, subjects = [] } = found
  if (roleRef.kind !== requested.roleRef.kind || roleRef.name !== requested.roleRef.name)
    return { ...requested, metadata: found.metadata }
  const missing = (requested.subjects ?? []).filter(
    (subject) =>
      !subjects.some(
        ({ kind, name, namespace }) =>
          kind === subject.kind && name === subject.name && namespace === subject.namespace,
      ),
  )
  return missing.length > 0 ? { ...found, subjects: [...subjects, ...missing] } : undefined
}

/** Retries if etcd was unavailable or another API server wrote first. */
export function onBootstrapResponse(
  context: Context,
  delivery: Extract<Delivery, { type: "response" | "failed" }>,
): void {
  const response = etcdResponseOf<"txn">(delivery)
  if (isError(response) || !response.succeeded)
    context.timer("bootstrap-roles", plus(context.now, etcdRetryDelay), { type: "apiserver/bootstrap-roles" })
}
