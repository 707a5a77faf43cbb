import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { Booted } from "../../../../worker/protocol/protocol.ts"
import type { ReplayWarning, WhatIfBranch, WhatIfSetup } from "../../../../worker/protocol/what-if.ts"
import { compareWith } from "../../../cluster/engine/compared-branch.ts"
import { useWorld, world } from "../../../cluster/engine/world.ts"
import { setSideBySide, showView } from "../../../view-state/diagram-view.ts"

/** The branches that "What if?" has added to the cluster that was `booted`. */
const replays = createStore<{ readonly booted: Booted | undefined; readonly branches: readonly WhatIfBranch[] }>()(
  () => ({
    booted: undefined,
    branches: [],
  }),
)

/** The user's edits, by the original text. They outlast the dialog, which must be closed to delete a branch. */
const edits = createStore<{ readonly texts: ReadonlyMap<string, string> }>()(() => ({ texts: new Map() }))

export const editSetup = ({ text }: WhatIfSetup, edited: string): void =>
  edits.setState(({ texts }) => ({ texts: new Map(texts).set(text, edited) }))

export const useEditedText = (setup: WhatIfSetup | undefined): string =>
  useStore(edits, ({ texts }) => (setup ? (texts.get(setup.text) ?? setup.text) : ""))

/** Shows a new branch under the run that it repeats. */
export function showReplay(replay: WhatIfBranch): void {
  const { booted } = world.getState()
  replays.setState((state) => ({ booted, branches: [...(state.booted === booted ? state.branches : []), replay] }))
  edits.setState({ texts: new Map() })
  compareWith(replay.parent)
  setSideBySide(true)
  showView("history")
}

export function useReplayWarnings(branch: number): readonly ReplayWarning[] {
  const { booted, branches } = useStore(replays)
  const isSameCluster = useWorld((state) => state.booted === booted)
  return isSameCluster ? (branches.find((each) => each.branch === branch)?.warnings ?? []) : []
}
