import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { text } from "../../base/json-path.ts"
import type { FaultFacts, ScenarioRead, Staged } from "../../protocol/lesson.ts"
import type { PlayView } from "../../protocol/scenario.ts"
import type { DrillTitle } from "../../lessons/contract.ts"

export type Scenario = NonNullable<ScenarioRead["scenario"]>

/** What its readers call it. */
export const titleIn = ({ script }: Pick<Scenario, "script">): string => text(script["title"])

/** A scenario with the text that it was read from. */
export interface Written {
  readonly scenario: Scenario
  readonly text: string
}

/** What the page has to say of scenarios besides the play that goes on, which the engine tells. */
export interface Playbook {
  /** The drill that was opened last. */
  readonly drill: DrillTitle | undefined
  /** The title of the scenario read last, if it fell back on the built-in shop.yaml. */
  readonly usesBuiltinShop: string | undefined
  /** The one that may be played next. */
  readonly chosen: Written | undefined
  /** Why a file can't be played: its name, its text, and what is wrong there. */
  readonly broken:
    | { readonly file: string; readonly text: string; readonly problems: ScenarioRead["problems"] }
    | undefined
  /** Manifests that were opened with a scenario, by their names. */
  readonly besides: Readonly<Record<string, string>>
  /** What was played last; undefined after the page was loaded again. */
  readonly staged: Staged | undefined
  /** Whether somebody pulls the strings by hand, and what can be pulled. */
  readonly directs: boolean
  readonly faults: readonly FaultFacts[]
  /** Its cluster and its stage are on their way. */
  readonly preparing: boolean
  /** Whether what it does is hidden until it is over. */
  readonly hides: boolean
  /** How far the play has got on a branch: who looks back still knows how it ended. */
  readonly latest: { readonly branch: number; readonly play: PlayView } | undefined
  /** The cluster whose play nobody looks at. */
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
