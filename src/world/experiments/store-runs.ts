// Computes the runs of a preview.
import { chooseRows } from "../figures/choose-rows.ts"
import type { Setting, SettingValues } from "../scenarios/script/experiment.ts"
import { runForAuthor } from "./author-run.ts"
import { failedRun, type Experiment, type ExperimentSource, type FigureRun } from "./contract.ts"
import { figureRunOf, figureSeeds, withOtherSeed } from "./figure-run.ts"
import { curveValues, endValues, gridSize, initialValues, runKey, wholeGrid } from "./grid.ts"
import { textFingerprint, type ExperimentPreview } from "./preview.ts"
import { readExperiment } from "./read-experiment.ts"

export const storedRunsMax = 200

/** Every combination or, if there are too many, those of the curves that the reader sees first. */
export function valuesToStore(settings: readonly Setting[]): readonly SettingValues[] {
  const first = initialValues(settings)
  return gridSize(settings) <= storedRunsMax ? wholeGrid(settings) : [first, ...curveValues(settings, first)]
}

/** A run, with the range of its results over several seeds. */
export function storedRun(source: ExperimentSource, values: SettingValues): FigureRun {
  const setup = readExperiment(source, values)
  if ("problems" in setup) return figureRunOf(failedRun(values, setup.problems), undefined)
  let run = runForAuthor(setup).figure
  while (run.problems.length === 0 && run.seeds < figureSeeds)
    run = withOtherSeed(run, runForAuthor(setup, setup.scenario.seed + run.seeds).figure)
  return run
}

/** Keeps only the rows that the figure shows. */
export function previewOf(
  source: ExperimentSource,
  experiment: Experiment,
  runs: readonly FigureRun[],
): ExperimentPreview {
  const { settings, figure } = experiment
  const ends = endValues(settings).flatMap((end) => runs.find(({ values }) => runKey(values) === runKey(end)) ?? [])
  const shown = chooseRows(ends, figure.axis, figure.rows.length)
  const { [source.file]: text = "", ...manifests } = source.files
  return {
    experiment,
    madeFrom: {
      experiment: textFingerprint(text),
      manifests: Object.fromEntries(Object.entries(manifests).map(([name, own]) => [name, textFingerprint(own)])),
    },
    runs: runs.map((run) => ({ ...run, rows: run.rows.filter(({ key }) => shown.includes(key)) })),
  }
}
