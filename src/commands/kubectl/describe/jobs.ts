import type { ICronJob, IJob, IJobTemplateSpec } from "kubernetes-models/batch/v1"
import { flagText } from "../../../core/api/kinds/columns.ts"
import { parseInstant } from "../../../core/base/instant.ts"
import type { Served } from "../../../core/api/meta.ts"
import type { PodTemplate } from "../../../core/api/kinds/core/pod/types.ts"
import { humanDuration } from "../../../core/base/duration.ts"
import { micros } from "../../../core/base/time.ts"
import { plainDescriber, type Describer } from "./describer.ts"
import { templateLines } from "./pod-template.ts"
import { controllerLines, dateText, headLines, metaLines, selectorOf, type Lines } from "./text.ts"

const given = (title: string, value: string | number | boolean | undefined, unit = ""): Lines =>
  value === undefined ? [] : [`${title}:\t${value}${unit}`]
const orUnset = (title: string, value: string | number | undefined, unit = ""): string =>
  `${title}:\t${value === undefined ? "<unset>" : `${value}${unit}`}`

const jobDescriber = plainDescriber<Served<IJob>>("Job", "batch", true, (job) => {
  const { spec, status } = job
  const { startTime, completionTime, active = 0, ready, succeeded = 0, failed = 0, completedIndexes } = status ?? {}
  const [from, to] = [startTime, completionTime].map((time) => (time ? parseInstant(time) : undefined))
  return [
    ...headLines(job),
    `Selector:\t${selectorOf(spec?.selector)}`,
    ...metaLines(job),
    ...controllerLines(job),
    ...given("Parallelism", spec?.parallelism),
    orUnset("Completions", spec?.completions),
    ...given("Completion Mode", spec?.completionMode),
    ...given("Suspend", spec?.suspend),
    ...given("Backoff Limit", spec?.backoffLimit),
    ...given("TTL Seconds After Finished", spec?.ttlSecondsAfterFinished),
    ...(startTime ? [`Start Time:\t${dateText(startTime)}`] : []),
    ...(completionTime ? [`Completed At:\t${dateText(completionTime)}`] : []),
    ...(from === undefined || to === undefined ? [] : [`Duration:\t${humanDuration(micros(to - from))}`]),
    ...given("Active Deadline Seconds", spec?.activeDeadlineSeconds, "s"),
    `Pods Statuses:\t${active} Active${ready === undefined ? "" : ` (${ready} Ready)`} / ${succeeded} Succeeded / ${failed} Failed`,
    ...(spec?.completionMode === "Indexed" ? [`Completed Indexes:\t${truncateIndexes(completedIndexes)}`] : []),
    ...templateLines(spec?.template ?? {}),
  ]
})

const indexesMax = 50

/** Shortens a Job's `completedIndexes` list at the first comma after `indexesMax` characters. */
function truncateIndexes(indexes = ""): string {
  const comma = indexes.indexOf(",", indexesMax)
  return comma < 0 ? indexes || "<none>" : `${indexes.slice(0, comma + 1)}...`
}

const cronJobDescriber = plainDescriber<Served<ICronJob>>("CronJob", "batch", true, (cronJob) => {
  const { spec, status } = cronJob
  return [
    ...headLines(cronJob),
    ...metaLines(cronJob),
    `Schedule:\t${spec?.schedule ?? ""}`,
    `Concurrency Policy:\t${spec?.concurrencyPolicy ?? ""}`,
    `Suspend:\t${flagText(spec?.suspend)}`,
    orUnset("Time Zone", spec?.timeZone),
    orUnset("Successful Job History Limit", spec?.successfulJobsHistoryLimit),
    orUnset("Failed Job History Limit", spec?.failedJobsHistoryLimit),
    orUnset("Starting Deadline Seconds", spec?.startingDeadlineSeconds, "s"),
    ...jobTemplateLines(spec?.jobTemplate ?? {}),
    `Last Schedule Time:\t${status?.lastScheduleTime ? dateText(status.lastScheduleTime) : "<unset>"}`,
    `Active Jobs:\t${(status?.active ?? []).map(({ name = "" }) => name).join(", ") || "<none>"}`,
  ]
})

const jobTemplateLines = ({ spec }: IJobTemplateSpec): Lines => [
  `Selector:\t${spec?.selector ? selectorOf(spec.selector) : "<unset>"}`,
  orUnset("Parallelism", spec?.parallelism),
  orUnset("Completions", spec?.completions),
  ...given("Active Deadline Seconds", spec?.activeDeadlineSeconds, "s"),
  ...templateLines((spec?.template ?? {}) as PodTemplate),
]

export const jobDescribers: readonly Describer[] = [jobDescriber, cronJobDescriber]
