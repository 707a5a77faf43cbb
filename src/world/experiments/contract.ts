import type { ClusterHistory } from "../history/contract.ts"
import type { Setting, SettingValue, SettingValues } from "../scenarios/script/experiment.ts"
import type { SettingLine } from "../scenarios/script/with-settings.ts"

/** A scenario file with the manifests that it names. */
export interface ExperimentSource {
  readonly file: string
  readonly files: Readonly<Record<string, string>>
}

/** What is the same in all runs of an experiment. */
export interface Experiment {
  readonly title: string
  readonly seconds: number
  readonly settings: readonly Setting[]
}

/** One run, as far as it has been simulated. */
export interface ExperimentRun {
  readonly values: SettingValues
  readonly lines: readonly SettingLine[]
  readonly status: "running" | "done" | "failed"
  /** Why it has failed, or which of its steps and expressions did not work. */
  readonly problems: readonly string[]
  /** Why a readout or plot never had a value. That can be right, as for an error that did not occur. */
  readonly unmeasured?: readonly string[]
  /** Absent while the manifests are being applied. */
  readonly history?: ClusterHistory
  readonly readouts: readonly Readout[]
  /** `isMet` is false until the run is done. */
  readonly goals: readonly { readonly title: string; readonly isMet: boolean }[]
}

export interface Readout {
  readonly label: string
  readonly unit: string
  readonly value: SettingValue | null
  /** Set for a time that was still being counted when the run ended. */
  readonly isAtLeast?: true
  /** For a percentile of latency: the failed requests, which it does not count. */
  readonly failedLeftOut?: number
}

export const meetsGoals = ({ status, goals }: ExperimentRun): boolean =>
  status === "done" && goals.length > 0 && goals.every(({ isMet }) => isMet)

export const failedRun = (values: SettingValues, problems: readonly string[]): ExperimentRun => ({
  values,
  status: "failed",
  problems,
  lines: [],
  readouts: [],
  goals: [],
})
