import type { IStatefulSet } from "kubernetes-models/apps/v1"
import { equalJson, type Json } from "../../../base/json.ts"
import { forbidden, invalid, malformed, notNegative, oneOf, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isLabel } from "../../names.ts"
import { claimDefaults, validateClaimSpec, type Claim } from "../../rules/claims.ts"
import { collisionErrors, statusCounts } from "../../rules/rollout.ts"
import { fromObject } from "../../selectors.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { templateDefaults, validateLongRunningTemplate } from "../core/pod/template.ts"
import type { PodTemplate, Volume } from "../core/pod/types.ts"
import { templateColumns } from "../workload-columns.ts"
import { requiredSelector } from "./selector-validation.ts"

export type StatefulSet = Served<IStatefulSet>
type Spec = NonNullable<StatefulSet["spec"]>

const counts = [
  "replicas",
  "readyReplicas",
  "currentReplicas",
  "updatedReplicas",
  "availableReplicas",
  "observedGeneration",
  "collisionCount",
]
const mutableFields = [
  "replicas",
  "ordinals",
  "template",
  "updateStrategy",
  "revisionHistoryLimit",
  "persistentVolumeClaimRetentionPolicy",
  "minReadySeconds",
]
const mutableFieldsText = `${mutableFields
  .slice(0, -1)
  .map((field) => `'${field}'`)
  .join(", ")} and '${mutableFields.at(-1)}'`

