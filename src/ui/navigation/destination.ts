import { randomId } from "../platform/random-id.ts"
import { scenarioActivity } from "../cluster/saving/activity.ts"
import type { JsonObject } from "../../core/base/json.ts"
import type { Assignment, DrillTitle, Files, LessonAssignment } from "../../teaching/lessons/contract.ts"
import type { ScenarioRead, ScenarioSetup } from "../../worker/protocol/lesson.ts"
import type { Source } from "../../worker/protocol/time.ts"

/** The course home, and the pages that it leads to. */
export const coursePages = ["course", "lessons", "practice", "instructors"] as const
export type CoursePageName = (typeof coursePages)[number]

/** The pages that take the whole window in place of the cluster. `app/address/pages.ts` has their components. */
export const pageNames = [...coursePages, "builder", "class", "figure", "test"] as const
export type PageName = (typeof pageNames)[number]

export interface Page {
  readonly name: PageName
  /** What the page shows, such as a path of the course. It is part of the address. */
  readonly topic?: string | undefined
  /** For a figure: the document's title. */
  readonly title?: string
}

/** The query string of a page: "?page=course&topic=cka". */
export const pageQuery = ({ name, topic }: Page): string =>
  `?${new URLSearchParams({ page: name, ...(topic !== undefined && { topic }) }).toString()}`

/** The step in a lesson's address: "?lesson=pods&step=3". */
export function stepIn(parameters: URLSearchParams): number | undefined {
  const step = parameters.get("step") ?? ""
  return /^[1-9]\d*$/.test(step) ? Number(step) : undefined
}

export type Scenario = NonNullable<ScenarioRead["scenario"]>

/** A scenario with its source text. */
export interface ScenarioSource {
  readonly scenario: Scenario
  readonly text: string
}

export type ScenarioChoice =
  /** A drill, an assignment, an incident or a set of tasks, as a link names it. */
  | { readonly name: string }
  /** `seed` replaces the one in its file. Without it, a drill that a syllabus lists gets the student's seed. */
  | { readonly drill: DrillTitle; readonly seed?: number | undefined }
  | { readonly assignment: Exclude<Assignment, LessonAssignment> }
  | { readonly text: string }
  | { readonly source: ScenarioSource }

/** What the user can ask to open. `app/routes/routes.ts` has the code that opens each. */
export type Destination =
  /** The site's own address: what the visitor had open last. In an embed, what its author chose. */
  | { readonly type: "default" }
  | { readonly type: "page"; readonly page: Page }
  | { readonly type: "sandbox" }
  | { readonly type: "example"; readonly name: string; readonly applies: boolean }
  /** The first lesson. It is the course home once that lesson is completed, and on a site with a syllabus. */
  | { readonly type: "course-start" }
  /** `step` is the number of a step to show. The summary's follows that of the last step. */
  | { readonly type: "lesson"; readonly id: string; readonly restart?: boolean; readonly step?: number | undefined }
  /** A scenario's start page, if it has one. */
  | { readonly type: "scenario"; readonly choice: ScenarioChoice; readonly skipsStartPage?: boolean }
  /** A run of a scenario in a new cluster. */
  | {
      readonly type: "run"
      readonly setup: ScenarioSetup
      readonly activity: string
      readonly speed?: number
      readonly exam?: { readonly student: string; readonly attempt: number; readonly isUntimed?: boolean }
      /** The `startedAt` of the attempt that the student has agreed to end or replace with this run. */
      readonly ends?: number | undefined
    }
  /** The sandbox, with an experiment on its stage and in its editor. `files` has the manifests that it names. */
  | { readonly type: "experiment"; readonly text: string; readonly files: Files }
  /** The scenario pane, beside the cluster that is running. */
  | { readonly type: "current-run" }
  | { readonly type: "leave-exam" }
  /** Lessons and scenarios at a URL or in files. If `lesson` is in the library, it opens without a download. */
  | { readonly type: "import"; readonly from: string | readonly File[]; readonly lesson?: string | undefined }
  | { readonly type: "new-cluster"; readonly seed: number; readonly topology: JsonObject }
  /** A new cluster on the latest profile, with the machines of the open one and the objects that the user made in it. */
  | { readonly type: "copy-on-latest-profile" }
  /** A saved cluster with its lesson or scenario, unless `screen` says otherwise. */
  | {
      readonly type: "cluster"
      readonly id: string
      readonly plays?: boolean
      readonly screen?: "sandbox" | "scenario"
      readonly ifMissing?: Destination
    }
  /** A link or a file, which is saved under `id`. With a `title`, it opens in the sandbox, whatever it runs. */
  | {
      readonly type: "recording"
      readonly id: string
      readonly source: Source
      readonly title?: string
      readonly ifRefused?: Destination
    }
  /** Moves a cluster from another tab to this one. */
  | { readonly type: "take-over"; readonly id: string }
  /** Gives up the current cluster, because another tab has asked for it. */
  | { readonly type: "hand-over" }

export type DestinationOf<Type extends Destination["type"]> = Extract<Destination, { readonly type: Type }>

export const courseHome: Destination = { type: "page", page: { name: "course" } }

/** A link or a file, as a separate cluster. */
export const recordingFrom = (source: Source): DestinationOf<"recording"> => ({
  type: "recording",
  id: randomId(),
  source,
})

/** A run of a scenario. `runSeed` varies its random choices. */
export const runOf = ({ name, topology, script, seed }: Scenario, runSeed = seed): DestinationOf<"run"> => ({
  type: "run",
  setup: { name, cluster: topology, script, seed: runSeed },
  activity: scenarioActivity(name),
})
