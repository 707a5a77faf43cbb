import type { JsonObject } from "../base/json.ts"
import type { Micros } from "../base/time.ts"
import type { FileProblem, Scenario } from "../cluster/scenario-file.ts"
import type { Saved } from "./time.ts"
import type { Block, Files, Lesson, Library, Problem } from "../lessons/contract.ts"

/** What the page says of lessons before one is played: answered whether a world is open or not. */
export type LessonOrder =
  /** Finds the lessons and drills among imported files; answered by {@link Listed}. */
  | { readonly type: "lesson/list"; readonly id: number; readonly files: Files }
  /** A lesson's folder, to be read whole; answered by {@link LessonRead}. */
  | { readonly type: "lesson/read"; readonly id: number; readonly files: Files; readonly language: string }
  /** The text of a scenario, to be read whole; answered by {@link ScenarioRead}. `files`: texts beside it by their names. */
  | { readonly type: "scenario/read"; readonly id: number; readonly text: string; readonly files: Files }
  /** Parses a debrief and lists the commands in a recording; answered by {@link Debriefed}. */
  | { readonly type: "scenario/debrief"; readonly id: number; readonly markdown: string; readonly saved: Saved }
  /** What can go wrong in a cluster; answered by {@link FaultsListed}. */
  | { readonly type: "scenario/faults"; readonly id: number }
  /** What has happened in a world, to be written as a scenario; `from`: since when, where something is played in it. Answered by {@link ScenarioWritten}. */
  | { readonly type: "scenario/write"; readonly id: number; readonly saved: Saved; readonly from: Micros | undefined }

export type LessonAnswer = Listed | LessonRead | ScenarioRead | ScenarioWritten | Debriefed | FaultsListed

/** A kind of trouble, as somebody is told who wants to make it. */
export interface FaultFacts {
  readonly kind: string
  /** What its target names: machines of these roles, images, or Pods; "nothing" where it hits all that there is of its sort. */
  readonly hits: "machines" | "images" | "pods" | "nothing"
  readonly roles: readonly string[]
  /** JSON Schema of each of its settings, by name. */
  readonly settings: JsonObject
}

export interface FaultsListed {
  readonly type: "scenario/faults"
  readonly id: number
  readonly faults: readonly FaultFacts[]
}

export interface Listed {
  readonly type: "lesson/listed"
  readonly id: number
  readonly library: Library
}

/** What was played, to be played again; `cluster` with its seed. */
export interface Staged {
  readonly name: string
  readonly cluster: JsonObject
  readonly script: JsonObject
  readonly seed: number
}

export interface ScenarioWritten {
  readonly type: "scenario/write"
  readonly id: number
  readonly text: string
  /** So many things that were done have no words in a scenario. */
  readonly left: number
  /** The play that goes on there. */
  readonly staged: Staged | undefined
}

export interface ScenarioRead {
  readonly type: "scenario/read"
  readonly id: number
  readonly scenario: Scenario | undefined
  /** All that is wrong, by line and field, where it can't be read. */
  readonly problems: readonly FileProblem[]
}

export interface LessonRead {
  readonly type: "lesson/read"
  readonly id: number
  readonly lesson: Lesson | undefined
  /** All that is wrong, where it can't be read. */
  readonly problems: readonly Problem[]
}

/** A command that the user ran. */
export interface TypedCommand {
  readonly at: Micros
  readonly host: string
  readonly line: string
}

/** What the page shows at the end of a drill. */
export interface Debriefed {
  readonly type: "scenario/debrief"
  readonly id: number
  readonly blocks: readonly Block[]
  readonly commands: readonly TypedCommand[]
}
