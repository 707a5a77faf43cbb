import type { Topology } from "../../world/cluster/topology.ts"
import type { Experiment, ExperimentRun, ExperimentSource } from "../../world/experiments/contract.ts"
import type { InvalidExperiment } from "../../world/experiments/read-experiment.ts"
import type { SettingValues } from "../../world/scenarios/script/experiment.ts"
import type { SnapshotBytes } from "./snapshot.ts"

export type { Topology } from "../../world/cluster/topology.ts"
export {
  failedRun,
  meetsGoals,
  type Experiment,
  type ExperimentRun,
  type ExperimentSource,
} from "../../world/experiments/contract.ts"
export { readPreview, type ExperimentPreview } from "../../world/experiments/preview.ts"
export type { Setting, SettingValue, SettingValues } from "../../world/scenarios/script/experiment.ts"
export type { SettingLine } from "../../world/scenarios/script/with-settings.ts"

/** Experiments run beside the open cluster, and need none. */
export type ExperimentRequest =
  | { readonly type: "experiment/read"; readonly id: string; readonly source: ExperimentSource }
  /** Answered several times, until the run is no longer "running". `snapshot` saves the cluster's first minute. */
  | {
      readonly type: "experiment/run"
      readonly id: string
      readonly source: ExperimentSource
      readonly values: SettingValues
      readonly snapshot?: SnapshotBytes | undefined
    }
  | { readonly type: "experiment/cancel"; readonly id: string }

export type ExperimentResponse =
  | {
      readonly type: "experiment/read"
      readonly id: string
      readonly experiment: Experiment
      readonly topology: Topology
    }
  /** `link` is the fragment that opens the finished run in the sandbox. */
  | { readonly type: "experiment/run"; readonly id: string; readonly run: ExperimentRun; readonly link?: string }
  | ({ readonly type: "experiment/refused"; readonly id: string } & InvalidExperiment)
