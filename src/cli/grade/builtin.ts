// The built-in material that results can refer to by name.
import { existsSync } from "node:fs"
import { readScenarioFile, type ScenarioFile } from "../../world/cluster/scenario-file.ts"
import type { Draw } from "../../teaching/lessons/assignments.ts"
import type { ReleasedFiles } from "../../teaching/lessons/versions.ts"
import { codeInName } from "../../teaching/practice/incidents/code.ts"
import { generateIncident, scenarioFileName } from "../../teaching/practice/incidents/generate.ts"
import { planIncident } from "../../teaching/practice/incidents/plan.ts"
import { parseName } from "../../teaching/practice/tasks/code.ts"
import { generateTaskSet } from "../../teaching/practice/tasks/generate.ts"
import type { PassingValues, ScenarioArchive } from "../../worker/protocol/grading.ts"
import { builtinPassingValues } from "../../tooling/archive/experiments.ts"
import { readLessonArchive } from "../../tooling/archive/lessons.ts"
import { archiveOf, builtinScenarios } from "../../tooling/archive/scenarios.ts"
import { CliError } from "../errors.ts"
import { loadCatalogue } from "../incident/catalogue.ts"
import { loadBank } from "../tasks/bank.ts"

/** Remembers a function's result for each name. */
function cached<T>(load: (name: string) => T): (name?: string) => T {
  const results = new Map<string, T>()
  return (name = "") => {
    if (!results.has(name)) results.set(name, load(name))
    return results.get(name) as T
  }
}

const lessonArchive = cached(() => readLessonArchive())

/** The incident or set of tasks with a name such as "incident-a2-48213" or "ckad-a48213". */
export function generatedScenario(name: string): Draw | undefined {
  const incident = codeInName(name)
  if (incident) {
    const catalogue = loadCatalogue(incident.edition)
    return { file: scenarioFileName, files: generateIncident(catalogue, planIncident(catalogue, incident)).files }
  }
  const taskSet = parseName(name)
  return (
    taskSet && {
      file: "exam.yaml",
      files: { "exam.yaml": generateTaskSet(loadBank(taskSet.edition), taskSet).scenario },
    }
  )
}

/** The built-in drill, exam or incident with this name. Throws for a plain word that is none and is no file either. */
export function builtinScenario(name: string): ScenarioFile | undefined {
  if (!/^[\w-]+$/.test(name)) return undefined
  const { file = "", files = {} } = generatedScenario(name) ?? {}
  const read = file === "" ? undefined : readScenarioFile(files[file] ?? "", (each) => files[each])
  const scenario = read && "scenario" in read ? read.scenario : builtinScenarios(name)[0]
  if (scenario || existsSync(name)) return scenario
  const names = builtinScenarios().map((each) => each.name)
  throw new CliError(`${name}: no such file or built-in scenario; the built-in ones are ${names.join(", ")}`)
}

export const releasedScenarios: (name: string) => ScenarioArchive | undefined = cached(
  (name) => builtinScenarios(name).map(archiveOf)[0],
)

export const releasedLessons = (id: string): readonly ReleasedFiles[] => lessonArchive().get(id) ?? []

export const releasedPassingValues: () => PassingValues = cached(builtinPassingValues)
