import type { JsonObject } from "../../core/base/json.ts"
import type { FileProblem, ScenarioFile } from "../../world/cluster/scenario-file.ts"
import type { Files } from "../../teaching/lessons/contract.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Saved } from "./time.ts"
import type { FigureHistory } from "../../world/history/figure-history.ts"
import type { LazyResult } from "../../world/cluster/lazy-repairs.ts"

export type { LazyResult }

/** The files of a scenario that is being written. */
export interface DraftFiles {
  readonly scenario: string
  /** Empty if there is no solution yet. */
  readonly solution: string
  /** The files beside the scenario, by name. */
  readonly manifests: Files
}

/** The scenario builder's requests. They do not need an open cluster. */
export type BuilderRequest =
  | { readonly type: "scenario/inspect"; readonly id: number; readonly draft: DraftFiles }
  /** Turns what the user did in a recording since `from` into the steps of a solution. */
  | { readonly type: "scenario/solution"; readonly id: number; readonly saved: Saved; readonly from: Micros }

export interface DraftProblem extends FileProblem {
  /** "scenario", "solution" or the name of a manifest. */
  readonly file: string
}

export interface MachineFacts {
  readonly name: string
  readonly role: string
  readonly zone: string
}

export interface DraftInspected {
  readonly type: "scenario/inspect"
  readonly id: number
  /** The errors for which `orrery scenario run` would refuse the files. */
  readonly problems: readonly DraftProblem[]
  /** The machines of the scenario's cluster; empty if that is invalid. */
  readonly machines: readonly MachineFacts[]
  /** Set if the scenario and its manifests are valid. */
  readonly valid?: {
    readonly scenario: ScenarioFile
    readonly warnings: readonly DraftProblem[]
    /** What students get: one file with its manifests, without comments and, for an exam, without answers. */
    readonly studentText: string
  }
}

export interface SolutionWritten {
  readonly type: "scenario/solution"
  readonly id: number
  readonly steps: readonly JsonObject[]
  /** The actions that a solution cannot express. */
  readonly omitted: readonly string[]
}

/** Asks a worker of its own to run a draft on `seeds` seeds, without its solution and with it, and then to try lazy repairs. */
export interface DraftCheckRequest {
  readonly type: "check-draft"
  readonly draft: DraftFiles
  readonly seeds: number
}

export interface CheckRun {
  readonly seed: number
  readonly isSolved: boolean
  readonly verdict: "passed" | "failed" | "broken"
  /** Why it is broken, or that it did not end. */
  readonly why: string
  readonly seconds: number
  /** When a scenario with a past opened. */
  readonly openedSeconds?: number
  readonly goals: readonly {
    readonly name: string
    readonly title: string
    readonly passed: boolean
    readonly why: string
  }[]
  /** Steps that failed, and likely mistakes. Each names its step or goal. */
  readonly warnings: readonly string[]
  /** The names of the steps whose command or fault failed. */
  readonly failedSteps: readonly string[]
  /** The Pods that are not ready at the end, as "default/web-0 (node-1)". Those of `kube-system` come last. */
  readonly unreadyPods: readonly string[]
  /** Only the runs on the first seed have one. */
  readonly history?: FigureHistory
}

export type DraftCheckResponse =
  | { readonly type: "run"; readonly run: CheckRun }
  | { readonly type: "lazy"; readonly result: LazyResult }
  | { readonly type: "done" }
