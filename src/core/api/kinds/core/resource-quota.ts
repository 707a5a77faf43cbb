import type { IResourceQuota } from "kubernetes-models/v1"
import { equalJson } from "../../../base/json.ts"
import { invalid, required, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isCounted } from "../../rules/quota-counters.ts"
import { isQuotaResource, resourceAmount, resourceName, type ResourceList } from "../../rules/resources.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { internalForm } from "../internal-form.ts"

type Quota = Served<IResourceQuota>
type Spec = NonNullable<Quota["spec"]>
type Requirement = NonNullable<NonNullable<Spec["scopeSelector"]>["matchExpressions"]>[number]

export const resourceQuota = defineKind<Quota>({
  kind: "ResourceQuota",
  version: "v1",
  plural: "resourcequotas",
  shortNames: ["quota"],
  subresources: ["status"],
  columns: [
    nameColumn,
    { name: "Request", of: (quota) => quotaCell(quota, false) },
    { name: "Limit", of: (quota) => quotaCell(quota, true) },
    ageColumn,
  ],
  validate({ spec = {}, status }, old, { subresource }) {
    if (subresource === "status")
      return [...amountErrors(status?.hard, "status.hard"), ...amountErrors(status?.used, "status.used")]
    const scopes = new Set(spec.scopes)
    const isChanged = old && !equalJson([...scopes].toSorted(), [...new Set(old.spec?.scopes)].toSorted())
    return [
      ...amountErrors(spec.hard, "spec.hard"),
      ...scopesErrors(spec),
      ...selectorErrors(spec, "spec.scopeSelector.matchExpressions"),
      ...(isChanged ? [invalid("spec.scopes", spec.scopes, "field is immutable")] : []),
    ]
  },
  warnings: ({ spec }) =>
    Object.keys(spec?.hard ?? {})
      .filter((name) => !isCounted(name))
      .toSorted()
      .map(
        (name) =>
          `spec.hard[${name}]: not simulated: usage of this resource is not tracked, so its quota is not enforced`,
      ),
})

function amountErrors(amounts: ResourceList | undefined, at: string): FieldError[] {
  return Object.keys(amounts ?? {})
    .toSorted()
    .flatMap((name) => {
      const amount = amounts?.[name] ?? 0
      const path = `${at}[${name}]`
      const isUnknown = !name.includes("/") && !isQuotaResource(name)
      return [
        ...resourceName(name, path),
        ...(isUnknown ? [invalid(path, name, "must be a standard resource for quota")] : []),
        ...resourceAmount(name, amount, path),
      ]
    })
}

const pods = ["pods"]
const podsAndCompute = [...pods, ...["cpu", "memory"].flatMap((name) => [name, `limits.${name}`, `requests.${name}`])]

/** The resources that a quota may limit under each scope. */
const countable: ReadonlyMap<string, readonly string[]> = new Map(
  Object.entries({
    Terminating: podsAndCompute,
    NotTerminating: podsAndCompute,
    BestEffort: pods,
    NotBestEffort: podsAndCompute,
    PriorityClass: podsAndCompute,
    CrossNamespacePodAffinity: podsAndCompute,
    VolumeAttributesClass: ["persistentvolumeclaims", "requests.storage"],
  }),
)
const uncountable = (scope: string, { hard = {} }: Spec): string[] =>
  Object.keys(hard).filter((name) => isQuotaResource(name) && countable.get(scope)?.includes(name) === false)

const opposites = [
  ["BestEffort", "NotBestEffort"],
  ["Terminating", "NotTerminating"],
]
const conflicts = (scopes: readonly string[], printed: unknown): FieldError[] =>
  opposites
    .filter((pair) => pair.every((scope) => scopes.includes(scope)))
    .map(() => invalid("spec.scopes", printed, "conflicting scopes"))

/** Validates `spec.scopes`. Upstream: validateResourceQuotaScopes. */
function scopesErrors(spec: Spec): FieldError[] {
  const { scopes = [] } = spec
  const errors = scopes.flatMap((scope) => [
    ...(countable.has(scope) ? [] : [invalid("spec.scopes", scopes, "unsupported scope")]),
    ...uncountable(scope, spec).map(() => invalid("spec.scopes", scopes, "unsupported scope applied to resource")),
  ])
  return [...errors, ...conflicts(scopes, scopes)]
}

const existing = ["BestEffort", "NotBestEffort", "Terminating", "NotTerminating", "CrossNamespacePodAffinity"]
const existingText =
  "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity"

/** Validates `spec.scopeSelector`. Upstream: validateScopedResourceSelectorRequirement. */
function selectorErrors(spec: Spec, at: string): FieldError[] {
  const expressions = spec.scopeSelector?.matchExpressions ?? []
  const errors = expressions.flatMap((requirement) => [
    ...(countable.has(requirement.scopeName)
      ? []
      : [invalid(`${at}.scopeName`, requirement.scopeName, "unsupported scope")]),
    ...uncountable(requirement.scopeName, spec).map(() =>
      invalid(at, internalForm("ScopeSelector", spec.scopeSelector), "unsupported scope applied to resource"),
    ),
    ...(existing.includes(requirement.scopeName) && requirement.operator !== "Exists"
      ? [invalid(`${at}.operator`, requirement.operator, existingText)]
      : []),
    ...valueErrors(requirement, at),
  ])
  return [
    ...errors,
    ...conflicts(
      expressions.map(({ scopeName }) => scopeName),
      spec.scopes ?? null,
    ),
  ]
}

function valueErrors({ operator, values = [] }: Requirement, at: string): FieldError[] {
  switch (operator) {
    case "In":
    case "NotIn":
      return values.length
        ? []
        : [required(`${at}.values`, "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector")]
    case "Exists":
    case "DoesNotExist":
      return values.length
        ? [
            invalid(
              `${at}.values`,
              values,
              "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector",
            ),
          ]
        : []
    default:
      return [invalid(`${at}.operator`, operator, "not a valid selector operator")]
  }
}

/**
 * Formats usage as "cpu: 1/2, memory: 1Gi/4Gi". If `limits` is true it covers the `limits.*` resources, and otherwise
 * all the others.
 */
function quotaCell({ status }: Served<IResourceQuota>, limits: boolean): string {
  const names = Object.keys(status?.hard ?? {})
    .filter((name) => name.includes("limits") === limits)
    .sort()
  return names.map((name) => `${name}: ${status?.used?.[name] ?? "0"}/${status?.hard?.[name] ?? "0"}`).join(", ")
}
