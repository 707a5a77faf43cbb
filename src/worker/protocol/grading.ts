import type { ScenarioFile } from "../../world/cluster/scenario-file.ts"
import type { Knowledge } from "../../world/scenarios/knowledge.ts"
import type { Saved } from "./time.ts"
import type { Score } from "../../teaching/lessons/standing.ts"
import type { IncidentReport } from "../../world/scenarios/incident/report.ts"
import type { OutcomeDifference } from "../../world/cluster/outcomes.ts"
import type { TimeFactor } from "../../core/base/time-factor.ts"

export { studentMax } from "../../world/cluster/recording/limits.ts"

/** The exam that is taken in the open cluster. */
export interface ExamView {
  readonly student: string
  readonly canPause: boolean
}

/** The response to a `result` request; undefined outside an exam. */
export interface ResultResponse {
  readonly type: "result"
  readonly id: number
  readonly result: ExamResult | undefined
}

/** The file that a student hands in. Grading checks every field and trusts none. */
export interface ExamResult {
  readonly kind: "ExamResult"
  readonly version: 1
  /** The version of Orrery that wrote the file. Absent in files of 0.1.0. */
  readonly orreryVersion?: string
  readonly student: string
  readonly scenario: { readonly title: string; readonly hash: string }
  /** The score that the student saw. */
  readonly points: number
  readonly recording: Saved
}

/** The text of a result, a recording or a link; or why the file could not be read. */
export type Submission = { readonly file: string } & (
  | { readonly text: string; readonly scenarioName?: string }
  | { readonly error: string }
)

/** A built-in drill or exam as a release of Orrery had it. */
export interface ReleasedScenario {
  readonly release: string
  readonly scenario: ScenarioFile
}

/** The versions of one built-in drill or exam. */
export interface ScenarioArchive {
  /** Identifies the version that ships now. */
  readonly current: { readonly hash: string; readonly seed: number }
  readonly released: readonly ReleasedScenario[]
}

/** Where a site lists the names of the built-in scenarios. */
export const archiveIndexPath = "scenario-archive.js"

/** Where a site keeps the {@link ScenarioArchive} of a built-in scenario. */
export const archivePath = (name: string): string => `scenario-archive/${name}.js`

/** One version of a built-in experiment. */
export interface BuiltinExperiment {
  /** Whether it is the version that ships now. */
  readonly isCurrent: boolean
  /** Every answer that met the goals on the engine of a release, for this version or an earlier one. */
  readonly releases: readonly { readonly engine: string; readonly passing: readonly string[] }[]
}

/** The built-in experiments, by the hash of their rules. */
export type PassingValues = Readonly<Record<string, BuiltinExperiment>>

/** Where a site keeps its {@link PassingValues}. */
export const passingValuesPath = "scenario-archive/experiments/passing-values.js"

/** Asks a worker for one {@link Grade}. It needs no open cluster. */
export interface GradeRequest {
  readonly type: "grade"
  readonly scenario: ScenarioFile
  /** That of the built-in scenario with the same name, if there is one. */
  readonly archive?: ScenarioArchive | undefined
  readonly submission: Submission
}

/** One row of the class sheet. */
export type Grade = GradedRun | { readonly file: string; readonly status: "error"; readonly error: string }

/** What a replay found. Times are simulated seconds since the scenario's clock started. */
export interface GradedRun extends IncidentReport {
  readonly file: string
  /** `flagged` if there are forbidden actions or warnings. */
  readonly status: "ok" | "flagged"
  /** Empty for a run outside exam mode. */
  readonly student: string
  readonly seed: number
  readonly verdict: "passed" | "failed"
  /** The goals' points minus the cost of hints, and at least 0. */
  readonly points: number
  readonly pointsMax: number
  readonly seconds: number
  readonly goals: readonly GradedGoal[]
  readonly hints: number
  readonly hintCost: number
  /** Set if a hint raised the level of knowledge. */
  readonly levelReached?: Knowledge
  readonly forbidden: readonly ForbiddenAction[]
  readonly warnings: readonly string[]
  /** What turned out differently than in the recording, commands first. Absent if nothing did. */
  readonly differences?: readonly OutcomeDifference[]
  /** The points that the file of another engine shows, if a replay by the same rules gives others. They never count. */
  readonly recordedPoints?: number
  /** The release whose version of a built-in scenario was used, if that is not the instructor's version. */
  readonly scenarioRelease?: string
  /** The profile that it was graded on, if the scenario names none and the run had an earlier default. */
  readonly earlierProfile?: number
  /** Set if the run had other checks or another set-up than the instructor's scenario. */
  readonly earlier?: EarlierVersion
  /** Set instead of `earlier` if that version does not run. */
  readonly hadBrokenVersion?: boolean
  /** Set if the run is of no version of the scenario that it was graded against. */
  readonly isOtherScenario?: true
  /** Set if the recording stops before the scenario ends. */
  readonly isUnfinished?: boolean
  /** Absent in the results of 0.1.0, in links, and outside exam mode. */
  readonly selfReported?: SelfReported
  /** The factor that the run and its replay had. Nothing shows who granted it. Absent with the standard time. */
  readonly timeFactor?: TimeFactor
  /** The student's own recording with exam mode off, for the instructor to open. */
  readonly run: Saved
}

/**
 * What work earns in a replay of the version in its own recording. A file cannot show who wrote that version, so this
 * counts only if the instructor accepts it.
 */
export interface EarlierVersion extends Score {
  /** The same for all students who had these checks and this set-up, in any wording. */
  readonly version: string
}

/** What the student's browser measured. A replay cannot confirm it. */
export interface SelfReported {
  readonly attempt: number
  /** The real time that the exam took, including its pauses. */
  readonly realSeconds: number
  readonly pauses: number
  readonly pausedSeconds: number
}

export interface GradedGoal {
  readonly name: string
  readonly passed: boolean
  readonly points: number
  readonly pointsMax: number
  readonly atSeconds: number | undefined
}

export interface ForbiddenAction {
  /** The type of the input, or "rewind". */
  readonly type: string
  readonly description: string
  readonly atSeconds: number
}
