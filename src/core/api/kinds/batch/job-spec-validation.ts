import type { FieldError } from "../../field-error.ts"
import { invalid, notNegative, notSupported, oneOf, required, tooLong } from "../../field-error.ts"
import { byteLength } from "../../go-text.ts"
import { domainPath } from "../../rules/domain-path.ts"
import type { Job } from "./job-types.ts"
import { validateTemplate } from "../core/pod/template.ts"
import type { PodTemplate } from "../core/pod/types.ts"
import { failurePolicyErrors, successPolicyErrors } from "./job-policy-validation.ts"

type Spec = NonNullable<Job["spec"]>

const counts = [
  "parallelism",
  "completions",
  "activeDeadlineSeconds",
  "backoffLimit",
  "ttlSecondsAfterFinished",
  "backoffLimitPerIndex",
  "maxFailedIndexes",
] as const

/** Validation shared by Jobs and the Job templates of CronJobs. Upstream: validateJobSpec. */
export function jobSpecErrors(spec: Spec, at: string): FieldError[] {
  const {
    backoffLimitPerIndex,
    maxFailedIndexes,
    managedBy,
    completionMode = "NonIndexed",
    podFailurePolicy,
    podReplacementPolicy: replacement,
  } = spec
  const replacements = podFailurePolicy ? ["Failed"] : ["Failed", "TerminatingOrFailed"]
  return [
    ...counts.flatMap((field) => notNegative(`${at}.${field}`, spec[field])),
    ...(maxFailedIndexes !== undefined && backoffLimitPerIndex === undefined
      ? [required(`${at}.backoffLimitPerIndex`, "when maxFailedIndexes is specified")]
      : []),
    ...(managedBy === undefined
      ? []
      : [
          ...domainPath(`${at}.managedBy`, managedBy),
          ...(byteLength(managedBy) > 63 ? [tooLong(`${at}.managedBy`, 63)] : []),
        ]),
    ...oneOf(`${at}.completionMode`, completionMode, ["NonIndexed", "Indexed"]),
    ...(completionMode === "Indexed" ? indexedErrors(spec, at) : []),
    ...(completionMode === "NonIndexed" ? unindexedErrors(spec, at) : []),
    ...failurePolicyErrors(spec, `${at}.podFailurePolicy`),
    ...successPolicyErrors(spec, `${at}.successPolicy`),
    ...(replacement === undefined || replacements.includes(replacement)
      ? []
      : [notSupported(`${at}.podReplacementPolicy`, replacement, replacements)]),
    ...validateTemplate(spec.template as PodTemplate, `${at}.template`),
    ...restartErrors(spec, `${at}.template.spec.restartPolicy`),
  ]
}

function unindexedErrors(spec: Spec, at: string): FieldError[] {
  const fields = ["backoffLimitPerIndex", "maxFailedIndexes"] as const
  return fields.flatMap((field) =>
    spec[field] === undefined ? [] : [invalid(`${at}.${field}`, spec[field], "requires indexed completion mode")],
  )
}

/** Above this many completions, a Job with backoffLimitPerIndex has lower limits on parallelism and failed indexes. */
const manyCompletions = 100_000

function indexedErrors(spec: Spec, at: string): FieldError[] {
  const { completions, maxFailedIndexes, backoffLimitPerIndex } = spec
  const atMost = (field: "parallelism" | "maxFailedIndexes", max: number | undefined, why: string): FieldError[] =>
    (spec[field] ?? 0) > (max ?? Infinity)
      ? [invalid(`${at}.${field}`, spec[field], `must be less than or equal to ${why}`)]
      : []
  const errors = [
    ...(completions === undefined ? [required(`${at}.completions`, "when completion mode is Indexed")] : []),
    ...atMost("parallelism", 100_000, "100000 when completion mode is Indexed"),
    ...atMost("maxFailedIndexes", completions, "completions"),
    ...atMost("maxFailedIndexes", 100_000, "100000"),
  ]
  if ((completions ?? 0) <= manyCompletions || backoffLimitPerIndex === undefined) return errors
  const why = `10000 when completions are above ${manyCompletions} and used with backoff limit per index`
  return [
    ...errors,
    ...(maxFailedIndexes === undefined
      ? [required(`${at}.maxFailedIndexes`, `must be specified when completions is above ${manyCompletions}`)]
      : []),
    ...atMost("parallelism", 10_000, why),
    ...atMost("maxFailedIndexes", 10_000, why),
  ]
}

/** A Job's Pods must be able to finish, so they cannot use restartPolicy Always. */
function restartErrors({ template, podFailurePolicy }: Spec, at: string): FieldError[] {
  const policy = template.spec?.restartPolicy
  if (!policy || policy === "Always") return [required(at, 'valid values: "OnFailure", "Never"')]
  if (policy === "OnFailure" && podFailurePolicy)
    return [invalid(at, policy, 'only "Never" is supported when podFailurePolicy is specified')]
  return oneOf(at, policy, ["OnFailure", "Never"])
}
