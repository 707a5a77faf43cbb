// The file that a student hands in for a whole course, and the sheet that is made from a class's files.
import type { JsonObject } from "../../core/base/json.ts"
import type { Draw } from "../../teaching/lessons/assignments.ts"
import type { Assignment, Files } from "../../teaching/lessons/contract.ts"
import type { LessonRecord, Progress } from "../../teaching/lessons/progress.ts"
import type { ReleasedFiles } from "../../teaching/lessons/versions.ts"
import type { GradedRun, PassingValues, ScenarioArchive, SelfReported, EarlierVersion } from "./grading.ts"
import type { AttemptStamp } from "./scenario.ts"
import type { Score } from "../../teaching/lessons/standing.ts"
import type { Saved } from "./time.ts"

/** The file that a student hands in. Only what its recordings achieve in a replay earns points. */
export interface HandIn {
  readonly kind: "OrreryHandIn"
  readonly version: 1
  readonly orreryVersion: string
  /** The id of the course, if its index has one. */
  readonly course?: string | undefined
  readonly student: string
  /** In milliseconds since 1970. */
  readonly createdAt: number
  /** The progress in each lesson, by its id. */
  readonly lessons: Readonly<Record<string, LessonRecord>>
  /** The results that the course home shows. Files of 0.2.0 lack them. */
  readonly results?: Progress["scenarios"]
  /** Every run of an assignment that was started, also if its cluster is not in the file. Files of 0.3.0 lack them. */
  readonly runs?: readonly RunRecord[]
  /** The clusters of those lessons, and of drills, incidents and exams. */
  readonly clusters: readonly { readonly id: string; readonly saved: Saved; readonly activity?: string | undefined }[]
}

/** What a student's browser has noted of one run of a drill, incident or exam. No replay can confirm it. */
export interface RunRecord extends AttemptStamp {
  readonly assignment: string
  /** The name of its scenario. */
  readonly scenario: string
  /** Whose work it is; "" for a variation that no name draws. */
  readonly draw: string
  /** These three follow the run for as long as it is open. */
  readonly inputs?: AttemptInputs | undefined
  readonly score?: Score | undefined
  /** The cost of the hints that were opened in earlier attempts or on other branches, and not on this one. */
  readonly hintDebt?: number | undefined
  /** The cost of each hint that was opened in it, by index. */
  readonly hints?: Readonly<Record<string, number>> | undefined
  /** Both in milliseconds since 1970. */
  readonly endedAt?: number | undefined
  readonly answerSeenAt?: number | undefined
}

/** The inputs that belong to an attempt, and the simulated time at which it ended, if it did. */
export interface AttemptInputs {
  readonly count: number
  readonly hash: string
  /** Another branch can have the same inputs at other times. */
  readonly branch?: number | undefined
  readonly endedAt?: number | undefined
}

/** A recording from a student's file, not yet validated. */
export interface HandedInCluster {
  readonly id: string
  readonly saved: JsonObject
  /** What the page opened it for, such as "scenario/no-endpoints". */
  readonly activity?: string | undefined
  /** The fields of the result file around it, if it came in one. */
  readonly result?: JsonObject
}

/** A scenario that a run may belong to. */
export interface Candidate extends Draw {
  readonly assignment: string
  readonly archive?: ScenarioArchive | undefined
  /** Whether it was generated from the name that the run itself gives. */
  readonly isUnassigned?: boolean
}

/** Asks a worker to verify one lesson or one run of a scenario. It needs no open cluster. */
export type VerifyRequest = { readonly type: "verify" } & (LessonWork | RunWork)

export interface LessonWork {
  readonly assignment: string
  readonly files: Files
  readonly released: readonly ReleasedFiles[]
  /** Only for a lesson with an experiment. A page cannot load them while it is offline. */
  readonly passingValues?: PassingValues | "unavailable"
  readonly record: LessonRecord
  /** One for each attempt. */
  readonly clusters: readonly HandedInCluster[]
}

export interface RunWork {
  /** The name on the file. */
  readonly student: string
  readonly cluster: HandedInCluster
  readonly candidates: readonly Candidate[]
  /** Set if the run is an attempt that is over. */
  readonly attemptInputs?: AttemptInputs | undefined
}

/** The response to a {@link VerifyRequest}. Work is `ignored` if it belongs to no assignment. */
export type Verification = VerifiedWork | { readonly ignored: string } | FailedVerification

