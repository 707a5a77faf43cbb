import type { JsonObject } from "../../core/base/json.ts"
import type { Micros } from "../../core/base/time.ts"
import type { FileProblem, ScenarioFile } from "../../world/cluster/scenario-file.ts"
import type { BuilderRequest, DraftInspected, SolutionWritten } from "./builder.ts"
import type { Saved } from "./time.ts"
import type { Block, Catalog, Files, Lesson, Library, Problem } from "../../teaching/lessons/contract.ts"
import type { WrittenScript } from "../../world/scenarios/script/written.ts"

/** Requests about lessons and scenarios. They do not need an open cluster. */
export type LessonRequest =
  /** Finds the lessons and drills among imported files; answered by {@link Listed}. */
  | { readonly type: "lesson/list"; readonly id: number; readonly files: Files; readonly builtin: Catalog | undefined }
  /** Parses a lesson's folder; answered by {@link LessonRead}. */
  | { readonly type: "lesson/read"; readonly id: number; readonly files: Files; readonly language: string }
  /**
   * Parses a scenario; answered by {@link ScenarioRead}. `files` has the files next to it, by name, and `runs` has
   * recordings to compare it with.
   */
  | {
      readonly type: "scenario/read"
      readonly id: number
      readonly text: string
      readonly files: Files
      readonly runs?: readonly Saved[] | undefined
    }
  /**
   * Parses the Markdown that is shown after a drill (its debrief), and lists the commands in a recording; answered by
   * {@link Debriefed}.
   */
  | { readonly type: "scenario/debrief"; readonly id: number; readonly markdown: string; readonly saved: Saved }
  /** Names the Secrets and passwords in an author's files; answered by {@link SecretsListed}. */
  | { readonly type: "scenario/secrets"; readonly id: number; readonly texts: readonly string[] }
  /** Lists the faults that can be injected; answered by {@link FaultsListed}. */
  | { readonly type: "scenario/faults"; readonly id: number }
  /**
   * Exports a recording as a scenario; answered by {@link ScenarioWritten}. If a scenario is running in the recording,
   * `from` is the time at which it started.
   */
  | { readonly type: "scenario/write"; readonly id: number; readonly saved: Saved; readonly from: Micros | undefined }
  | BuilderRequest

export type LessonResponse =
  | Listed
  | LessonRead
  | ScenarioRead
  | ScenarioWritten
  | Debriefed
  | FaultsListed
  | SecretsListed
  | DraftInspected
  | SolutionWritten

/** A kind of fault, as the page needs it to offer injecting one. */
export interface FaultFacts {
  readonly kind: string
  /**
   * The kind of target: machines with one of `roles`, images or Pods. "nothing" means that it applies everywhere
   * unless machines with one of `roles` are named.
   */
  readonly targets: "machines" | "images" | "pods" | "nothing"
  readonly roles: readonly string[]
  /** JSON Schema of each of its settings, by name. */
  readonly settings: JsonObject
  /** The settings that must be given. */
  readonly required: readonly string[]
  /** Whether it acts once, and so has no duration. */
  readonly once: boolean
}

export interface SecretsListed {
  readonly type: "scenario/secrets"
  readonly id: number
  readonly sources: readonly string[]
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

/** A scenario run in a form that can be started again: its cluster, script and seed. */
export interface ScenarioSetup {
  readonly name: string
  readonly cluster: JsonObject
  readonly script: WrittenScript
  readonly seed: number
}

export interface ScenarioWritten {
  readonly type: "scenario/write"
  readonly id: number
  readonly text: string
  /** The number of actions that a scenario cannot express. */
  readonly omitted: number
  /** The scenario that is running in the recording, if any. */
  readonly setup: ScenarioSetup | undefined
}

export interface ScenarioRead {
  readonly type: "scenario/read"
  readonly id: number
  readonly scenario: ScenarioFile | undefined
  /** If it cannot be parsed, every problem with its line and field. */
  readonly problems: readonly FileProblem[]
  /** Whether one of the `runs` had other checks or another set-up. */
  readonly hasChanged?: boolean | undefined
}

export interface LessonRead {
  readonly type: "lesson/read"
  readonly id: number
  readonly lesson: Lesson | undefined
  /** If it cannot be parsed, every problem. */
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
  /** Those of them that may have changed something. */
  readonly changes: readonly TypedCommand[]
}
