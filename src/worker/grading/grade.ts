import { textAt } from "../../core/base/json-path.ts"
import type { Micros } from "../../core/base/time.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { allowsPausing, studentSeed } from "../../world/scenarios/exam.ts"
import type { ScenarioRunView } from "../../world/scenarios/view.ts"
import type { Input, Saved, Sitting } from "../../core/sim/recording.ts"
import type { Grade, GradedRun, ScenarioArchive, SelfReported, Submission } from "../protocol/grading.ts"
import { replayRun, type Replayed } from "./replay.ts"
import { hashOfEitherCopy, isStart, readSubmission, scenarioHash, type Start, type Submitted } from "./result.ts"
import { screenInputs } from "./screen.ts"
import { versionToGrade } from "./versions.ts"

/**
 * Grades a submission by replaying its allowed inputs against the instructor's scenario, or against the released
 * version of it in `archive` that the student used. Never throws.
 */
export async function grade(scenario: ScenarioFile, submission: Submission, archive?: ScenarioArchive): Promise<Grade> {
  const { file } = submission
  if ("error" in submission) return { file, status: "error", error: submission.error }
  try {
    const read = await readSubmission(submission.text)
    return read.ok ? { file, ...gradeRun(scenario, archive, read.value) } : { file, status: "error", error: read.error }
  } catch (error) {
    return { file, status: "error", error: error instanceof Error ? error.message : String(error) }
  }
}

/** Like {@link grade}, for a validated recording. Throws if it cannot be graded. */
export function gradeRun(
  given: ScenarioFile,
  archive: ScenarioArchive | undefined,
  submitted: Submitted,
): Omit<GradedRun, "file"> {
  const saved = writeSaved(submitted.saved)
  const recorded = inputsOf(saved, saved.branch)
  const start = recorded.find(isStart)
  if (!start) throw new Error("no scenario was started in this recording")
  const { scenario, release } = versionToGrade(given, archive, submitted.saved.topology, start.body)
  const { student } = start.body
  const seed = student === undefined ? (start.body.seed ?? 0) : studentSeed(student, scenario.seed)
  const warnings = checkIdentity(scenario, submitted, start.body, seed)
  // An equal start is replayed as recorded, because the history hash depends on the order of its fields.
  const body: Start = warnings.length === 0 ? start.body : { type: "play/start", script: scenario.script, seed }
  const { inputs, violations } = screenInputs(scenario, saved, { ...start, body })

  const replayed = replayRun({ ...saved, topology: scenario.topology, inputs })
  const { final } = replayed
  if (final.status === "broken") throw new Error(`the scenario failed to run with seed ${seed}: ${final.why}`)
  if (warnings.length === 0 && inputs.length === recorded.length) warnings.push(...checkOutcome(submitted, replayed))
  const { sitting } = saved
  if (sitting && sitting.pauses > 0 && !allowsPausing(scenario.script))
    warnings.push("the exam forbids pausing, but the result reports a pause")
  const forbidden = violations
    .filter(({ at }) => isInTime(final, at))
    .map(({ at, ...action }) => ({ ...action, atSeconds: secondsAt(final, at) }))
  return {
    status: forbidden.length + warnings.length > 0 ? "flagged" : "ok",
    student: student ?? "",
    seed,
    verdict: final.status === "passed" ? "passed" : "failed",
    seconds: secondsAt(final, final.endedAt ?? saved.now),
    ...score(final, replayed.inputs),
    forbidden,
    warnings,
    ...(release === undefined ? {} : { scenarioRelease: release }),
    ...(sitting && { selfReported: selfReportedIn(sitting) }),
    run: withoutExamMode(saved),
  }
}

const selfReportedIn = ({ attempt, elapsedMillis, pauses, pausedMillis }: Sitting): SelfReported => ({
  attempt,
  realSeconds: Math.round(elapsedMillis / 1000),
  pauses,
  pausedSeconds: Math.round(pausedMillis / 1000),
})

