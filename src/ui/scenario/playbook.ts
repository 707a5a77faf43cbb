import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { text } from "../../base/json-path.ts"
import type { FaultFacts, ScenarioRead, Staged } from "../../protocol/lesson.ts"
import type { PlayView } from "../../protocol/scenario.ts"
import type { DrillTitle } from "../../lessons/contract.ts"

export type Scenario = NonNullable<ScenarioRead["scenario"]>

/** A scenario's display title. */
export const titleIn = ({ script }: Pick<Scenario, "script">): string => text(script["title"])

/** A scenario with its source text. */
export interface Written {
  readonly scenario: Scenario
  readonly text: string
}

/** The page's state for scenarios. The run itself comes from the engine. */
export interface Playbook {
  /** The drill that was opened last. */
  readonly drill: DrillTitle | undefined
  /** The title of the scenario read last, if it fell back on the built-in shop.yaml. */
  readonly usesBuiltinShop: string | undefined
  /** The scenario whose introduction is shown, ready to run. */
  readonly chosen: Written | undefined
  /** A file that cannot be run: its name, its text and its errors. */
  readonly broken:
    | { readonly file: string; readonly text: string; readonly problems: ScenarioRead["problems"] }
    | undefined
  /** Manifests that were opened with a scenario, by their names. */
  readonly besides: Readonly<Record<string, string>>
  /** The scenario that was run last; undefined after a reload. */
  readonly staged: Staged | undefined
  /** Whether the instructor tools are open, and the faults that they offer. */
  readonly directs: boolean
  readonly faults: readonly FaultFacts[]
  /** Whether its cluster and setup are still being prepared. */
  readonly preparing: boolean
  /** Whether to hide the scenario's actions until it ends. */
  readonly hides: boolean
  /** The furthest state of the run on a branch, so that its outcome stays visible after a rewind. */
  readonly latest: { readonly branch: number; readonly play: PlayView } | undefined
  /** The ID of the cluster whose scenario pane the user has left. */
  readonly left: string
}

export const playbook = createStore<Playbook>()(() => ({
  drill: undefined,
  usesBuiltinShop: undefined,
  chosen: undefined,
  broken: undefined,
  besides: {},
  staged: undefined,
  directs: false,
  faults: [],
  preparing: false,
  hides: false,
  latest: undefined,
  left: "",
}))

export const usePlaybook = <T>(select: (state: Playbook) => T): T => useStore(playbook, select)
