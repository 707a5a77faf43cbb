import { follow, pace, pollWhileHidden } from "../cluster/engine/connection.ts"
import { world } from "../cluster/engine/world.ts"

/**
 * Set while time is paused only because the embed is out of sight. `following` records whether the diagram was
 * following an action in slow motion.
 */
let held: { readonly following: boolean } | undefined

/** How many of the host page's calls wait for the cluster. */
let awaitedCount = 0
let update = (): void => {}

/** Keeps the cluster running out of sight until the work is done, so that the host page gets its result. */
export async function whileAwake<Result>(work: Promise<Result>): Promise<Result> {
  const count = (change: number): void => {
    awaitedCount += change
    pollWhileHidden(awaitedCount > 0)
    update()
  }
  count(1)
  return work.finally(() => count(-1))
}

export const playsWhenVisible = (): boolean => held !== undefined || world.getState().playing

/** Pauses while the embed is out of sight, and resumes as before when it is visible again. */
export function pauseWhileHidden(): void {
  let inView = true
  update = (): void => {
    const isVisible = (inView || awaitedCount > 0) && !document.hidden
    const { playing, speed, following } = world.getState()
    if (!isVisible && playing) {
      held ??= { following: following.on }
      pace(false, speed)
    } else if (isVisible && held) {
      const { following: followed } = held
      held = undefined
      pace(true, speed)
      if (followed) follow(true)
    }
  }
  new IntersectionObserver((entries) => {
    inView = entries.at(-1)?.isIntersecting ?? true
    update()
  }).observe(document.documentElement)
  document.addEventListener("visibilitychange", () => update())
  // Playback may start while the embed is hidden, when a cluster boots or the host page sends a manifest. Pause it then
  // too.
  world.subscribe(({ playing }, before) => {
    if (playing !== before.playing) update()
  })
}
