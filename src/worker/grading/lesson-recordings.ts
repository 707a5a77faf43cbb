// The recordings of a lesson, and how the versions in them differ from the instructor's.
import { needsNewerRelease, withUpgradeAdvice } from "../../world/cluster/recording/newer-release.ts"
import { readSaved } from "../../world/cluster/recording/read.ts"
import { readTopology, type Topology } from "../../world/cluster/topology.ts"
import type { Lesson, Step } from "../../teaching/lessons/contract.ts"
import { scriptId } from "../../teaching/lessons/versions.ts"
import type { LessonWork } from "../protocol/class-sheet.ts"
import type { Saved } from "../../core/sim/recording.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { rulesHash } from "./rules.ts"
import { checkOf } from "../../teaching/lessons/renames.ts"
import { doneForAnswer } from "../../teaching/lessons/done-for.ts"
import { goalsIn } from "../../teaching/lessons/lesson-state.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"
import { clusterAsRecorded } from "./recorded-profile.ts"

/** One attempt at a lesson. */
export interface LessonRecording {
  readonly id: string
  readonly saved: Saved
  /** The scripts that it was given, oldest first. Empty if the progress shows that they were changed in the file. */
  readonly scripts: readonly WrittenScript[]
}

/** Leaves out the clusters that are damaged. Throws for one of a later release, whose claims cannot be judged. */
export function readRecordings({ clusters, record }: LessonWork): readonly LessonRecording[] {
  return clusters.flatMap(({ id, saved }) => {
    const read = readSaved(saved)
    if (!read.ok && needsNewerRelease(read.error)) throw new Error(withUpgradeAdvice(read.error))
    if (!read.ok) return []
    const scripts = read.value.branches
      .flatMap(({ inputs }) => inputs)
      .flatMap(({ body }) => (body.type === "play/start" || body.type === "play/update" ? [body.script] : []))
    const isConsistent = id !== record.cluster || scripts.some((script) => scriptId({ script }) === record.script)
    return [{ id, saved: read.value, scripts: isConsistent ? scripts : [] }]
  })
}

export function topologyOf(cluster: JsonObject, { seed }: Saved): Topology {
  const topology = readTopology({ ...cluster, seed })
  if ("error" in topology) throw new Error(topology.error)
  return topology
}

export const rulesIn = ({ saved, scripts }: LessonRecording): readonly string[] =>
  scripts.map((script) => rulesHash(topologyOf(saved.topology, saved), script))

export function hasOtherRules(lesson: Lesson, recording: LessonRecording): boolean {
  const { saved } = recording
  const own = rulesHash(topologyOf(clusterAsRecorded(lesson, saved.topology), saved), lesson.script)
  return rulesIn(recording).some((hash) => hash !== own)
}

export const goalNames = ({ goals = [] }: WrittenScript): readonly string[] => goals.map(({ name }) => name)

/** The recorded answers to a prediction or an experiment. */
export const answersTo = ({ branches }: Saved, id: string): readonly string[] =>
  branches
    .flatMap(({ inputs }) => inputs)
    .flatMap(({ body }) => (body.type === "play/answer" && body.id === id ? [body.answer] : []))

/** Whether the student had a task done for them, on any branch. `ids` are the step ids that the task has had. */
export const wasDoneFor = ({ saved }: LessonRecording, ids: readonly string[]): boolean =>
  ids.some((id) => answersTo(saved, doneForAnswer(id).id).length > 0)

export const marksOf = ({ marks = [] }: WrittenScript): readonly string[] => marks

/** The name that a mark or attack of one script has in another: its own, or a new one in the same place. */
export function markIn(to: WrittenScript, from: WrittenScript, mark: string): string {
  // A lab's goal has the name of its page, which is also a mark.
  const page = marksOf(to).includes(mark) ? undefined : renamedGoal(from, to, mark)
  if (page !== undefined && marksOf(to).includes(page)) return page
  const inItsPlace = marksOf(to)[marksOf(from).indexOf(mark)]
  return marksOf(to).includes(mark) || inItsPlace === undefined || marksOf(from).includes(inItsPlace)
    ? mark
    : inItsPlace
}

/** The id that a step had in a recorded script, if the instructor has renamed it since. */
export function formerId({ script }: Lesson, step: Step, recorded: WrittenScript): string | undefined {
  if (step.type === "attack") {
    const mark = markIn(recorded, script, step.id)
    const checks = new Set(goalNames(recorded).map((goal) => checkOf(recorded, goal)))
    const isSame = goalsIn(step).some((goal) => goalNames(recorded).includes(goal) || checks.has(checkOf(script, goal)))
    return mark !== step.id && isSame ? `attack:${mark}` : undefined
  }
  if (step.type !== "check" || goalNames(recorded).includes(step.goal)) return undefined
  const goal = renamedGoal(script, recorded, step.goal)
  return goal && `check:${goal}`
}

/** The goal of `other` that has the same check under a name that `script` lacks. */
const renamedGoal = (script: WrittenScript, other: WrittenScript, goal: string): string | undefined =>
  goalNames(other).find((name) => !goalNames(script).includes(name) && checkOf(other, name) === checkOf(script, goal))
