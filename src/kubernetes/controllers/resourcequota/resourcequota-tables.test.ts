import { parseInstant, type Instant } from "../../../core/base/instant.ts"
import type { ApiObject } from "../../../core/api/meta.ts"
import type { Counter, Scope, Usage } from "../../../core/api/rules/quota-counter.ts"
import { counterOf } from "../../../core/api/rules/quota-counters.ts"
import { sameAmounts, usedOf, type Quota } from "../../../core/api/rules/quotas.ts"
import type { ResourceList } from "../../../core/api/rules/resources.ts"
import { formatQuantity } from "../../../core/base/quantity.ts"
import { describeRows, type RowCheckers, type Row } from "../../../dev/testing/tables.ts"

/** When upstream's tests were recorded. */
const now = parseInstant("2026-11-20T19:21:44Z") as Instant
const [pods, services, claims] = ["pods", "services", "persistentvolumeclaims"].map(
  (plural) => counterOf("", plural) as Counter,
) as [Counter, Counter, Counter]

/** Adds `metadata` to an object from upstream's test table, which omits empty fields. */
const objectOf = (value: unknown): ApiObject => ({ metadata: { name: "" }, ...(value as object) }) as ApiObject
const listOf = (usage: Usage): ResourceList =>
  Object.fromEntries(Object.entries(usage).map(([name, amount]) => [name, formatQuantity(amount)]))

const usageOf =
  (counter: Counter, of: string) =>
  (row: Row): boolean =>
    sameAmounts(listOf(counter.usage(objectOf(row[of]), now)), row["usage"])

/** The default for rows that list no scopes: all Pod scopes. */
const everyScope = ["Terminating", "NotTerminating", "BestEffort", "NotBestEffort", "CrossNamespacePodAffinity"].map(
  (scopeName) => ({ scopeName, operator: "" }),
)

const matching = (counter: Counter, object: unknown, { selectors = everyScope, wantSelectors }: Columns): boolean =>
  JSON.stringify(selectors.filter((scope) => counter.isIn?.(scope, objectOf(object)))) === JSON.stringify(wantSelectors)

/** The fields of upstream's test rows that these checks read. Each row has only some of them. */
interface Columns {
  readonly quota: object
  readonly items: readonly ApiObject[]
  readonly status: { readonly used?: ResourceList }
  readonly errorGVR: { readonly Resource: string }
  readonly selectors?: readonly Scope[]
  readonly wantSelectors: readonly Scope[]
  readonly required: readonly string[]
}
const columnsOf = (row: Row): Columns => row as unknown as Columns

const checks: RowCheckers = {
  TestSyncResourceQuota(row) {
    const { quota, items, status, errorGVR } = columnsOf(row)
    if (errorGVR.Resource) return undefined
    return sameAmounts(
      usedOf(objectOf(quota) as Quota, (counter) => (counter === pods ? items : []), now),
      status.used,
    )
  },
  TestPodEvaluatorUsage: (row) => (JSON.stringify(row).includes("deviceclass") ? undefined : usageOf(pods, "pod")(row)),
  TestPodEvaluatorUsageResourceResize: usageOf(pods, "pod"),
  TestServiceEvaluatorUsage: usageOf(services, "service"),
  TestPersistentVolumeClaimEvaluatorUsage: usageOf(claims, "pvc"),
  TestPersistentVolumeClaimEvaluatorMatchingScopes: (row) => matching(claims, row["claim"], columnsOf(row)),
  TestPersistentVolumeClaimEvaluatorMatchingResources: (row) =>
    (row["items"] as unknown as string[]).every((name) => claims.counts(name)),
  TestPodEvaluatorMatchingScopes: (row) => matching(pods, row["pod"], columnsOf(row)),
  TestPodConstraintsFunc: (row) => (pods.missing?.(objectOf(row["pod"]), columnsOf(row).required) ?? "") === row["err"],
}

/**
 * Rows that are known to fail. During a Pod resize, quota here counts the Pod's spec, whereas upstream counts the
 * larger of spec and status.
 */
const knownFailures = [2, 3].map((row) => `quota_v1_evaluator_core/TestPodEvaluatorUsageResourceResize/${row}`)

describeRows(
  "resource-quota",
  checks,
  [
    // Tests of upstream's queues and configuration, and of device claims, which are not simulated.
    "TestAddQuota",
    "TestAdmitLimitedScopeWithCoverQuota",
    "TestResourceClaimEvaluatorUsage",
    "TestResourceClaimEvaluatorMatchingResources",
    "TestResourceClaimEvaluatorHandles",
    // Tests of helper functions whose logic is inlined here.
    "TestPodEvaluatorHandles",
    "TestPodEvaluatorUsageStats",
    "TestPersistentVolumeClaimEvaluatorHandles",
    "TestServiceConstraintsFunc",
    "TestServiceEvaluatorHandles",
  ],
  knownFailures,
)
