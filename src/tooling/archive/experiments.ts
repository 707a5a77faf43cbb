// Which values passed the built-in experiments in each release. The installed CLI uses this module too.
import { existsSync } from "node:fs"
import { join } from "node:path"
import { groupBy } from "../../core/base/group.ts"
import { readLesson } from "../../teaching/lessons/read/lesson.ts"
import { experimentRules } from "../../worker/grading/experiment-rules.ts"
import type { BuiltinExperiment, PassingValues } from "../../worker/protocol/grading.ts"
import type { ExperimentSource } from "../../world/experiments/contract.ts"
import { filesIn } from "../site/course.ts"
import { lessonsDirectory } from "./lessons.ts"
import { readArchive, type ArchivedExperiment, type ArchiveParts } from "./store.ts"

type CurrentSource = (experiment: ArchivedExperiment) => ExperimentSource | undefined

/**
 * `releases` are oldest first. A version of an experiment gets the values of every release up to the last that had it,
 * so an edit by a later release keeps earlier points. The rules are hashed here and not in the archive, so that a later
 * release can change how they are hashed.
 */
export function passingValuesOf(
  releases: readonly ArchiveParts["experiments"][],
  currentSource: CurrentSource,
): PassingValues {
  const all = releases.flatMap(({ engine, experiments }) => experiments.map((each) => ({ ...each, engine })))
  const table: Record<string, BuiltinExperiment> = {}
  for (const versions of groupBy(all, ({ folder, id }) => `${folder}/${id}`).values()) {
    const passed = versions.map(({ engine, passing }) => ({ engine, passing }))
    for (const [i, { source }] of versions.entries())
      table[experimentRules(source)] = { isCurrent: false, releases: passed.slice(0, i + 1) }
    const current = versions[0] && currentSource(versions[0])
    if (current) table[experimentRules(current)] = { isCurrent: true, releases: passed }
  }
  return table
}

/** An archived experiment as `lessons/` has it now, unless it was removed. */
export function currentSourceOf({ folder, id }: ArchivedExperiment): ExperimentSource | undefined {
  const directory = join(lessonsDirectory, folder)
  const lesson = existsSync(directory) ? readLesson(filesIn(directory)) : undefined
  const steps = lesson && "steps" in lesson ? lesson.steps : []
  return steps.filter((step) => step.type === "experiment").find((step) => step.id === id)?.source
}

export const builtinPassingValues = (): PassingValues =>
  passingValuesOf(
    readArchive("experiments").map(({ content }) => content),
    currentSourceOf,
  )
