import { translateMessage } from "../../../messages/format.ts"
import { deleteBranch, renameBranch } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { gradedBranch } from "../../view-state/graded-branch.ts"

/** Each detour from the script is a branch, of which a cluster has few. */
const detoursMax = 5

const detourName = (number: number): string => translateMessage("lecture>stage>detour", { number })

/**
 * Names the branches that have begun during the lecture, and deletes the oldest detours. A detour that has been renamed
 * or given a moment stays.
 */
export function tidyDetours(ownBranches: readonly number[]): void {
  const { timeline, moments, branch: shown } = world.getState()
  const detours = (timeline?.branches ?? []).filter(
    ({ id, name }) =>
      (name === detourName(id) || !ownBranches.includes(id)) && !moments.some(({ branch }) => branch === id),
  )
  for (const { id, name } of detours) if (name !== detourName(id)) renameBranch(id, detourName(id))
  const inUse = new Set([shown, gradedBranch.getState()])
  for (const { id } of detours.slice(0, -detoursMax)) if (!inUse.has(id) && !deleted.has(id)) remove(id)
}

/** The timeline reports a deletion a little later. */
const deleted = new Set<number>()

world.subscribe((state, before) => state.timeline !== before.timeline && deleted.clear())

function remove(id: number): void {
  deleted.add(id)
  deleteBranch(id)
}