/** Work that could not be graded, and its assignment if that is known. */
export interface FailedVerification {
  readonly error: string
  readonly assignment?: string | undefined
}

/** What a replay found of one student's work on one assignment. */
export interface VerifiedWork extends Pick<GradedRun, "diagnosed" | "differences" | "recordedPoints" | "timeFactor"> {
  readonly assignment: string
  /** For a lesson, one point for each task. */
  readonly points: number
  readonly pointsMax: number
  readonly passed: boolean
  /** What the instructor should look into. */
  readonly flags: readonly string[]
  readonly notes: readonly string[]
  /** Set if the work was done on other checks or another set-up than the instructor's. */
  readonly earlier?: EarlierVersion | undefined
  /** Whether it was finished after its due date, by the clock of the student's computer. */
  readonly isLate?: true
  readonly selfReported?: SelfReported | undefined
  /** The tasks or goals that the student reached. */
  readonly steps: readonly StepOutcome[]
  readonly predictions: readonly PredictionOutcome[]
  /** Values that independent work does not share. */
  readonly fingerprints: readonly string[]
  /** The name under which an exam was taken, if that is not the name on the file. */
  readonly takenAs?: string | undefined
  /** Only on the board of a live class: the points are what the student's page says. */
  readonly isUnconfirmed?: true
  /** What the hints that are open in a run have taken off its points. */
  readonly hintCost?: number
  /** How the run began, if it began as a run of an assignment. */
  readonly attempt?: AttemptStamp
  /** Whether the recording lacks the attempt itself, and has only what was done instead afterwards. */
  readonly isAfterAttempt?: true
  /** Whether the recording of a run was changed afterwards. */
  readonly isEdited?: true
  /** The recording with exam mode off, for the instructor to open. */
  readonly run: Saved | undefined
}

export interface StepOutcome {
  readonly id: string
  readonly title: string
  readonly passed: boolean
  readonly tookHint: boolean
}

export interface PredictionOutcome {
  readonly id: string
  readonly question: string
  readonly answer: string
  readonly isWrong: boolean
}

export type Column = Pick<Assignment, "id" | "kind" | "title" | "weight" | "due">

/** A student's account on a learning platform, as the names of its exported files give it. */
export interface Account {
  readonly platform: "Moodle" | "Canvas"
  readonly name: string
  readonly id: string
  /** Whether the export hides who it is. The id then differs for each assignment. */
  readonly isAnonymous?: true
}

export interface StudentRow {
  /** The name in the student's latest file; "" if none of their files could be read. */
  readonly student: string
  readonly account: Account | undefined
  readonly files: readonly string[]
  /** The work that counts for each assignment. */
  readonly work: readonly VerifiedWork[]
  /** The attempts that were counted, but whose runs are in none of the files. Each also has a flag or a note. */
  readonly attemptsWithoutRun?: readonly { readonly assignment: string; readonly attempt: number }[]
  /** The assignments that have no points because work for them could not be graded. A flag says why. */
  readonly ungraded?: readonly string[]
  /** The weighted total, in percent. Null if no work was graded, or if an assignment with a weight is `ungraded`. */
  readonly total: number | null
  readonly flags: readonly string[]
  readonly notes: readonly string[]
}

/** A task or goal, and how many students reached it, did not pass it, and opened a hint for it. */
export interface StuckStep {
  readonly assignment: string
  readonly step: string
  readonly title: string
  readonly reached: number
  readonly stuck: number
  readonly tookHint: number
}

/** A wrong answer, and how many of the students who `answered` the question gave it. */
export interface WrongPrediction {
  readonly assignment: string
  readonly prediction: string
  readonly question: string
  readonly answer: string
  readonly students: number
  readonly answered: number
}

/** A version of an assignment that students worked on, and that is not the instructor's. */
export interface VersionInUse {
  readonly assignment: string
  /** What accepts it: "ASSIGNMENT@VERSION". */
  readonly id: string
  readonly students: number
  /** The students who saw a better result than the instructor's version gives them. */
  readonly sawMore: number
  readonly isAccepted: boolean
}

export interface ClassSheet {
  readonly assignments: readonly Column[]
  readonly students: readonly StudentRow[]
  readonly versions: readonly VersionInUse[]
  /** The worst first. */
  readonly stuck: readonly StuckStep[]
  readonly wrongPredictions: readonly WrongPrediction[]
  /** Files that could not be read and belong to no known student. */
  readonly unreadable: readonly { readonly file: string; readonly error: string }[]
}
