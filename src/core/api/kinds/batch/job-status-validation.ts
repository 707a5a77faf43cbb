import { equalJson, type Json } from "../../../base/json.ts"
import type { FieldError } from "../../field-error.ts"
import { duplicate, invalid, notNegative, omitted, required } from "../../field-error.ts"
import { parseInstant } from "../../../base/instant.ts"
import type { Job } from "./job-types.ts"
import { commonIndex, countIndexes } from "./job-indexes.ts"

type Spec = NonNullable<Job["spec"]>
type Facts = ReturnType<typeof factsOf>

/**
 * Validates a Job status update. Upstream: ValidateJobStatusUpdate, with the options from getStatusValidationOptions.
 */
export function jobStatusErrors(job: Job, old: Job): FieldError[] {
  const { spec } = job
  const [now, before] = [factsOf(job), factsOf(old)]
  const hasChanged = (fact: keyof Facts): boolean => !equalJson(now[fact], before[fact])
  return [
    ...(["active", "succeeded", "failed", "ready", "terminating"] as const).flatMap((field) =>
      notNegative(`status.${field}`, now[field]),
    ),
    ...uncountedErrors(uidsIn(now)),
    ...contradictions.flatMap(([about, find]) => (spec && about.some(hasChanged) && find(now, spec)) || []),
    ...successErrors(now, spec),
    ...changeErrors(now, before, spec),
  ]
}

/** Flattens a status into its fields and a boolean for each condition. */
function factsOf({ status = {} }: Job) {
  const {
    active = 0,
    succeeded = 0,
    failed = 0,
    ready,
    terminating,
    startTime,
    completionTime,
    completedIndexes = "",
    failedIndexes,
    uncountedTerminatedPods: uncounted,
  } = status
  const is = (expected: string, value = "True"): boolean =>
    (status.conditions ?? []).some((condition) => condition.type === expected && condition.status === value)
  const [Complete, Failed, FailureTarget, SuccessCriteriaMet] = [
    is("Complete"),
    is("Failed"),
    is("FailureTarget"),
    is("SuccessCriteriaMet"),
  ]
  return {
    active,
    succeeded,
    failed,
    ready,
    terminating,
    startTime,
    completionTime,
    completedIndexes,
    failedIndexes,
    uncounted,
    Complete,
    Failed,
    FailureTarget,
    SuccessCriteriaMet,
    isFinished: Complete || Failed,
    isSuspended: is("Suspended"),
    isResumed: is("Suspended", "False"),
  }
}

const conflict = (why: string): FieldError => invalid("status.conditions", omitted, why)
const wrong = (field: keyof Facts, facts: Facts, why: string): FieldError =>
  invalid(`status.${field}`, facts[field], why)

function indexErrors(
  field: "completedIndexes" | "failedIndexes",
  facts: Facts,
  completions: number | undefined,
): FieldError | false {
  const counted = completions !== undefined && countIndexes(facts[field] ?? "", completions)
  return counted && !counted.ok && wrong(field, facts, `error parsing ${field}: ${counted.error}`)
}

function overlapError(facts: Facts, completions = 0): FieldError | false {
  const index = commonIndex(facts.completedIndexes, facts.failedIndexes ?? "", completions)
  return (
    index !== undefined &&
    wrong("failedIndexes", facts, `failedIndexes and completedIndexes overlap at index: ${index}`)
  )
}

/**
 * The consistency rules of a Job's status. Each lists the fields and conditions that it depends on, and is checked only
 * if the update changed one of them.
 */
const contradictions: readonly (readonly [
  about: readonly (keyof Facts)[],
  find: (now: Facts, spec: Spec) => FieldError | false,
])[] = [
  [
    ["Complete", "Failed"],
    (now) => now.Complete && now.Failed && conflict("cannot set Complete=True and Failed=true conditions"),
  ],
  [
    ["Complete", "FailureTarget"],
    (now) =>
      now.Complete && now.FailureTarget && conflict("cannot set Complete=True and FailureTarget=true conditions"),
  ],
  [
    ["Complete", "completionTime"],
    (now) =>
      !now.Complete &&
      now.completionTime !== undefined &&
      wrong("completionTime", now, "cannot set completionTime when there is no Complete=True condition"),
  ],
  [
    ["Complete", "completionTime"],
    (now) =>
      now.Complete &&
      now.completionTime === undefined &&
      required("status.completionTime", "completionTime is required for Complete jobs"),
  ],
  [
    ["startTime", "completionTime"],
    (now) =>
      isBefore(now.completionTime, now.startTime) &&
      wrong("completionTime", now, "must be equal to or after `startTime`"),
  ],
  [
    ["Failed", "failedIndexes"],
    (now) =>
      now.Failed &&
      !now.FailureTarget &&
      conflict("cannot set Failed=True condition without the FailureTarget=true condition"),
  ],
  [
    ["Complete", "SuccessCriteriaMet"],
    (now) =>
      now.Complete &&
      !now.SuccessCriteriaMet &&
      conflict("cannot set Complete=True condition without the SuccessCriteriaMet=true condition"),
  ],
  [
    ["isFinished", "active"],
    (now) => now.isFinished && now.active > 0 && wrong("active", now, "active>0 is invalid for finished job"),
  ],
  [
    ["isFinished", "startTime"],
    (now, spec) =>
      now.isFinished &&
      now.startTime === undefined &&
      !neverStarts(spec) &&
      required("status.startTime", "startTime is required for finished job"),
  ],
  [
    ["isFinished", "uncounted"],
    (now) =>
      now.isFinished &&
      uidsIn(now).length > 0 &&
      invalid("status.uncountedTerminatedPods", uncountedForm(now), "must be empty for finished job"),
  ],
  [["completedIndexes"], (now, { completions }) => indexErrors("completedIndexes", now, completions)],
  [
    ["failedIndexes"],
    (now, { completions, backoffLimitPerIndex: limit }) =>
      limit !== undefined && indexErrors("failedIndexes", now, completions),
  ],
  [
    ["completedIndexes"],
    (now, spec) =>
      now.completedIndexes !== "" &&
      spec.completionMode !== "Indexed" &&
      wrong("completedIndexes", now, "cannot set non-empty completedIndexes when non-indexed completion mode"),
  ],
  [
    ["failedIndexes"],
    (now, spec) =>
      now.failedIndexes !== undefined &&
      spec.backoffLimitPerIndex === undefined &&
      wrong("failedIndexes", now, "cannot set non-null failedIndexes when backoffLimitPerIndex is null"),
  ],
  [["failedIndexes", "completedIndexes"], (now, { completions }) => overlapError(now, completions)],
  [
    ["isFinished", "terminating"],
    (now) =>
      now.isFinished &&
      (now.terminating ?? 0) > 0 &&
      wrong("terminating", now, "terminating>0 is invalid for finished job"),
  ],
  [
    ["ready", "active"],
    (now) => (now.ready ?? 0) > now.active && wrong("ready", now, "cannot set more ready pods than active"),
  ],
]

