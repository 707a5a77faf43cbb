import type { Micros } from "../../../../core/base/time.ts"
import { translateMessage } from "../../../../messages/format.ts"
import { announce } from "../../../platform/announce.ts"
import { pace } from "../../../cluster/engine/connection.ts"
import { world } from "../../../cluster/engine/world.ts"

const waitingSpeed = 20

/** Lets simulated time pass quickly, and then returns to normal speed. A pause or another speed ends the wait. */
export function waitFor(time: Micros): void {
  const { now: start, playing, speed } = world.getState()
  if (playing && speed === waitingSpeed) return
  let hasBegun = false
  const stopWatching = world.subscribe((state) => {
    const isWaiting = state.playing && state.speed === waitingSpeed
    hasBegun ||= isWaiting
    if (!hasBegun || (isWaiting && state.now < start + time)) return
    stopWatching()
    announce(translateMessage("incident>waited"))
    if (state.speed === waitingSpeed && state.scenarioRun?.endedAt === undefined) pace(state.playing, 1)
  })
  pace(true, waitingSpeed)
}
