import { problemText, readScenarioFile, type ScenarioFile } from "../cluster/scenario-file.ts"
import { readScenario } from "../scenarios/script/scenario.ts"
import { deepFreeze } from "../../core/base/freeze.ts"
import { toSeconds } from "../history/intervals.ts"
import type { SettingValues } from "../scenarios/script/experiment.ts"
import type { ChosenSettings } from "../scenarios/script/with-settings.ts"
import type { Experiment, ExperimentSource } from "./contract.ts"
import { planFigure } from "./figure-plan.ts"
import { scenarioReferences } from "../cluster/scenario-references.ts"
import type { ExperimentPlan } from "../scenarios/script/experiment-plan.ts"

/** An experiment with a value for each setting. */
export interface ExperimentSetup {
  readonly source: ExperimentSource
  readonly experiment: Experiment
  readonly scenario: ScenarioFile
  readonly chosen: ChosenSettings
  readonly plan: ExperimentPlan
  readonly warnings: readonly string[]
}

export interface InvalidExperiment {
  /** Each with its file and line. */
  readonly problems: readonly string[]
  /** The manifests that the source names and lacks. */
  readonly missingFiles: readonly string[]
}

/** An experiment's file, with the manifests that it names for any values of its settings. */
export function loadExperimentSource(file: string, read: (name: string) => string | undefined): ExperimentSource {
  const files = new Map<string, string>()
  const load = (name: string): string | undefined => {
    const text = files.get(name) ?? read(name)
    if (text !== undefined) files.set(name, text)
    return text
  }
  for (const name of scenarioReferences(load(file) ?? "")) load(name)
  return { file, files: Object.fromEntries(files) }
}

/** Settings without a value get their initial one. */
export function readExperiment(
  { file, files }: ExperimentSource,
  values: SettingValues = {},
): ExperimentSetup | InvalidExperiment {
  const missingFiles = new Set<string>()
  const textOf = (name: string): string | undefined => {
    if (Object.hasOwn(files, name)) return files[name]
    missingFiles.add(name)
    return undefined
  }
  const read = readScenarioFile(textOf(file) ?? "", textOf, values)
  if ("problems" in read)
    return { problems: read.problems.map((each) => problemText(file, each)), missingFiles: [...missingFiles] }
  const { scenario, warnings } = read
  const parsed = readScenario(deepFreeze(scenario.script))
  const plan = "play" in parsed ? parsed.play.experiment : undefined
  const { chosen } = scenario
  if (!plan || !chosen)
    return { problems: [`${file}: this scenario is not an experiment: add spec.experiment`], missingFiles: [] }
  const experiment = {
    title: scenario.script.title ?? "",
    seconds: toSeconds(plan.duration),
    settings: chosen.settings,
    figure: planFigure(plan, scenario.script, textOf(file) ?? ""),
  }
  return {
    source: { file, files },
    experiment,
    scenario,
    chosen,
    plan,
    warnings: warnings.map((each) => problemText(file, each)),
  }
}
