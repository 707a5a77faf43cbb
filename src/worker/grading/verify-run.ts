// Finds the assignment that a run of a drill, incident or exam belongs to, and grades it against that.
import { goalTitle } from "../../core/base/goal-title.ts"
import { normalizeStudent } from "../../core/base/student-name.ts"
import { inputsOf } from "../../world/cluster/recording/branch-inputs.ts"
import { withUpgradeAdvice } from "../../world/cluster/recording/newer-release.ts"
import { readSaved } from "../../world/cluster/recording/read.ts"
import { readScenarioFile, type ScenarioFile } from "../../world/cluster/scenario-file.ts"
import type { Candidate, RunWork, StepOutcome, Verification } from "../protocol/class-sheet.ts"
import type { GradedRun } from "../protocol/grading.ts"
import { allowedFeatures } from "../../world/scenarios/exam.ts"
import { isScenarioInput } from "../../world/scenarios/inputs.ts"
import type { Saved } from "../../core/sim/recording.ts"
import { isExamScript } from "../../world/scenarios/script/written.ts"
import { cutToAttempt } from "./attempt-cut.ts"
import { fingerprintsOf } from "./fingerprints.ts"
import { gradeRun, wasEdited } from "./grade.ts"
import { claimsIn, hashOfEitherCopy, isStart, type Start, type Submitted } from "./result.ts"
import { forbiddenText, notesOf } from "./sheets/result-sheet.ts"
import { rulesHash } from "./rules.ts"
import { isVersionOf, scenarioNameIn } from "./sheets/runs.ts"
import { scenarioAsRecorded } from "./recorded-profile.ts"

/** The name under which the page starts a practice exam if the student gives none. */
const anonymous = "practice"

type Graded = Omit<GradedRun, "file">
type Match = Candidate & { readonly scenario: ScenarioFile }

export function verifyRun({ student, cluster, candidates, attemptInputs }: RunWork): Verification {
  const read = readSaved(cluster.saved)
  if (!read.ok) throw new Error(withUpgradeAdvice(read.error))
  const saved = read.value
  const start = inputsOf(saved, saved.branch).find(isStart)?.body
  if (!start) throw new Error("no scenario was started in it")
  const title = start.script.title ?? ""
  const scenarioName = scenarioNameIn(cluster)
  const match = findMatch(candidates, saved, start, scenarioName)
  if (!match) return { ignored: `"${title}" is not one of this student's assignments` }
  if (!hasAssignedSeed(match, start)) return { ignored: `a run of "${title}" is not this student's variation of it` }

  const { scenario } = match
  const submitted: Submitted = { saved, scenarioName, ...(cluster.result && { claims: claimsIn(cluster.result) }) }
  const isPractice = start.student === undefined && !isExamScript(scenario.script)
  const ofAttempt = attemptInputs ? cutToAttempt(saved, attemptInputs) : saved
  const graded =
    isPractice && !start.attempt ? gradeBestBranch(match, submitted) : gradeAttempt(match, submitted, ofAttempt)
  // In a drill, rewinding is part of the practice, and revealing the cause is how one gives up.
  const forbidden = graded.forbidden.filter(({ type }) => !isPractice || type !== "rewind").map(forbiddenText)
  const gaveUp = isPractice && (graded.points === 0 || revealedAfterMitigating(graded))
  const takenAs = isOwnRun(scenario, graded.student, student) ? undefined : graded.student
  return {
    assignment: match.assignment,
    points: graded.points,
    pointsMax: graded.pointsMax,
    passed: graded.verdict === "passed",
    ...(graded.diagnosed !== undefined && { diagnosed: graded.diagnosed }),
    flags: [
      ...(takenAs === undefined ? [] : [`it was taken under the name "${takenAs}"`]),
      ...(gaveUp ? [] : forbidden),
      ...graded.warnings,
    ],
    notes: [
      ...(match.isUnassigned ? [scenario.name] : []),
      ...(gaveUp ? forbidden : []),
      ...notesOf({ ...graded, file: "", forbidden: [], warnings: [] }),
      ...(graded.isUnfinished && graded.points > 0 ? ["it was handed in unfinished"] : []),
      ...(graded.hints > 0 ? [`hints opened: ${graded.hints}, at a cost of ${graded.hintCost}`] : []),
    ],
    earlier: graded.earlier,
    ...(graded.differences && { differences: graded.differences }),
    ...(graded.recordedPoints !== undefined && { recordedPoints: graded.recordedPoints }),
    selfReported: graded.selfReported,
    ...(graded.timeFactor !== undefined && { timeFactor: graded.timeFactor }),
    // A student did not get stuck at a check that they never had.
    steps: graded.earlier ? [] : stepsOf(scenario, graded, ofAttempt ?? saved),
    predictions: [],
    fingerprints: fingerprintsOf(cluster.id, saved),
    takenAs,
    ...(graded.hintCost > 0 && { hintCost: graded.hintCost }),
    ...(start.attempt && { attempt: start.attempt }),
    ...(!ofAttempt && { isAfterAttempt: true }),
    ...(wasEdited(graded) && { isEdited: true }),
    run: graded.run,
  }
}

/** Whether the student only revealed the cause, and earned nothing after that. */
function revealedAfterMitigating({ secondsToMitigate, goals, forbidden }: Graded): boolean {
  const earnedAt = Math.max(...goals.map(({ passed, atSeconds = 0 }) => (passed ? atSeconds : 0)))
  return (
    secondsToMitigate !== undefined &&
    forbidden.every(({ type, atSeconds }) => type === "rewind" || (type === "play/reveal" && atSeconds >= earnedAt))
  )
}

