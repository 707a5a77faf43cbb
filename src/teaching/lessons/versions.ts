// Decides on which text a learner continues a lesson that has been revised since they began it.
import { fingerprint } from "../../core/base/hash.ts"
import type { Files, Lesson } from "./contract.ts"
import type { LessonRecord } from "./progress.ts"
import { stepIds } from "./step-ids.ts"
import { isTask } from "./lesson-state.ts"

/** A lesson's files as a release had them. */
export interface ReleasedFiles {
  readonly release: string
  readonly files: Files
}

type Begun = Pick<LessonRecord, "steps" | "script" | "setup">

/** The fingerprint of everything that a lesson gives to the scenario runner. */
export const scriptId = ({ script }: Pick<Lesson, "script">): string => fingerprint(JSON.stringify(script), 1)

/** The fingerprint of what a lesson's cluster is created with: its topology, its first objects and its scenario. */
export function setupId({ cluster, script, originalSetup }: Lesson): string {
  if (originalSetup !== undefined) return originalSetup
  const { goals: _goals, let: _let, marks: _marks, title: _title, ...setup } = script
  return fingerprint(JSON.stringify([cluster, setup]), 1)
}

/** Whether the lesson still has these tasks, questions, runs and marks, in the same order. */
function hasSteps(lesson: Lesson, ids: readonly string[]): boolean {
  const expected = ids.filter((id) => /^(check|attack|experiment|predict|mark|run)[^/]*$/.test(id))
  const kept = stepIds(lesson).filter((id) => expected.includes(id))
  return kept.join() === expected.join()
}

/** What the stored letters of each prediction mean. */
const answerKeys = ({ steps }: Lesson): readonly string[] =>
  steps.flatMap((step) =>
    step.type === "predict" ? [JSON.stringify([step.id, step.truth, step.choices.map(({ id }) => id)])] : [],
  )

/** Whether the cluster and the answers of a learner who began `earlier` are all that `latest` needs. */
const canContinue = (earlier: Lesson, latest: Lesson): boolean =>
  setupId(earlier) === setupId(latest) &&
  hasSteps(latest, stepIds(earlier)) &&
  // An added task would lower the share that the learner has earned.
  latest.steps.filter(isTask).length === earlier.steps.filter(isTask).length &&
  answerKeys(earlier).every((key) => answerKeys(latest).includes(key))

/** Whether the progress was made on this very version, so that no earlier one needs to be loaded. */
export const wasBegunOn = (lesson: Lesson, { steps, script, setup }: Begun): boolean =>
  steps === undefined ||
  (setup === setupId(lesson) && script === scriptId(lesson) && steps.join() === stepIds(lesson).join())

/**
 * The version on which saved progress continues: the latest, unless the learner began one of the `released` ones (oldest
 * first) and their cluster or answers do not fit the latest.
 */
export function versionFor({ steps = [], setup }: Begun, latest: Lesson, released: readonly Lesson[]): Lesson {
  // Progress without a setup is older than every release but the first in the archive.
  const candidates = setup === undefined ? released.slice(0, 1) : released.filter((each) => setupId(each) === setup)
  const begun = candidates.findLast((each) => hasSteps(each, steps))
  return begun && !canContinue(begun, latest) ? begun : latest
}
