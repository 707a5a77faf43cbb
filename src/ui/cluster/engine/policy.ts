// What the open run may show and do. The worker decides that, and refuses everything else.
import type { Ability, RunPolicy } from "../../../worker/protocol/policy.ts"
import { useWorld, world } from "./world.ts"

export const can = (ability: Ability): boolean => world.getState().policy.can[ability]

export const useCan = (ability: Ability): boolean => useWorld(({ policy }) => policy.can[ability])

export const usePolicy = (): RunPolicy => useWorld(({ policy }) => policy)

/** Whether the page has only the objects that commands have shown, so that one that is absent may still exist. */
export const useShowsOnlyListed = (): boolean => useWorld(({ policy }) => policy.level === "Commands")
