import { micros } from "../../../core/base/time.ts"
import type { BranchView } from "../../../worker/protocol/time.ts"
import { seek } from "../../cluster/engine/connection.ts"
import { inHistory, world } from "../../cluster/engine/world.ts"

/**
 * Switches to another branch of the history. If the page shows the past, it stays at the same time, as far as that
 * branch reaches. Otherwise it goes to the branch's end.
 */
export function showBranch({ id, end }: BranchView): void {
  const state = world.getState()
  seek(inHistory(state) ? micros(Math.min(state.now, end)) : end, id)
}
