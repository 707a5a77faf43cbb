import type { IJob } from "kubernetes-models/batch/v1"
import type { Served } from "../../../../core/api/meta.ts"
import type { GraphKind } from "../contract.ts"
import { conditionMessage } from "../replicas.ts"

export const job: GraphKind<Served<IJob>> = {
  kind: "Job",
  plural: "jobs",
  role: "workload",
  describe({ spec, status }) {
    const count = `${status?.succeeded ?? 0}/${spec?.completions ?? 1}`
    return {
      status: { say: "completions", about: { completions: count } },
      count,
      problem: conditionMessage(status?.conditions, "Failed", "True"),
    }
  },
}

export const cronJob: GraphKind = {
  kind: "CronJob",
  plural: "cronjobs",
  role: "workload",
  describe: (_object, _index, { summary }) => ({ status: summary }),
}
