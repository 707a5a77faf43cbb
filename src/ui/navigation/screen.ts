import type { Lesson, Problem } from "../../teaching/lessons/contract.ts"
import type { ScenarioRead, ScenarioSetup } from "../../worker/protocol/lesson.ts"
import { hasPast, type WrittenScript } from "../../worker/protocol/scenario.ts"
import type { Destination, Page, ScenarioSource } from "./destination.ts"
import type { StagedExperiment } from "../view-state/staged-experiment.ts"

/** A scenario file that cannot be run. */
export interface InvalidScenario {
  readonly file: string
  readonly text: string
  readonly problems: ScenarioRead["problems"]
}

/** What the page shows while a destination opens. The engine may still run the previous cluster. */
type OpeningScreen = { readonly status: "opening" } & (
  | { readonly type: "sandbox" }
  | { readonly type: "lesson"; readonly lessonId?: string; readonly lesson?: Lesson }
  | {
      readonly type: "scenario" | "exam"
      readonly setup?: ScenarioSetup
      readonly activity?: string
      /** Set once the run is saved, and only its setup remains. */
      readonly cluster?: string
    }
)

type OpenScreen = { readonly status: "open" } & (
  | { readonly type: "page"; readonly page: Page }
  | { readonly type: "start-page"; readonly source: ScenarioSource }
  | {
      readonly type: "sandbox" | "scenario" | "exam"
      readonly cluster: string
      readonly experiment?: StagedExperiment
      /** Shown in place of "Sandbox". */
      readonly title?: string
    }
  | { readonly type: "lesson"; readonly cluster: string; readonly lesson: Lesson }
)

type FailedScreen = { readonly status: "failed" } & (
  | { readonly type: "lesson"; readonly problems: readonly Problem[] }
  | { readonly type: "start-page"; readonly invalid: InvalidScenario }
  | OtherTabScreen
)

/** Another tab has the cluster. */
export interface OtherTabScreen {
  readonly type: "other-tab"
  readonly cluster: string
  readonly reason: "locked" | "handedOver" | "noResponse"
  /** Another run of the same scenario, if the user asked for the scenario and not for that cluster. */
  readonly newRun?: Destination
}

/** Where a navigation ends. */
export type SettledScreen = OpenScreen | FailedScreen

export type Screen = OpeningScreen | SettledScreen

export const inOtherTab = (
  cluster: string,
  reason: OtherTabScreen["reason"] = "locked",
): OtherTabScreen & FailedScreen => ({ type: "other-tab", status: "failed", cluster, reason })

export const hidesCluster = ({ type }: Screen): boolean =>
  type === "page" || type === "start-page" || type === "other-tab"

export const isOpening = ({ status }: Screen): boolean => status === "opening"

export const clusterOn = (screen: Screen): string | undefined => ("cluster" in screen ? screen.cluster : undefined)

/** A lesson is shown as soon as its text has loaded, before its cluster is ready. */
export const lessonOn = (screen: Screen): Lesson | undefined => ("lesson" in screen ? screen.lesson : undefined)

export const experimentOn = (screen: Screen): StagedExperiment | undefined =>
  "experiment" in screen ? screen.experiment : undefined

export const titleOn = (screen: Screen): string | undefined => ("title" in screen ? screen.title : undefined)

export const pageOn = (screen: Screen): Page | undefined => (screen.type === "page" ? screen.page : undefined)

/** The scenario whose cluster is being set up. */
export const comingSetup = (screen: Screen): ScenarioSetup | undefined => ("setup" in screen ? screen.setup : undefined)

/** The script of the scenario that is starting, while its past is simulated. */
export function awaitedIncident(screen: Screen): WrittenScript | undefined {
  const script = comingSetup(screen)?.script
  return script && hasPast(script) ? script : undefined
}