const isInTime = ({ endedAt }: ScenarioRunView, at: Micros): boolean => endedAt === undefined || at <= endedAt

const secondsAt = ({ begunAt, startedAt = begunAt }: ScenarioRunView, at: Micros): number =>
  Math.max(0, Math.round((at - startedAt) / 1e6))

function score(
  final: ScenarioRunView,
  inputs: readonly Input[],
): Pick<GradedRun, "points" | "pointsMax" | "goals" | "hints" | "hintCost"> {
  const goals = final.goals.map(({ name, state, points, decidedAt }) => ({
    name,
    passed: state === "passed",
    points: state === "passed" ? points : 0,
    pointsMax: points,
    atSeconds: decidedAt === undefined ? undefined : secondsAt(final, decidedAt),
  }))
  const hints = final.hints.filter(({ hint }) =>
    inputs.some(({ at, body }) => "hint" in body && body.hint === hint && isInTime(final, at)),
  )
  const hintCost = hints.reduce((sum, { cost }) => sum + cost, 0)
  const earned = goals.reduce((sum, { points }) => sum + points, 0)
  return { points: Math.max(0, earned - hintCost), pointsMax: final.pointsMax, goals, hints: hints.length, hintCost }
}

const otherSeed = "the recorded seed does not belong to this name"
const otherHistory = "the recording was edited: its history hash does not match"

/** Whether a recording was changed after the run, as it is when a student puts their name on another's. */
export const wasEdited = ({ warnings }: Pick<GradedRun, "warnings">): boolean =>
  warnings.includes(otherSeed) || warnings.includes(otherHistory)

/** Warns unless this is the named student's run of the instructor's scenario. */
function checkIdentity(scenario: ScenarioFile, { saved, claims }: Submitted, start: Start, seed: number): string[] {
  const warnings: string[] = []
  if (hashOfEitherCopy(saved.topology, start.script) !== hashOfEitherCopy(scenario.topology, scenario.script))
    warnings.push(`the recorded scenario ("${textAt(start.script, "title")}") differs from yours`)
  else if (claims && claims.hash !== scenarioHash(saved.topology, start.script))
    warnings.push("the scenario hash in the file does not match its recording")
  if (start.student === undefined && (claims || "exam" in scenario.script))
    warnings.push("the run was not in exam mode")
  else if (claims && claims.student !== start.student)
    warnings.push(`the name in the file was changed to "${claims.student.slice(0, 100)}"`)
  if (seed !== (start.seed ?? 0)) warnings.push(otherSeed)
  return warnings
}

/** Warns if a recording that was replayed unchanged does not lead to what the file says. */
function checkOutcome({ saved, claims }: Submitted, { whenSaved }: Replayed): readonly string[] {
  if (!whenSaved) return []
  const warnings: string[] = []
  const isSameEngine = saved.engine === engineId
  // A later release may accept an answer that an earlier one refused.
  const hasGained = !isSameEngine && typeof claims?.points === "number" && claims.points < whenSaved.points
  if (claims && claims.points !== whenSaved.points && !hasGained) {
    const claimed = typeof claims.points === "number" ? claims.points : "no"
    const excuse = isSameEngine ? "" : " (it was recorded with another version of Orrery)"
    warnings.push(`the file claims ${claimed} points, but its recording gives ${whenSaved.points}${excuse}`)
  }
  if (isSameEngine && (claims || saved.hash !== undefined) && saved.hash !== whenSaved.hash) warnings.push(otherHistory)
  return warnings
}

function withoutExamMode({ hash: _hash, sitting: _sitting, ...saved }: Saved<string>): Saved<string> {
  const unlocked = (input: Input<string>): Input<string> => {
    if (!isStart(input)) return input
    const { student: _student, hides: _hides, ...body } = input.body
    return { ...input, body }
  }
  return { ...saved, branches: saved.branches.map((branch) => ({ ...branch, inputs: branch.inputs.map(unlocked) })) }
}