const isBefore = (one: string | undefined, other: string | undefined): boolean =>
  one !== undefined && other !== undefined && (parseInstant(one) ?? 0) < (parseInstant(other) ?? 0)

/** A suspended Job with zero completions never starts. */
const neverStarts = ({ suspend, completions }: Spec): boolean => suspend === true && completions === 0

const uidsIn = ({ uncounted: { succeeded = [], failed = [] } = {} }: Facts): [field: string, uid: string][] =>
  Object.entries({ succeeded, failed }).flatMap(([field, uids]) =>
    uids.map((uid, i): [string, string] => [`status.uncountedTerminatedPods.${field}[${i}]`, uid]),
  )

const uncountedForm = ({ uncounted }: Facts): Json => ({
  Succeeded: uncounted?.succeeded ?? null,
  Failed: uncounted?.failed ?? null,
})

function uncountedErrors(uids: readonly [field: string, uid: string][]): FieldError[] {
  const seen = new Set<string>()
  return uids.flatMap(([field, uid]) => {
    if (!uid) return [invalid(field, uid, "must not be empty")]
    if (seen.has(uid)) return [duplicate(field, uid)]
    seen.add(uid)
    return []
  })
}

/** The rules for SuccessCriteriaMet, which apply whether or not it changed. */
function successErrors(
  { Complete, Failed, FailureTarget, SuccessCriteriaMet: isMet }: Facts,
  spec: Spec | undefined,
): FieldError[] {
  return [
    ...(isMet && Failed ? [conflict("cannot set SuccessCriteriaMet=True and Failed=true conditions")] : []),
    ...(isMet && FailureTarget
      ? [conflict("cannot set SuccessCriteriaMet=True and FailureTarget=true conditions")]
      : []),
    ...(spec?.successPolicy && Complete && !isMet
      ? [conflict("cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True")]
      : []),
  ]
}

/**
 * Rejects forbidden changes to a status, such as removing a terminal condition, decreasing a counter, or changing a
 * start or completion time that is already set.
 */
function changeErrors(
  now: Facts,
  before: Facts,
  { completionMode, completions, parallelism, suspend }: Partial<Spec> = {},
): FieldError[] {
  // An indexed Job whose completions equal its parallelism can be scaled down, which can also reduce its succeeded
  // count.
  const mayShrink = completionMode === "Indexed" && completions === parallelism
  const isResuming = before.isSuspended && now.isResumed
  const hasMoved = (field: "startTime" | "completionTime"): boolean =>
    before[field] !== undefined && now[field] !== before[field]
  return [
    ...(["Failed", "Complete", "FailureTarget"] as const).flatMap((type) =>
      before[type] && !now[type] ? [conflict(`cannot disable the terminal ${type}=True condition`)] : [],
    ),
    ...(now.failed < before.failed ? [wrong("failed", now, "cannot decrease the failed counter")] : []),
    ...(now.succeeded < before.succeeded && !mayShrink
      ? [wrong("succeeded", now, "cannot decrease the succeeded counter")]
      : []),
    ...(hasMoved("completionTime") && now.completionTime !== undefined
      ? [wrong("completionTime", now, "field is immutable")]
      : []),
    ...(hasMoved("startTime") && !suspend && !isResuming
      ? [wrong("startTime", now, "field is immutable for unsuspended job once set")]
      : []),
    ...(before.SuccessCriteriaMet && !now.SuccessCriteriaMet
      ? [conflict("cannot disable the SuccessCriteriaMet=True condition")]
      : []),
    ...(before.Complete && !before.SuccessCriteriaMet && now.SuccessCriteriaMet
      ? [conflict("cannot set SuccessCriteriaMet=True for Job already has Complete=true conditions")]
      : []),
  ]
}
