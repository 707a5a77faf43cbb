import { micros } from "../../base/time.ts"
import type { BranchView } from "../../protocol/time.ts"
import { seek } from "../engine/connection.ts"
import { inHistory, world } from "../engine/world.ts"

/** Switches to another branch: at the current time if that is in the past, or else at the branch's end. */
export function showBranch({ id, end }: BranchView): void {
  const state = world.getState()
  seek(inHistory(state) ? micros(Math.min(state.now, end)) : end, id)
}