export const statefulSet = defineKind<StatefulSet>({
  kind: "StatefulSet",
  group: "apps",
  version: "v1",
  plural: "statefulsets",
  shortNames: ["sts"],
  categories: ["all"],
  subresources: ["scale", "status"],
  scale: { replicas: "spec.replicas", statusReplicas: "status.replicas", selector: "spec.selector" },
  nameFormat: "label",
  generationFrom: ["spec"],
  podSpec: "spec.template.spec",
  notSimulated: {
    "spec.volumeClaimTemplates.spec.dataSource": "volumes are not populated from a data source",
    "spec.volumeClaimTemplates.spec.dataSourceRef": "volumes are not populated from a data source",
    "spec.volumeClaimTemplates.spec.volumeAttributesClassName": "volume attributes are not applied",
  },
  columns: [
    nameColumn,
    {
      name: "Ready",
      description: "Number of the pod with ready state",
      of: ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}`,
    },
    ageColumn,
    ...templateColumns,
  ],
  defaults({ spec }) {
    if (!spec) return
    spec.podManagementPolicy ||= "OrderedReady"
    const strategy = (spec.updateStrategy ??= {})
    if (!strategy.type) Object.assign(strategy, { type: "RollingUpdate", rollingUpdate: strategy.rollingUpdate ?? {} })
    if (strategy.type === "RollingUpdate" && strategy.rollingUpdate) strategy.rollingUpdate.partition ??= 0
    spec.persistentVolumeClaimRetentionPolicy = {
      whenDeleted: "Retain",
      whenScaled: "Retain",
      ...spec.persistentVolumeClaimRetentionPolicy,
    }
    spec.replicas ??= 1
    spec.revisionHistoryLimit ??= 10
    templateDefaults(spec.template)
    for (const claim of (spec.volumeClaimTemplates ?? []) as Claim[]) {
      Object.assign(claim, { apiVersion: "v1", kind: "PersistentVolumeClaim" })
      claimDefaults(claim)
    }
  },
  prepareForCreate: dropDisabledFields,
  prepareForUpdate: dropDisabledFields,
  validate({ spec, status }, old, { subresource }) {
    if (subresource === "status") {
      const errors = statusCounts({ ...status }, counts, [
        "readyReplicas",
        "currentReplicas",
        "updatedReplicas",
        "availableReplicas",
      ])
      return [...errors, ...collisionErrors(status?.collisionCount, old?.status?.collisionCount)]
    }
    return spec ? [...specErrors(spec), ...(old?.spec ? changeErrors(spec, old.spec) : [])] : []
  },
})

/**
 * Drops `rollingUpdate.maxUnavailable` silently, as the server does, because that feature is disabled in Kubernetes
 * 1.36.
 */
function dropDisabledFields({ spec }: StatefulSet): void {
  delete spec?.updateStrategy?.rollingUpdate?.maxUnavailable
}

/** Validates a StatefulSet's spec. Upstream: ValidateStatefulSetSpec. */
function specErrors(spec: Spec): FieldError[] {
  const {
    podManagementPolicy: management,
    persistentVolumeClaimRetentionPolicy: retention,
    selector,
    serviceName,
  } = spec
  const managements: readonly (string | undefined)[] = ["OrderedReady", "Parallel"]
  const policies = ["Retain", "Delete"]
  const at = "spec.persistentVolumeClaimRetentionPolicy"
  return [
    ...(managements.includes(management)
      ? []
      : [invalid("spec.podManagementPolicy", management, "must be 'OrderedReady' or 'Parallel'")]),
    ...strategyErrors(spec.updateStrategy ?? {}),
    ...oneOf(`${at}.whenDeleted`, retention?.whenDeleted, policies),
    ...oneOf(`${at}.whenScaled`, retention?.whenScaled, policies),
    ...notNegative("spec.replicas", spec.replicas),
    ...notNegative("spec.minReadySeconds", spec.minReadySeconds),
    ...notNegative("spec.ordinals.start", spec.ordinals?.start),
    ...(serviceName ? malformed("spec.serviceName", serviceName, isLabel) : []),
    ...((spec.volumeClaimTemplates ?? []) as Claim[]).flatMap(({ spec: claim }, i) =>
      validateClaimSpec(claim ?? {}, `spec.volumeClaimTemplates[${i}].spec`),
    ),
    ...requiredSelector(selector, "statefulset", ""),
    ...templateErrors(spec),
  ]
}

function strategyErrors(strategy: NonNullable<Spec["updateStrategy"]>): FieldError[] {
  const { type, rollingUpdate } = strategy
  const internal = rollingUpdate
    ? { Partition: rollingUpdate.partition ?? 0, MaxUnavailable: rollingUpdate.maxUnavailable ?? null }
    : null
  const path = "spec.updateStrategy"
  if (type === "OnDelete")
    return rollingUpdate
      ? [invalid(`${path}.rollingUpdate`, internal, "only allowed for updateStrategy 'RollingUpdate'")]
      : []
  if (type !== "RollingUpdate")
    return [invalid(path, { Type: type ?? "", RollingUpdate: internal }, "must be 'RollingUpdate' or 'OnDelete'")]
  return notNegative(`${path}.rollingUpdate.partition`, rollingUpdate?.partition)
}

/**
 * Validates the template as the controller will use it: with the claims as volumes, and without the hostname and
 * subdomain, which the controller sets.
 */
function templateErrors({ selector, template, volumeClaimTemplates = [] }: Spec): FieldError[] {
  if (selector && !fromObject(selector).ok) return []
  const { hostname: _, subdomain: __, ...pod } = { containers: [], ...template.spec }
  const claims = [...new Set(volumeClaimTemplates.map(({ metadata }) => metadata?.name ?? ""))]
  const volumes = [
    ...claims.map((name): Volume => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...(pod.volumes ?? []).filter(({ name }) => !claims.includes(name)),
  ]
  return validateLongRunningTemplate(
    { ...template, spec: { ...pod, volumes } } as PodTemplate,
    selector,
    "StatefulSet",
    "spec.template",
  )
}

/**
 * Rejects changes to any spec field outside `mutableFields`. The other fields determine the identity of the Pods and
 * their storage.
 */
function changeErrors(spec: Spec, old: Spec): FieldError[] {
  const fixed = (of: Spec): Json =>
    Object.fromEntries(Object.entries(of).filter(([field]) => !mutableFields.includes(field)))
  return equalJson(fixed(spec), fixed(old))
    ? []
    : [forbidden("spec", `updates to statefulset spec for fields other than ${mutableFieldsText} are forbidden`)]
}
