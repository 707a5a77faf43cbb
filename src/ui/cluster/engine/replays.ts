import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { Booted } from "../../../worker/protocol/protocol.ts"
import type { WhatIfBranch } from "../../../worker/protocol/what-if.ts"
import { useWorld, world, type World } from "./world.ts"

/** The branches that "What if?" has added to the cluster that was `booted`. */
const replays = createStore<{ readonly booted: Booted | undefined; readonly branches: readonly WhatIfBranch[] }>()(
  () => ({ booted: undefined, branches: [] }),
)

export function addReplay(replay: WhatIfBranch): void {
  const { booted } = world.getState()
  replays.setState((state) => ({ booted, branches: [...(state.booted === booted ? state.branches : []), replay] }))
}

export const replayOf = (
  { booted, branch }: Pick<World, "booted" | "branch">,
  state = replays.getState(),
): WhatIfBranch | undefined =>
  state.booted === booted ? state.branches.find((each) => each.branch === branch) : undefined

export function useReplay(branch: number): WhatIfBranch | undefined {
  const booted = useWorld((state) => state.booted)
  return useStore(replays, (state) => replayOf({ booted, branch }, state))
}
