import { follow, pace } from "../engine/connection.ts"
import { world } from "../engine/world.ts"

/** Set while time is paused only because the embed is out of sight. */
let held: { readonly following: boolean } | undefined

export const runsWhenSeen = (): boolean => held !== undefined || world.getState().playing

/** Pauses while the embed is out of sight, and resumes as before when it is visible again. */
export function heedAttention(): void {
  let inView = true
  const look = (): void => {
    const seen = inView && !document.hidden
    const { playing, speed, following } = world.getState()
    if (!seen && playing) {
      held ??= { following: following.on }
      pace(false, speed)
    } else if (seen && held) {
      const { following: followed } = held
      held = undefined
      pace(true, speed)
      if (followed) follow(true)
    }
  }
  new IntersectionObserver((entries) => {
    inView = entries.at(-1)?.isIntersecting ?? true
    look()
  }).observe(document.documentElement)
  document.addEventListener("visibilitychange", look)
  // Playback may start while the embed is hidden, when a world boots or a manifest arrives.
  world.subscribe(({ playing }, before) => {
    if (playing !== before.playing) look()
  })
}
