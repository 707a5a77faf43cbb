// Progress in a lesson only says which tasks to look for. A task counts if its goal passes in a replay.
import type { Lesson, Step } from "../../teaching/lessons/contract.ts"
import { goalsIn, isRequirement } from "../../teaching/lessons/lesson-state.ts"
import { realign } from "../../teaching/lessons/realign.ts"
import type { LessonWork } from "../protocol/class-sheet.ts"
import type { Saved } from "../../core/sim/recording.ts"
import {
  formerId,
  goalNames,
  hasOtherRules,
  type LessonRecording,
  answersTo,
  marksOf,
  wasDoneFor,
} from "./lesson-recordings.ts"
import { provenAsBegun, provenGoals, seenGoals } from "./lesson-replay.ts"
import { clustersOf, earnedTasks, type LessonRecord } from "../../teaching/lessons/progress.ts"
import { nameInId, tasksAmong } from "../../teaching/lessons/step-ids.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"
import { earnsPoint, judgeExperiment, type ExperimentVerdict } from "./lesson-experiments.ts"

export type Outcome =
  | "passed"
  /** Not claimed. */
  | "open"
  /** Orrery did it for the student, who has not passed it in another attempt. */
  | "doneFor"
  /** The student completed the lesson before it had this task. */
  | "excused"
  /** It passed in the student's version of the lesson, but does not in the instructor's. */
  | "outdated"
  /** Claimed, but the recording was not handed in. */
  | "unrecorded"
  /** An experiment whose values come from another engine, and miss the goals on this one. */
  | "engineDiffers"
  | "refuted"

export interface Task {
  /** The name of its goal, attack or prediction. */
  readonly name: string
  readonly step: Step
  /** Its step id, and those that it had before it was renamed. */
  readonly ids: readonly string[]
  readonly isReached: boolean
  /** Whether an attempt was begun without it. */
  readonly isNew: boolean
  readonly outcome: Outcome
  /** Whether it passes only in the cluster that the student's file describes. */
  readonly needsOwnSetup: boolean
  /** Only for an experiment that was claimed. */
  readonly verdict: ExperimentVerdict | undefined
}

/** Decides each task of the instructor's lesson. The record has its `steps`. */
export function judgeTasks(lesson: Lesson, work: LessonWork, recordings: readonly LessonRecording[]): readonly Task[] {
  const claims = claimsOf(lesson, work.record, recordings)
  const isInRecording = ({ ids }: Claim): boolean => recordings.some((each) => wasDoneFor(each, ids))
  // The attempt in which a task was done for the student need not be handed in, if it earned nothing.
  const isAdmitted = ({ ids }: Claim): boolean =>
    ids.some((id) => work.record.doneFor?.[id] !== undefined) &&
    !ids.some((id) => Object.hasOwn(earnedTasks(work.record), id))
  const helped = claims.filter((claim) => isInRecording(claim) || isAdmitted(claim))
  const unhelped = claims.filter((claim) => !helped.includes(claim))
  const judged = judgeClaims(lesson, work, unhelped, recordings)
  return claims.map((claim) => {
    if (!helped.includes(claim)) return judged[unhelped.indexOf(claim)] as Task
    const otherAttempts = recordings.filter((each) => !wasDoneFor(each, claim.ids))
    const [task] = judgeClaims(lesson, work, [claim], otherAttempts) as readonly [Task]
    return task.outcome === "passed" ? task : { ...task, outcome: "doneFor", verdict: undefined }
  })
}

