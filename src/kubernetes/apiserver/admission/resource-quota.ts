import type { Status } from "../../../core/api/meta.ts"
import type { Counter } from "../../../core/api/rules/quota-counter.ts"
import { counterOf } from "../../../core/api/rules/quota-counters.ts"
import { charge, type Quota } from "../../../core/api/rules/quotas.ts"
import { isFailure } from "../../../core/api/status.ts"
import { prefixEnd } from "../../../core/base/table.ts"
import type { KeyValue } from "../../etcd/key-value.ts"
import { callEtcd, cachedList, type RequestFlow } from "../server-calls.ts"
import { registryRoot } from "../resources.ts"
import { objectOf, toValue } from "../stored.ts"
import { refuse, type AdmissionPlugin, type Attributes } from "./plugin.ts"

/**
 * Rejects writes that would exceed a namespace's quotas, and charges admitted writes immediately. As upstream, a write
 * that fails later stays charged until the quota controller recalculates usage.
 * https://kubernetes.io/docs/concepts/policy/resource-quotas/
 */
export const resourceQuota: AdmissionPlugin = {
  name: "ResourceQuota",
  handles: ({ namespace, operation, subresource }) =>
    namespace !== "" && (operation === "UPDATE" || (operation === "CREATE" && subresource === "")),
  *validate(attributes) {
    const from = `${registryRoot}resourcequotas/${attributes.namespace}/`
    const { objects } = yield* cachedList(from)
    if (objects.length === 0) return undefined
    const {
      operation,
      subresource,
      resource: {
        name: { group, resource },
      },
    } = attributes
    const counter = counterOf(group, resource)
    return counter && (operation === "CREATE" || counter.growsBy.includes(subresource))
      ? yield* chargeAll(attributes, counter, from)
      : undefined
  },
}

/**
 * Charges the write to every ResourceQuota under the etcd prefix `from` whose usage it changes. Each pass checks all
 * quotas that are not yet charged and then updates one, so nothing is charged if any quota rejects the write in the
 * first pass. A conflict repeats the pass. One of the concurrent writers always succeeds, so the loop terminates.
 */
function* chargeAll(attributes: Attributes, counter: Counter, from: string): RequestFlow<Status | undefined> {
  const charged = new Set<string>()
  for (;;) {
    const existing = yield* callEtcd({ type: "range", key: from, rangeEnd: prefixEnd(from) })
    if (isFailure(existing)) return existing
    const due: { readonly found: KeyValue; readonly quota: Quota }[] = []
    for (const found of existing.kvs.filter(({ key }) => !charged.has(key))) {
      const quota = objectOf(found) as Quota
      const used = charge(quota, counter, attributes)
      if (!used.ok) return refuse(attributes, used.error)
      if (used.value) due.push({ found, quota: { ...quota, status: { ...quota.status, used: used.value } } })
    }
    const [first] = due
    if (!first || attributes.dryRun) return undefined
    const { key, modRevision } = first.found
    const response = yield* callEtcd({
      type: "txn",
      compare: [{ key, target: "mod", result: "=", operand: modRevision }],
      success: [{ type: "put", key, value: toValue(first.quota) }],
      failure: [],
    })
    if (isFailure(response)) return response
    if (response.succeeded && due.length === 1) return undefined
    if (response.succeeded) charged.add(key)
  }
}
