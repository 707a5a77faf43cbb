import { create } from "zustand"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { selectionIdOf } from "../../cluster/engine/selection-id.ts"
import { seek } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { isLive } from "../../platform/is-live.ts"
import { moveSelection } from "../../view-state/settings.ts"

/** Set while the reader visits the moment of a cause, so that the explanation which led there stays as it is. */
export const useCauseVisit = create(() => ({ isVisiting: false }))

export const setVisiting = (isVisiting: boolean): void => useCauseVisit.setState({ isVisiting })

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
  visit(at)
  seek(at)
}

let stopWatching: (() => void) | undefined

/** The visit ends when the cluster leaves that moment again. */
function visit(at: Micros): void {
  let hasArrived = false
  stopWatching?.()
  setVisiting(true)
  stopWatching = world.subscribe(({ now }) => {
    const isThere = Math.abs(now - at) < seconds(1)
    if (hasArrived && !isThere) {
      stopWatching?.()
      setVisiting(false)
    }
    hasArrived ||= isThere
  })
}
