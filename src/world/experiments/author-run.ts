import { EndlessCommand, orEndless, WorkLimit } from "../cluster/work-limit.ts"
import { failedRun, type ExperimentRun, type FigureRun } from "./contract.ts"
import { finishedRunner } from "./experiment-runner.ts"
import { figureRunOf } from "./figure-run.ts"
import type { ExperimentSetup } from "./read-experiment.ts"

export interface AuthorRun extends ExperimentRun {
  readonly figure: FigureRun
  /** What the cluster said about features that it lacks. */
  readonly notSimulated: readonly string[]
}

export function failedAuthorRun(...failure: Parameters<typeof failedRun>): AuthorRun {
  const run = failedRun(...failure)
  return { ...run, figure: figureRunOf(run, undefined), notSimulated: [] }
}

/** A run that fails if one of its commands does not end. */
export function runForAuthor(setup: ExperimentSetup, seed = setup.scenario.seed): AuthorRun {
  const runner = orEndless(() => finishedRunner(setup, { seed, limit: new WorkLimit() }))
  if (runner instanceof EndlessCommand) return failedAuthorRun(setup.chosen.values, [runner.message])
  return { ...runner.result, figure: runner.figure, notSimulated: runner.notSimulated }
}
