import type { Instant } from "../../../base/instant.ts"
import { parseSchedule } from "../../cron-schedule.ts"
import { invalid, notNegative, notSupported, oneOf, required, type FieldError } from "../../field-error.ts"
import { defineKind } from "../../kind.ts"
import { isTimeZone } from "../../time-zone.ts"
import { ageColumn, ageOf, flagText, integer, nameColumn, wide } from "../columns.ts"
import { internalForm } from "../internal-form.ts"
import { selectorCell, templateColumns } from "../workload-columns.ts"
import { jobSpecErrors } from "./job-spec-validation.ts"
import type { CronJob } from "./job-types.ts"
import { templateSpecDefaults } from "./job.ts"

type Spec = NonNullable<CronJob["spec"]>

/**
 * The maximum length of a CronJob's name. It leaves room for the time suffix in Job names, and the further suffix in
 * Pod hostnames.
 */
const nameMax = 52

export const cronJob = defineKind<CronJob>({
  kind: "CronJob",
  group: "batch",
  version: "v1",
  plural: "cronjobs",
  shortNames: ["cj"],
  categories: ["all"],
  subresources: ["status"],
  generationFrom: ["spec"],
  podSpec: "spec.jobTemplate.spec.template.spec",
  columns: [
    nameColumn,
    { name: "Schedule", of: ({ spec }) => spec?.schedule ?? "" },
    { name: "Timezone", of: ({ spec }) => spec?.timeZone ?? "<none>" },
    { name: "Suspend", type: "boolean", of: ({ spec }) => flagText(spec?.suspend) },
    integer("Active", ({ status }) => status?.active?.length ?? 0),
    {
      name: "Last Schedule",
      of: ({ status }, now) => (status?.lastScheduleTime ? ageOf(status.lastScheduleTime, now) : "<none>"),
    },
    ageColumn,
    ...templateColumns.map((column) => ({
      ...column,
      of: ({ spec }: CronJob, now: Instant) =>
        column.of({ spec: spec?.jobTemplate?.spec } as Parameters<typeof column.of>[0], now),
    })),
    wide("Selector", ({ spec }) => selectorCell(spec?.jobTemplate?.spec?.selector)),
  ],
  defaults({ spec }) {
    if (!spec) return
    spec.concurrencyPolicy ||= "Allow"
    spec.suspend ??= false
    spec.successfulJobsHistoryLimit ??= 3
    spec.failedJobsHistoryLimit ??= 1
    if (spec.jobTemplate.spec) templateSpecDefaults(spec.jobTemplate.spec)
  },
  validate({ metadata: { name }, spec }, old, { subresource }) {
    if (subresource === "status" || !spec) return []
    const tooLong =
      !old && name.length > nameMax
        ? [invalid("metadata.name", name, `must be no more than ${nameMax} characters`)]
        : []
    return [...specErrors(spec, old?.spec), ...tooLong]
  },
})

/** Validates a CronJob's spec. Upstream: validateCronJobSpec. */
function specErrors(spec: Spec, old: Spec | undefined): FieldError[] {
  const {
    schedule,
    timeZone,
    startingDeadlineSeconds,
    concurrencyPolicy,
    jobTemplate,
    successfulJobsHistoryLimit,
    failedJobsHistoryLimit,
  } = spec
  const at = "spec.jobTemplate.spec"
  const { selector, manualSelector } = jobTemplate.spec ?? {}
  return [
    ...(schedule ? scheduleErrors(spec, old) : [required("spec.schedule")]),
    ...notNegative("spec.startingDeadlineSeconds", startingDeadlineSeconds),
    ...(timeZone === undefined || timeZone === old?.timeZone ? [] : zoneErrors(timeZone)),
    ...oneOf("spec.concurrencyPolicy", concurrencyPolicy, ["Allow", "Forbid", "Replace"]),
    ...(jobTemplate.spec ? jobSpecErrors(jobTemplate.spec, at) : []),
    ...(selector
      ? [invalid(`${at}.selector`, internalForm("LabelSelector", selector), "`selector` will be auto-generated")]
      : []),
    ...(manualSelector ? [notSupported(`${at}.manualSelector`, true, ["nil", "false"])] : []),
    ...notNegative("spec.successfulJobsHistoryLimit", successfulJobsHistoryLimit),
    ...notNegative("spec.failedJobsHistoryLimit", failedJobsHistoryLimit),
  ]
}

/** Validates `spec.schedule`. A `TZ=` or `CRON_TZ=` prefix is allowed only if the old schedule already had one. */
function scheduleErrors({ schedule, timeZone }: Spec, old: Spec | undefined): FieldError[] {
  const parsed = parseSchedule(schedule.replace(/^(CRON_)?TZ=\S* +/, ""))
  const errors = parsed.ok ? [] : [invalid("spec.schedule", schedule, parsed.error)]
  if (!schedule.includes("TZ")) return errors
  if (!old?.schedule.includes("TZ"))
    return [
      ...errors,
      invalid("spec.schedule", schedule, "cannot use TZ or CRON_TZ in schedule, use timeZone field instead"),
    ]
  return timeZone === undefined
    ? errors
    : [...errors, invalid("spec.schedule", schedule, "cannot use both timeZone field and TZ or CRON_TZ in schedule")]
}

function zoneErrors(zone: string): FieldError[] {
  const at = "spec.timeZone"
  if (zone === "") return [invalid(at, zone, "timeZone must be nil or non-empty string")]
  const errors =
    zone.toLowerCase() === "local"
      ? [invalid(at, zone, "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones")]
      : []
  return zone === "Local" || isTimeZone(zone) ? errors : [...errors, invalid(at, zone, `unknown time zone ${zone}`)]
}
