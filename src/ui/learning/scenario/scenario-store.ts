import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { FaultFacts, ScenarioSetup } from "../../../worker/protocol/lesson.ts"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import type { DrillTitle } from "../../../teaching/lessons/contract.ts"
import { listFaults } from "../../cluster/engine/connection.ts"
import { navigate, navigation } from "../../navigation/navigate.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import type { Scenario } from "../../navigation/destination.ts"

/** A scenario's display title. */
export const titleIn = ({ script }: Pick<Scenario, "script">): string => script.title ?? ""

/** A scenario's description before it runs, when its parameters have no values yet. */
export function descriptionIn({ script }: Pick<Scenario, "script">): string {
  const { params = {}, description = "" } = script
  return description.replaceAll(/\{\{.{1,500}?\}\}/g, (placeholder) =>
    placeholder.split(/\W+/).some((word) => Object.hasOwn(params, word)) ? "…" : placeholder,
  )
}

/** The page's state for scenarios. The run itself comes from the engine. */
export interface ScenarioState {
  /** The drill (a scenario from the course) that was opened last. */
  readonly drill: DrillTitle | undefined
  /** The scenario that this page started last, and its cluster. */
  readonly started: { readonly cluster: string; readonly setup: ScenarioSetup } | undefined
  /** Whether the instructor tools are open, and the faults that they offer. */
  readonly isInstructorOpen: boolean
  readonly faults: readonly FaultFacts[]
  /** Whether to hide the faults and commands that the scenario performs until it ends. */
  readonly hides: boolean
  /**
   * The most recent state of the run, and the branch of the history that it is on. It keeps the run's outcome visible
   * after a rewind.
   */
  readonly latest: { readonly branch: number; readonly scenarioRun: ScenarioRunView } | undefined
}

export const scenarioStore = createStore<ScenarioState>()(() => ({
  drill: undefined,
  started: undefined,
  isInstructorOpen: false,
  faults: [],
  hides: false,
  latest: undefined,
}))

export const useScenarioStore = <T>(select: (state: ScenarioState) => T): T => useStore(scenarioStore, select)

/** The scenario that runs in the current cluster; undefined after a reload, or if it came in a link. */
export function currentSetup(): ScenarioSetup | undefined {
  const { started } = scenarioStore.getState()
  return started?.cluster === currentCluster.getState().id ? started.setup : undefined
}

export const noteStarted = (cluster: string, setup: ScenarioSetup): void =>
  scenarioStore.setState({ started: { cluster, setup } })

export const noteDrill = (drill: DrillTitle | undefined): void => scenarioStore.setState({ drill })

export const noteLatestRun = (latest: ScenarioState["latest"]): void => scenarioStore.setState({ latest })

export const setHidesFaults = (hides: boolean): void => scenarioStore.setState({ hides })

export const setInstructorOpen = (isInstructorOpen: boolean): void => scenarioStore.setState({ isInstructorOpen })

export const loadFaults = async (): Promise<void> =>
  scenarioStore.setState({ faults: (await listFaults())?.faults ?? [] })

/** Opens the instructor tools, with or without a running scenario. */
export async function openInstructorTools(): Promise<void> {
  if (await navigate({ type: "current-run" })) setInstructorOpen(true)
}

currentCluster.subscribe(({ id }, before) => id !== before.id && noteLatestRun(undefined))
navigation.subscribe(({ screen }) => screen.type !== "scenario" && screen.type !== "exam" && setInstructorOpen(false))
