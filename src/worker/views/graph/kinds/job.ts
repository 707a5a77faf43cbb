import type { ICronJob, IJob } from "kubernetes-models/batch/v1"
import type { Served } from "../../../../core/api/meta.ts"
import type { GraphKind } from "../contract.ts"
import { fieldsText } from "../fields-text.ts"

export const job: GraphKind<Served<IJob>> = {
  kind: "Job",
  plural: "jobs",
  role: "workload",
  describe({ spec, status }) {
    const count = `${status?.succeeded ?? 0}/${spec?.completions ?? 1}`
    return {
      status: { say: "completions", about: { completions: count } },
      count,
      detail: status?.failed ? { say: "failedPods", about: { count: status.failed } } : undefined,
    }
  },
}

export const cronJob: GraphKind<Served<ICronJob>> = {
  kind: "CronJob",
  plural: "cronjobs",
  role: "workload",
  describe({ spec }, _index, { summary }) {
    const { parallelism = 1, activeDeadlineSeconds } = spec?.jobTemplate.spec ?? {}
    const { concurrencyPolicy = "Allow", suspend } = spec ?? {}
    const nonDefault = {
      ...(suspend && { suspend }),
      ...(parallelism !== 1 && { parallelism }),
      ...(concurrencyPolicy !== "Allow" && { concurrencyPolicy }),
      ...(activeDeadlineSeconds !== undefined && { activeDeadlineSeconds }),
    }
    return { status: summary, detail: fieldsText(nonDefault) || undefined }
  },
}