/** Only a practice exam, which allows solutions, may be taken without a name. */
function isOwnRun({ script }: ScenarioFile, takenAs: string, student: string): boolean {
  const name = normalizeStudent(takenAs)
  const isNameless = name === "" || (name === anonymous && allowedFeatures(script).includes("solutions"))
  return isNameless || name === normalizeStudent(student)
}

/** The assignment with the run's name. Only a run whose name is unknown or gone is matched by its contents. */
function findMatch(candidates: readonly Candidate[], saved: Saved, start: Start, name: string): Match | undefined {
  const matches = candidates.map((candidate) => ({ ...candidate, scenario: scenarioOf(candidate) }))
  const preferSeed = (found: readonly Match[]): Match | undefined =>
    found.find((match) => hasAssignedSeed(match, start)) ?? found[0]
  const equalBy = (hashOf: typeof rulesHash): Match | undefined => {
    const hash = hashOf(saved.topology, start.script)
    const isRecorded = ({ scenario }: Pick<Match, "scenario">): boolean =>
      hashOf(scenarioAsRecorded(scenario, saved.topology).topology, scenario.script) === hash
    return preferSeed(matches.filter((match) => isRecorded(match) || match.archive?.released.some(isRecorded)))
  }
  return (
    preferSeed(matches.filter(({ scenario }) => scenario.name === name)) ??
    equalBy(hashOfEitherCopy) ??
    equalBy(rulesHash) ??
    matches.find(({ isUnassigned }) => isUnassigned) ??
    preferSeed(matches.filter(({ scenario }) => isVersionOf({ name, script: start.script }, scenario)))
  )
}

/** Exam mode derives the seed from the student's name instead. */
const hasAssignedSeed = ({ seed, scenario }: Match, start: Start): boolean =>
  seed === undefined || start.student !== undefined || isExamScript(scenario.script) || start.seed === seed

/** Every run is compared with every assignment, so each file is parsed once. */
const parsed = new Map<string, ScenarioFile>()
/** Each student adds their own draws. */
const parsedMax = 500

function scenarioOf({ assignment, file, files }: Candidate): ScenarioFile {
  const key = JSON.stringify([file, files])
  const known = parsed.get(key)
  if (known) return known
  const read = readScenarioFile(files[file] ?? "", (name) => (Object.hasOwn(files, name) ? files[name] : undefined))
  if ("problems" in read) throw new Error(`the assignment ${assignment} is invalid: ${read.problems[0]?.message}`)
  if (parsed.size >= parsedMax) parsed.clear()
  parsed.set(key, read.scenario)
  return read.scenario
}

/** Grades the part of a recording that is the attempt. The diagnosis comes after it. */
function gradeAttempt({ scenario, archive }: Match, submitted: Submitted, saved = submitted.saved): Graded {
  const shown = gradeRun(scenario, archive, submitted)
  if (saved === submitted.saved) return shown
  const attempt = gradeRun(scenario, archive, { scenarioName: submitted.scenarioName, saved })
  return {
    ...withFindingsOf(shown, attempt),
    ...(shown.diagnosed !== undefined && { diagnosed: shown.diagnosed }),
  }
}

/** A student who has solved a drill may go back and try other things, so any of its branches can count. */
function gradeBestBranch({ scenario, archive }: Match, submitted: Submitted): Graded {
  const shown = gradeRun(scenario, archive, submitted)
  let best = shown
  const { hash: _hash, outcomes: _outcomes, ...saved } = submitted.saved
  for (const { id, end } of saved.branches) {
    if (best.verdict === "passed" || id === saved.branch || !inputsOf(saved, id).some(isStart)) continue
    const other = gradeRun(scenario, archive, {
      scenarioName: submitted.scenarioName,
      saved: { ...saved, branch: id, now: end },
    })
    if (other.verdict === "passed" || other.points > best.points) best = other
  }
  return best === shown ? shown : withFindingsOf(shown, best)
}

/** Only the shown branch has outcomes and a hash to compare with, so what its replay found stays in the report. */
function withFindingsOf({ warnings, differences, recordedPoints }: Graded, best: Graded): Graded {
  const reported: Graded = { ...best, ...(differences && { differences }) }
  const isLossMadeUp = recordedPoints !== undefined && recordedPoints <= best.points
  if (isLossMadeUp || warnings.length === 0) return reported
  return {
    ...reported,
    status: "flagged",
    warnings: [...new Set([...best.warnings, ...warnings])],
    ...(recordedPoints !== undefined && { recordedPoints }),
  }
}

/** The tasks of a timed exam, or else the goals. */
function stepsOf({ script }: ScenarioFile, { goals }: Graded, saved: Saved): readonly StepOutcome[] {
  const tasks = (script.tasks ?? []).map(({ name: id, title }) => {
    const checks = goals.filter(({ name }) => name.replace(/-\d+$/, "") === id)
    return { id, title, passed: checks.every(({ passed }) => passed), tookHint: false }
  })
  if (tasks.length > 0) return tasks
  const opened = inputsOf(saved, saved.branch).flatMap(({ body }) =>
    isScenarioInput(body) && body.type === "play/hint" ? [script.hints?.[body.hint]?.goal ?? ""] : [],
  )
  return goals.map(({ name, passed }, i) => ({
    id: name,
    title: goalTitle(name, script.goals?.[i]?.title),
    passed,
    tookHint: opened.some((goal) => goal === name || goal === ""),
  }))
}
