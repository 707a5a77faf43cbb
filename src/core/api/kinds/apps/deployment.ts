import type { IDeployment } from "kubernetes-models/apps/v1"
import { forbidden, invalid, notNegative, notSupported, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { immutable } from "../../metadata.ts"
import { atMostAll, collisionErrors, countOrPercent, isZero, statusCounts } from "../../rules/rollout.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { templateDefaults, validateLongRunningTemplate } from "../core/pod/template.ts"
import { workloadColumns } from "../workload-columns.ts"
import { requiredSelector } from "./selector-validation.ts"

export type Deployment = Served<IDeployment>
type Spec = NonNullable<IDeployment["spec"]>

const counts = [
  "observedGeneration",
  "replicas",
  "updatedReplicas",
  "readyReplicas",
  "availableReplicas",
  "unavailableReplicas",
  "terminatingReplicas",
  "collisionCount",
]

export const deployment = defineKind<Deployment>({
  kind: "Deployment",
  group: "apps",
  version: "v1",
  plural: "deployments",
  shortNames: ["deploy"],
  categories: ["all"],
  subresources: ["status", "scale"],
  scale: { replicas: "spec.replicas", statusReplicas: "status.replicas", selector: "spec.selector" },
  generationFrom: ["spec", "annotations"],
  podSpec: "spec.template.spec",
  columns: [
    nameColumn,
    { name: "Ready", of: ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec?.replicas ?? 0}` },
    { name: "Up-to-date", of: ({ status }) => status?.updatedReplicas ?? 0 },
    { name: "Available", of: ({ status }) => status?.availableReplicas ?? 0 },
    ageColumn,
    ...workloadColumns,
  ],
  defaults({ spec }) {
    if (!spec) return
    spec.replicas ??= 1
    const strategy = (spec.strategy ??= {})
    strategy.type ||= "RollingUpdate"
    if (strategy.type === "RollingUpdate")
      strategy.rollingUpdate = { maxUnavailable: "25%", maxSurge: "25%", ...strategy.rollingUpdate }
    spec.revisionHistoryLimit ??= 10
    spec.progressDeadlineSeconds ??= 600
    templateDefaults(spec.template)
  },
  validate({ metadata, spec, status }, old, { subresource }) {
    if (subresource === "status") {
      const fields = { ...status }
      const errors = statusCounts(fields, counts, ["updatedReplicas", "readyReplicas", "availableReplicas"])
      return [...errors, ...collisionErrors(status?.collisionCount, old?.status?.collisionCount)]
    }
    // Validate the rollback annotation, in which apps/v1 keeps the `spec.rollbackTo` field of older API versions.
    const revision = notNegative(
      "spec.rollback.version",
      Number(metadata.annotations?.["deprecated.deployment.rollback.to"] ?? 0),
    )
    return spec
      ? [
          ...specErrors(spec),
          ...revision,
          ...(old ? immutable("spec.selector", spec.selector, old.spec?.selector) : []),
        ]
      : []
  },
})

function specErrors(spec: Spec): FieldError[] {
  const { selector, progressDeadlineSeconds: deadline, minReadySeconds = 0 } = spec
  const errors = notNegative("spec.replicas", spec.replicas)
  errors.push(
    ...requiredSelector(selector),
    ...validateLongRunningTemplate(spec.template, selector, "ReplicaSet", "spec.template"),
  )
  errors.push(
    ...strategyErrors(spec.strategy ?? {}),
    ...notNegative("spec.minReadySeconds", minReadySeconds),
    ...notNegative("spec.revisionHistoryLimit", spec.revisionHistoryLimit),
  )
  if (deadline === undefined) return errors
  errors.push(...notNegative("spec.progressDeadlineSeconds", deadline))
  return deadline > minReadySeconds
    ? errors
    : [...errors, invalid("spec.progressDeadlineSeconds", deadline, "must be greater than minReadySeconds")]
}

function strategyErrors(strategy: NonNullable<Spec["strategy"]>): FieldError[] {
  const { type, rollingUpdate } = strategy
  const path = "spec.strategy"
  if (type === "Recreate")
    return rollingUpdate
      ? [forbidden(`${path}.rollingUpdate`, "may not be specified when strategy `type` is 'Recreate'")]
      : []
  if (type !== "RollingUpdate") {
    const internal = rollingUpdate
      ? { MaxUnavailable: rollingUpdate.maxUnavailable, MaxSurge: rollingUpdate.maxSurge }
      : null
    return [notSupported(path, { Type: type ?? "", RollingUpdate: internal }, ["Recreate", "RollingUpdate"])]
  }
  const { maxUnavailable = 0, maxSurge = 0 } = rollingUpdate ?? {}
  return [
    ...countOrPercent(`${path}.rollingUpdate.maxUnavailable`, maxUnavailable),
    ...countOrPercent(`${path}.rollingUpdate.maxSurge`, maxSurge),
    ...(isZero(maxUnavailable) && isZero(maxSurge)
      ? [invalid(`${path}.rollingUpdate.maxUnavailable`, maxUnavailable, "may not be 0 when `maxSurge` is 0")]
      : []),
    ...atMostAll(`${path}.rollingUpdate.maxUnavailable`, maxUnavailable),
  ]
}
