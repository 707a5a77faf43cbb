import type { Micros } from "../../../core/base/time.ts"
import { selectionIdOf } from "../../cluster/engine/selection-id.ts"
import { seek } from "../../cluster/engine/connection.ts"
import { isLive } from "../../platform/is-live.ts"
import { moveSelection } from "../../view-state/settings.ts"
import { world } from "../../cluster/engine/world.ts"

/** The time of the explanation's link that the user followed last. */
let visitedCauseAt: Micros | undefined

/**
 * Selects the object or machine that a sentence of a "Why?" explanation is about in the diagram, keeping the
 * explanation open.
 */
export function selectSubject(subject: string): void {
  const part = selectionIdOf(subject)
  if (part !== undefined) moveSelection(part)
}

/**
 * Selects a sentence's subject and moves the simulation to its time. In a cluster run by `orrery serve` (`isLive`),
 * which cannot rewind, it only selects the subject.
 */
export function goToCause(at: Micros | undefined, subject: string): void {
  selectSubject(subject)
  if (at === undefined || isLive) return
  visitedCauseAt = at
  seek(at)
}

/** A drag of the timeline counts as one rewind, which ends when the time has not gone back for this long. */
const settlingMillis = 400

/**
 * Calls the listener once the user has rewound to before a time, unless a link of the explanation led there. Returns a
 * function that stops listening.
 */
export function onRewindBefore(time: Micros, listener: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const wait = (): void => {
    clearTimeout(timer)
    timer = setTimeout(settle, settlingMillis)
  }
  const settle = (): void => {
    const { now, skipping } = world.getState()
    if (skipping) wait()
    else if (now < time && now !== visitedCauseAt) listener()
  }
  visitedCauseAt = undefined
  const unsubscribe = world.subscribe(({ now }, before) => now < before.now && wait())
  return () => {
    unsubscribe()
    clearTimeout(timer)
  }
}
