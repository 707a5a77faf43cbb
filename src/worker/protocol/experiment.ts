import type { Topology } from "../../world/cluster/topology.ts"
import type { Experiment, ExperimentSource, FigureRun, RunEvidence } from "../../world/experiments/contract.ts"
import type { InvalidExperiment } from "../../world/experiments/read-experiment.ts"
import type { SettingValues } from "../../world/scenarios/script/experiment.ts"
import type { SnapshotBytes } from "./snapshot.ts"

export type { Topology } from "../../world/cluster/topology.ts"
export {
  failedRun,
  meetsGoals,
  type Experiment,
  type ExperimentSource,
  type FigureRun,
  type Result,
  type ResultPlan,
  type RowSize,
  type RunEvidence,
} from "../../world/experiments/contract.ts"
export { figureRunOf, figureSeeds, withOtherSeed } from "../../world/experiments/figure-run.ts"
export { curveValues, endValues, initialValues, runKey, spacedValues } from "../../world/experiments/grid.ts"
export { readPreview, textFingerprint, type ExperimentPreview } from "../../world/experiments/preview.ts"
export type { Setting, SettingValue, SettingValues } from "../../world/scenarios/script/experiment.ts"

/** Experiments run beside the open cluster, and need none. */
export type ExperimentRequest =
  | { readonly type: "experiment/read"; readonly id: string; readonly source: ExperimentSource }
  /** `snapshot` saves the cluster's first minute. */
  | {
      readonly type: "experiment/run"
      readonly id: string
      readonly source: ExperimentSource
      readonly values: SettingValues
      /** Added to the experiment's own seed. */
      readonly seedOffset?: number
      readonly wantsLink?: boolean
      /** Asks for the run's `evidence`, with the output of these commands. */
      readonly commands?: readonly string[]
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
  | {
      readonly type: "experiment/run"
      readonly id: string
      readonly run: FigureRun
      readonly link?: string
      readonly evidence?: RunEvidence
    }
  | ({ readonly type: "experiment/refused"; readonly id: string } & InvalidExperiment)