function judgeClaims(
  lesson: Lesson,
  { record, clusters, passingValues }: LessonWork,
  claims: readonly Claim[],
  recordings: readonly LessonRecording[],
): readonly Task[] {
  const goals = claims.flatMap(({ step, mayCount }) => (mayCount ? goalsIn(step) : []))
  const proven = provenGoals(lesson, recordings, goals)
  const asBegun = provenAsBegun(
    lesson,
    recordings,
    goals.filter((goal) => !proven.has(goal)),
  )
  const verdicts = new Map<Step, ExperimentVerdict>()
  for (const { step, mayCount } of claims)
    if (step.type === "experiment" && mayCount) verdicts.set(step, judgeExperiment(step, recordings, passingValues))
  function isProven({ step, name }: Claim): boolean {
    if (step.type === "predict") return recordings.some(({ saved }) => firstAnswer(saved, name) !== undefined)
    if (step.type === "experiment") return earnsPoint(verdicts.get(step))
    return goalsIn(step).every((goal) => proven.has(goal) || asBegun.has(goal))
  }
  const passed = claims.filter((claim) => claim.mayCount && isProven(claim))

  const earlier = recordings.filter((recording) => hasOtherRules(lesson, recording))
  const recordedGoals = new Set(earlier.flatMap(({ scripts }) => scripts.flatMap(goalNames)))
  const goalsThen = ({ step, ids }: Claim): readonly string[] =>
    (step.type === "check" ? ids.map(nameInId) : goalsIn(step)).filter((goal) => recordedGoals.has(goal))
  const doubted = claims.filter((claim) => claim.proofs.length > 0 && !passed.includes(claim))
  const seen = seenGoals(earlier, doubted.flatMap(goalsThen))
  function wasSeen(claim: Claim): boolean {
    const results = goalsThen(claim).map((goal) => seen.has(goal))
    return claim.step.type === "attack" ? earlier.length > 0 && results.every(Boolean) : results.some(Boolean)
  }

  function outcomeOf(claim: Claim): Outcome {
    if (passed.includes(claim)) return "passed"
    if (doubted.includes(claim) && wasSeen(claim)) return "outdated"
    if (claim.isNew && record.doneAt !== undefined) return passed.length > 0 ? "excused" : "open"
    if (!doubted.includes(claim)) return "open"
    if (verdicts.get(claim.step)?.type === "engineDiffers") return "engineDiffers"
    return claim.proofs.every((proof) => clusters.some(({ id }) => id === proof)) ? "refuted" : "unrecorded"
  }
  return claims.map((claim) => ({
    ...claim,
    outcome: outcomeOf(claim),
    needsOwnSetup: goalsIn(claim.step).some((goal) => asBegun.has(goal)),
    verdict: verdicts.get(claim.step),
  }))
}

interface Claim extends Omit<Task, "outcome" | "needsOwnSetup" | "verdict"> {
  /** The clusters in which the progress says that it was passed. */
  readonly proofs: readonly string[]
  readonly mayCount: boolean
}

function claimsOf(lesson: Lesson, record: LessonRecord, recordings: readonly LessonRecording[]): readonly Claim[] {
  const { walk, steps } = realign(lesson, record)
  const earned = earnedTasks(record)
  const scripts = recordings.flatMap((recording) => recording.scripts)
  // Releases up to 0.2.0 saved nothing of a checklist until all of its requirements were met.
  const mayLackClaims = record.earned === undefined || recordings.some(({ saved }) => saved.engine !== engineId)
  return tasksAmong(steps).map((id) => {
    const index = steps.indexOf(id)
    const step = lesson.steps[index] as Step
    const ids = [...new Set([id, ...scripts.flatMap((script) => formerId(lesson, step, script) ?? [])])]
    const wasShown = ids.some((each) => record.steps?.includes(each))
    const lacksIt = (script: WrittenScript): boolean =>
      step.type === "experiment"
        ? !marksOf(script).includes(step.id)
        : !goalsIn(step).some((goal) => goalNames(script).includes(goal)) && !formerId(lesson, step, script)
    const own = ids.flatMap((each) => earned[each] ?? [])
    const isNew = step.type === "predict" ? record.doneAt !== undefined && own.length === 0 : scripts.some(lacksIt)
    const wasDone = ids.some((each) => record.doneFor?.[each] !== undefined)
    const isImplied = own.length === 0 && record.doneAt !== undefined && wasShown && !isNew && !wasDone
    const proofs = isImplied ? clustersOf(record) : own
    const isInOpenChecklist = isRequirement(step) && index < walk.open && walk.past[index] === undefined
    return {
      name: nameInId(id),
      step,
      ids,
      proofs,
      isNew,
      mayCount: proofs.length > 0 || (mayLackClaims && isInOpenChecklist),
      isReached: proofs.length > 0 || (wasShown && index < walk.open),
    }
  })
}

export const firstAnswer = (saved: Saved, prediction: string): string | undefined => answersTo(saved, prediction)[0]
