import type { ICronJob, IJob } from "kubernetes-models/batch/v1"
import type { Served } from "../../meta.ts"

export type CronJob = Served<ICronJob>
export type Job = Served<IJob>
