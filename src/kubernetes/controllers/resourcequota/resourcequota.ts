import type { Instant } from "../../../core/base/instant.ts"
import { keyOf, type ApiObject } from "../../../core/api/meta.ts"
import { objectPath } from "../../../core/api/path.ts"
import type { Counter } from "../../../core/api/rules/quota-counter.ts"
import { counterOf } from "../../../core/api/rules/quota-counters.ts"
import { limitedBy, sameAmounts, usedOf, type Quota } from "../../../core/api/rules/quotas.ts"
import { compareQuantity, quantityOf } from "../../../core/base/quantity.ts"
import { minutes, nextOnGrid } from "../../../core/base/time.ts"
import { readOf, settled, sources, type Controller, type Source } from "../runtime/contract.ts"

/** The period of full recalculations. */
const period = minutes(5)

const counterFor = (source: Source): Counter | undefined => counterOf(sources[source].group, sources[source].plural)
const counted = (Object.keys(sources) as Source[]).filter(counterFor)
const sourceOf = new Map(counted.map((source) => [counterFor(source), source]))

/**
 * The resource quota controller: writes a quota's hard limits and usage to its status. The API server's admission
 * plugin counts new usage itself, so a quota is reconciled only when it is created or its limits change, when usage
 * drops, and every five minutes. Upstream: pkg/controller/resourcequota.
 */
export const resourceQuota: Controller = {
  name: "resourcequota",
  account: "resourcequota-controller",
  qps: 20,
  burst: 30,
  workers: 5,
  watches: counted,
  wakes({ source, key, object, before }, view) {
    if (view.count("resourceQuotas") === 0) return []
    const isNew =
      source === "resourceQuotas" &&
      object &&
      !sameAmounts((object as Quota).spec?.hard, (before as Quota | undefined)?.spec?.hard)
    const counter = counterFor(source)
    const quotas =
      before && counter
        ? view
            .inNamespace<Quota>("resourceQuotas", before.metadata.namespace ?? "")
            .filter(({ status }) => limitedBy(status?.hard ?? {}, counter).length > 0)
        : []
    const isLess = before && counter && quotas.length > 0 && usesLess(counter, before, object, view.instant)
    // Upstream's RequiresQuotaReplenish compares pointers, so every update of a claim counts.
    const needsRecount = isLess || source === "persistentVolumeClaims"
    return [...(isNew ? [key] : []), ...(needsRecount ? quotas.map(keyOf) : [])]
  },
  reconcile(key, view) {
    const quota = view.get<Quota>("resourceQuotas", key)
    if (!quota) return settled
    const { name, namespace = "" } = quota.metadata
    const hard = quota.spec?.hard ?? {}
    const used = usedOf(quota, (counter) => view.inNamespace(sourceOf.get(counter) as Source, namespace), view.instant)
    const read = [readOf(quota)]
    if (sameAmounts(hard, quota.status?.hard) && sameAmounts(used, quota.status?.used)) {
      return {
        type: "wait",
        until: nextOnGrid(view.beganAt, period, view.now),
        why: "resourcequota/next-look",
        about: { name },
        read,
      }
    }
    const body = { ...quota, status: { hard, used } }
    const about = {
      name,
      used: Object.entries(used)
        .map(([each, amount]) => `${each}=${amount}`)
        .join(", "),
    }
    return {
      type: "write",
      writes: [
        {
          method: "PUT",
          path: objectPath(sources.resourceQuotas, namespace, name, "status"),
          body,
          sees: { source: "resourceQuotas" },
        },
      ],
      because: { say: "resourcequota/status", about, read },
    }
  },
}

/** Whether a change lowers an object's usage, for example because it was deleted or has terminated. */
function usesLess(counter: Counter, before: ApiObject, object: ApiObject | undefined, now: Instant): boolean {
  const usage = object ? counter.usage(object, now) : {}
  return Object.entries(counter.usage(before, now)).some(
    ([name, amount]) => compareQuantity(usage[name] ?? quantityOf(0), amount) < 0,
  )
}
