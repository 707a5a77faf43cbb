// Moves the cluster through its recording.
import { micros, type Micros } from "../../../core/base/time.ts"
import { onFrame, pace, seek, until } from "../../cluster/engine/connection.ts"
import { world, type World, showSpeed } from "../../cluster/engine/world.ts"
import { speeds } from "../../view-state/speed.ts"
import type { Leg } from "./pacing.ts"
import { isSamePlace, leadsTo, type Place } from "./script.ts"

export const speedMax = Math.max(...speeds)

export const placeOf = ({ branch, now }: Pick<World, "branch" | "now">): Place => ({ branch, at: now })

/** `leadsTo` in the open cluster. */
export const precedes = (from: Place, to: Place): boolean =>
  leadsTo(from, to, world.getState().timeline?.branches ?? [])

/** Resolves when the page shows that place, paused. Rejects if `signal` is aborted first. */
export function jumpTo(place: Place, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted()
  seek(place.at, place.branch)
  // One frame may be from before the seek.
  let frames = 0
  return new Promise((resolve, reject) => {
    const stop = onFrame(() => {
      const state = world.getState()
      const hasArrived = ++frames > 1 && isSamePlace(placeOf(state), place) && !state.skipping && !state.playing
      if (!hasArrived && !signal.aborted) return
      stop()
      if (signal.aborted) reject(signal.reason as Error)
      else resolve()
    })
  })
}

/** Runs to a later time, at full speed unless one is given. False if the user or a scenario paused on the way. */
export async function runTo(to: Micros, signal: AbortSignal, speed?: number): Promise<boolean> {
  const { now } = world.getState()
  if (to > now) await until("false", micros(to - now), speed)
  signal.throwIfAborted()
  return world.getState().now === to
}

/** Plays the legs from the start of the first. False if it was paused on the way. */
export async function play(legs: readonly Leg[], signal: AbortSignal): Promise<boolean> {
  for (const { from, to, seconds } of legs) {
    const speed = (to - from) / 1_000_000 / seconds
    // The diagram decides by the chosen speed whether messages are slow enough to be drawn.
    showSpeed(speed)
    const hasArrived = await runTo(to, signal, speed > speedMax ? undefined : speed).finally(() => showSpeed(1))
    if (!hasArrived) return false
  }
  pace(false, 1)
  return true
}
