// The scenario file that an `experiment` or `case` directive names.
import { positionsIn } from "../../../core/api/yaml-positions.ts"
import { readScenarioFile, type ScenarioFile } from "../../../world/cluster/scenario-file.ts"
import type { ExperimentSource } from "../../../world/experiments/contract.ts"
import type { ExperimentStep, Files, Problem, Step } from "../contract.ts"
import { scenarioReferences } from "../../../world/cluster/scenario-references.ts"

/** The file and its manifests, as far as the lesson's folder has them. */
export function experimentSourceIn(folder: Files, file: string): ExperimentSource {
  const isPresent = (name: string): boolean => Object.hasOwn(folder, name)
  const names = isPresent(file) ? [file, ...scenarioReferences(folder[file] ?? "")] : []
  return { file, files: Object.fromEntries(names.filter(isPresent).map((name) => [name, folder[name] ?? ""])) }
}

export const problemInExperiment = ({ file, files }: ExperimentSource, field: string, message: string): Problem => ({
  file,
  line: positionsIn(files[file] ?? "")(field).line,
  field,
  message,
})

interface ExperimentRead extends Pick<ExperimentStep, "settings" | "solution"> {
  readonly problems: readonly Problem[]
}

const invalid = (...problems: readonly Problem[]): ExperimentRead => ({ settings: [], solution: undefined, problems })

type ScenarioRead =
  | { readonly settings: ExperimentStep["settings"]; readonly script: ScenarioFile["script"] }
  | { readonly problems: readonly Problem[] }

/** A missing file is a problem of the directive, and is not reported here. */
export function readExperimentScenario(source: ExperimentSource, values?: ExperimentStep["solution"]): ScenarioRead {
  const { file, files } = source
  const contentOf = (name: string): string | undefined => (Object.hasOwn(files, name) ? files[name] : undefined)
  const text = contentOf(file)
  if (text === undefined) return { problems: [] }
  const read = readScenarioFile(text, contentOf, values)
  if ("problems" in read)
    return { problems: read.problems.map(({ line, path, message }) => ({ file, line, field: path, message })) }
  const { chosen, script } = read.scenario
  if (chosen) return { settings: chosen.settings, script }
  return { problems: [problemInExperiment(source, "spec", "this scenario is not an experiment: add spec.experiment")] }
}

export function readExperimentFile(source: ExperimentSource): ExperimentRead {
  const read = readExperimentScenario(source)
  if ("problems" in read) return invalid(...read.problems)
  const { settings, script } = read
  if (!script.goals?.length) return { settings, solution: undefined, problems: [] }
  const refuse = (field: string, message: string): ExperimentRead =>
    invalid(problemInExperiment(source, field, message))
  const solution = script.experiment?.solution
  if (!solution) return refuse("spec.experiment", "in a lesson, an experiment with goals needs a solution")
  const solved = readExperimentScenario(source, solution)
  return "problems" in solved
    ? refuse("spec.experiment.solution", solved.problems.map(({ message }) => message).join("; "))
    : { settings, solution, problems: [] }
}

export const experimentProblems = (steps: readonly Step[]): readonly Problem[] =>
  steps.flatMap((step) => (step.type === "experiment" ? readExperimentFile(step.source).problems : []))
