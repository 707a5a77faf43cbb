import { withoutExamMode } from "./sheets/without-exam-mode.ts"
import type { Micros } from "../../core/base/time.ts"
import { engineId } from "../../world/cluster/engine-id.ts"
import { commitsOf, inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { withUpgradeAdvice } from "../../world/cluster/recording/newer-release.ts"
import { writeSaved } from "../../world/cluster/recording/write.ts"
import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import { answersThatCount, isDiagnosed } from "../../world/scenarios/diagnosed.ts"
import { allowsPausing, studentSeed } from "../../world/scenarios/exam.ts"
import { highestLevel } from "../../world/scenarios/knowledge.ts"
import { isExamScript, type WrittenScript } from "../../world/scenarios/script/written.ts"
import { clockStartOf, type ScenarioRunView } from "../../world/scenarios/view.ts"
import type { Input, Saved, Sitting } from "../../core/sim/recording.ts"
import type { Grade, GradedRun, ScenarioArchive, SelfReported, Submission } from "../protocol/grading.ts"
import { hasOtherHistory, replayRun, type Replayed } from "./replay.ts"
import { isStart, readSubmission, scenarioHash, type Start, type Submitted } from "./result.ts"
import { screenInputs } from "./screen.ts"
import { versionToGrade } from "./versions.ts"
import { rulesHash, versionOf, writtenRulesHash } from "./rules.ts"
import { isVersionOf, scenarioNameIn } from "./sheets/runs.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { readTopology } from "../../world/cluster/topology.ts"
import { incidentReport } from "../../world/scenarios/incident/report.ts"
import { recordedPointsOf } from "./recorded-points.ts"
import { DownloadError } from "../../core/base/download-error.ts"
import { scenarioAsRecorded } from "./recorded-profile.ts"
import { profileFlag } from "./sheets/profile-note.ts"
import { wasOnOtherEngine } from "../../world/cluster/recording/earlier-engines.ts"

/** A command in the instructor's scenario is malformed, which is never the student's fault. */
export class ScenarioMistake extends Error {}

/**
 * Grades a submission by replaying its allowed inputs against the instructor's scenario, or against the released
 * version of it in `archive` that the student used. Never throws.
 */
export async function grade(scenario: ScenarioFile, submission: Submission, archive?: ScenarioArchive): Promise<Grade> {
  const { file } = submission
  if ("error" in submission) return { file, status: "error", error: submission.error }
  try {
    const read = await readSubmission(submission.text)
    if (!read.ok) return { file, status: "error", error: withUpgradeAdvice(read.error) }
    return { file, ...gradeRun(scenario, archive, { ...read.value, scenarioName: submission.scenarioName }) }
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
  const asRecorded = scenarioAsRecorded(given, submitted.saved.topology)
  const { scenario, release } = versionToGrade(asRecorded, archive, submitted.saved.topology, start.body)
  const { student, timeFactor, attempt } = start.body
  const extraTime = timeFactor !== undefined && { timeFactor }
  const seed = student === undefined ? (start.body.seed ?? 0) : studentSeed(student, scenario.seed)
  const hash = rulesHash(submitted.saved.topology, start.body.script)
  const hasSameRules = hash === rulesHash(scenario.topology, scenario.script)
  const name = submitted.scenarioName ?? scenarioNameIn({ saved })
  const isSameScenario = hasSameRules || isVersionOf({ name, script: start.body.script }, scenario)
  const warnings = checkIdentity(scenario, submitted, start.body, seed, isSameScenario)
  // With the same rules the start is replayed as recorded, because the history hash depends on its wording too.
  // Only experiments have a warm-up. In a graded run, it would let a student move the start of the clock.
  const isAsRecorded = hasSameRules && warnings.length === 0 && start.body.warmUp === undefined
  const body: Start = isAsRecorded
    ? start.body
    : { type: "play/start", script: scenario.script, seed, ...extraTime, ...(attempt && { attempt }) }
  const isExact = isAsRecorded && saved.engine === engineId
  const screened = screenInputs(scenario, saved, { ...start, body }, isExact)
  const inputs = screened.inputs.map((input) => withSameHint(input, start.body.script, body.script))

  const { now, delays } = screened
  const commits = commitsOf(saved, saved.branch)
  const replayed = replayRun({ ...saved, topology: scenario.topology, inputs, commits, now, delays }, isExact)
  const { final } = replayed
  if (final.status === "broken") {
    const message = `the scenario failed to run with seed ${seed}: ${final.why}`
    throw final.mistakeAt === undefined ? new Error(message) : new ScenarioMistake(message)
  }
  const scored = score(final, replayed.inputs)
  const isComparable = isAsRecorded && inputs.length === recorded.length
  const recordedPoints = isComparable && !isExact ? recordedPointsOf(submitted, replayed, scored) : scored.points
  if (isComparable) warnings.push(...checkOutcome(submitted, replayed))
  if (recordedPoints > scored.points && warnings.length === 0) warnings.push(lostPoints)
  const isOtherVersion = !hasSameRules && warnings.length === 0
  const seen = isOtherVersion ? gradeAsSeen(scenario, submitted, start.body) : undefined
  const isUnexplained = isOtherVersion && !seen
  if (isUnexplained && hasOtherHistory(submitted.saved)) warnings.push(otherHistory)
  // A student who watches the replay of a finished run hands it in at an earlier time than its end.
  const rewoundBy = Math.max(0, (saved.branches.find(({ id }) => id === saved.branch)?.end ?? 0) - saved.now)
  // Waits can move the saved moment past a verdict that the student had not reached.
  const wasUndecided = rewoundBy === 0 && Object.values(saved.outcomes?.state ?? {}).includes("undecided")
  const handedInAt = wasUndecided ? now : replayed.now
  const isUnfinished = seen ? seen.isUnfinished : isAsRecorded && (final.endedAt ?? Infinity) > handedInAt + rewoundBy
  const differences = isComparable ? replayed.differences : (seen?.differences ?? [])
  const { sitting } = saved
  if (sitting && sitting.pauses > 0 && !allowsPausing(scenario.script))
    warnings.push("the exam forbids pausing, but the result reports a pause")
  warnings.push(...(seen?.warnings ?? []).filter((warning) => !warnings.includes(warning)))
  const earlierProfile = asRecorded === given ? undefined : asRecorded.topology.profile
  const isFromEarlierRelease = wasOnOtherEngine(submitted.saved)
  if (earlierProfile !== undefined && !isFromEarlierRelease) warnings.push(profileFlag(earlierProfile))
  const forbidden = screened.violations
    .filter(({ at }) => isInTime(final, at))
    .map(({ at, ...action }) => ({ ...action, atSeconds: secondsAt(final, at) }))
  return {
    status: forbidden.length + warnings.length > 0 ? "flagged" : "ok",
    student: student ?? "",
    seed,
    verdict: final.status === "passed" ? "passed" : "failed",
    seconds: secondsAt(final, final.endedAt ?? saved.now),
    ...scored,
    ...incidentReport(final),
    ...(student === undefined && diagnosedIn(saved, start.at, final)),
    forbidden,
    warnings,
    ...(differences.length > 0 && { differences }),
    ...(recordedPoints !== scored.points && { recordedPoints }),
    ...(release === undefined ? {} : { scenarioRelease: release }),
    ...(earlierProfile !== undefined && isFromEarlierRelease && { earlierProfile }),
    ...(seen?.warnings.length === 0 && {
      earlier: {
        version: versionOf(writtenRulesHash(submitted.saved.topology, start.body.script)),
        points: seen.points,
        pointsMax: seen.pointsMax,
        passed: seen.verdict === "passed",
      },
    }),
    ...(isUnexplained && { hadBrokenVersion: true }),
    ...(!isSameScenario && { isOtherScenario: true }),
    ...(isUnfinished && { isUnfinished: true }),
    ...(sitting && { selfReported: selfReportedIn(sitting) }),
    ...extraTime,
    run: withoutExamMode(saved),
  }
}

/** The answer comes after the end of the run, so it is read from the recording instead of being replayed. */
function diagnosedIn(
  saved: Saved<string>,
  begunAt: Micros,
  { diagnosis }: ScenarioRunView,
): Pick<GradedRun, "diagnosed"> {
  const branches = saved.branches.map(({ id }) => inputsOf(saved, id))
  const diagnosed = diagnosis && isDiagnosed(diagnosis, answersThatCount(diagnosis, branches, begunAt))
  return diagnosed === undefined ? {} : { diagnosed }
}

/** Grades a run against the version in its own recording. Undefined if that does not run, as before a correction. */
function gradeAsSeen(
  { namesNoProfile: _namesNoProfile, ...scenario }: ScenarioFile,
  submitted: Submitted,
  { script }: Start,
): Omit<GradedRun, "file"> | undefined {
  const topology = readTopology(submitted.saved.topology)
  if ("error" in topology) return undefined
  try {
    const saved = { ...submitted.saved, topology: JSON.parse(JSON.stringify(topology)) as JsonObject }
    return gradeRun({ ...scenario, topology, script }, undefined, { ...submitted, saved })
  } catch (error) {
    if (error instanceof DownloadError) throw error
    return undefined
  }
}

/** A hint is recorded by its position, which moves when the instructor adds one before it. */
function withSameHint(input: Input, recorded: WrittenScript, script: WrittenScript): Input {
  if (input.body.type !== "play/hint" || recorded === script) return input
  const text = recorded.hints?.[input.body.hint]?.text ?? ""
  const hints = (script.hints ?? []).map((hint) => hint.text)
  const hasMoved = hints[input.body.hint] !== text && hints.includes(text)
  return hasMoved ? { ...input, body: { ...input.body, hint: hints.indexOf(text) } } : input
}

const selfReportedIn = ({ attempt, elapsedMillis, pauses, pausedMillis }: Sitting): SelfReported => ({
  attempt,
  realSeconds: Math.round(elapsedMillis / 1000),
  pauses,
  pausedSeconds: Math.round(pausedMillis / 1000),
})

const isInTime = ({ endedAt }: ScenarioRunView, at: Micros): boolean => endedAt === undefined || at <= endedAt

const secondsAt = (run: ScenarioRunView, at: Micros): number => Math.max(0, Math.round((at - clockStartOf(run)) / 1e6))

function score(
  final: ScenarioRunView,
  inputs: readonly Input[],
): Pick<GradedRun, "points" | "pointsMax" | "goals" | "hints" | "hintCost" | "levelReached"> {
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
  const costs = hintCost + (final.ownOutages?.cost ?? 0)
  const revealed = hints.flatMap(({ reveals }) => reveals ?? [])
  return {
    points: Math.max(0, earned - costs),
    pointsMax: final.pointsMax,
    goals,
    hints: hints.length,
    hintCost,
    ...(revealed.length > 0 && { levelReached: highestLevel(...revealed) }),
  }
}

const lostPoints = "it was recorded with another version of Orrery, and its replay earns fewer points"
const otherSeed = "the recorded seed does not belong to this name"
export const otherHistory = "the recording was edited: its history hash does not match"

/** Whether a recording was changed after the run, as it is when a student puts their name on another's. */
export const wasEdited = ({ warnings }: Pick<GradedRun, "warnings">): boolean =>
  warnings.includes(otherSeed) || warnings.includes(otherHistory)

/** Warns unless this is the named student's run of the instructor's scenario. */
function checkIdentity(
  scenario: ScenarioFile,
  { saved, claims }: Submitted,
  start: Start,
  seed: number,
  isSameScenario: boolean,
): string[] {
  const warnings: string[] = []
  if (!isSameScenario) warnings.push(`the recorded scenario ("${start.script.title ?? ""}") differs from yours`)
  else if (claims && claims.hash !== scenarioHash(saved.topology, start.script))
    warnings.push("the scenario hash in the file does not match its recording")
  if (start.student === undefined && (claims || isExamScript(scenario.script)))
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
    const stricter =
      (saved.topology["profile"] ?? 1) === 1 ? "; up to 0.6.0, cluster profile 1 enforced fewer rules" : ""
    const excuse = isSameEngine ? "" : ` (it was recorded with another version of Orrery${stricter})`
    warnings.push(`the file claims ${claimed} points, but its recording gives ${whenSaved.points}${excuse}`)
  }
  if (isSameEngine && (claims || saved.hash !== undefined) && saved.hash !== whenSaved.hash) warnings.push(otherHistory)
  return warnings
}
