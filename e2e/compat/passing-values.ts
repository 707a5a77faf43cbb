// Runs each built-in experiment with every combination of values that a student can choose.
import { readQuickJs } from "../../src/cli/quickjs.ts"
import { assert } from "../../src/core/base/assert.ts"
import { provideQuickJs } from "../../src/machine/javascript/binary.ts"
import type { ExperimentStep } from "../../src/teaching/lessons/contract.ts"
import { writeAnswer } from "../../src/teaching/lessons/experiment-answer.ts"
import { readLesson } from "../../src/teaching/lessons/read/lesson.ts"
import { lessonsDirectory } from "../../src/tooling/archive/lessons.ts"
import type { ArchiveParts } from "../../src/tooling/archive/store.ts"
import { libraryIn } from "../../src/tooling/site/course.ts"
import { engineId } from "../../src/world/cluster/engine-id.ts"
import { meetsGoals } from "../../src/world/experiments/contract.ts"
import { runExperiment } from "../../src/world/experiments/experiment-runner.ts"
import { readExperiment } from "../../src/world/experiments/read-experiment.ts"
import type { Setting, SettingValues } from "../../src/world/scenarios/script/experiment.ts"

const combinationsOf = (settings: readonly Setting[]): readonly SettingValues[] =>
  settings.reduce<readonly SettingValues[]>(
    (chosen, { name, values }) => chosen.flatMap((others) => values.map((value) => ({ ...others, [name]: value }))),
    [{}],
  )

function passingAnswers(step: ExperimentStep): readonly string[] {
  const combinations = combinationsOf(step.settings)
  console.log(`Running the experiment ${step.id} ${combinations.length} times`)
  return combinations
    .filter((values) => {
      const setup = readExperiment(step.source, values)
      return !("problems" in setup) && meetsGoals(runExperiment(setup))
    })
    .map((values) => writeAnswer(step, values))
}

export function recordPassingValues(): ArchiveParts["experiments"] {
  provideQuickJs(readQuickJs)
  const { courses, bundles } = libraryIn(lessonsDirectory)
  const experiments = courses
    .flatMap(({ lessons }) => lessons)
    .flatMap(({ folder }) => {
      const lesson = readLesson(bundles[folder] ?? {})
      assert("steps" in lesson, `${folder} is a valid lesson`)
      // An experiment without goals has no solution, and earns no point.
      return lesson.steps.flatMap((step) =>
        step.type === "experiment" && step.solution
          ? [{ folder, id: step.id, source: step.source, passing: passingAnswers(step) }]
          : [],
      )
    })
  return { engine: engineId, experiments }
}
