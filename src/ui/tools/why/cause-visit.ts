import { createStore } from "zustand/vanilla"
import { seconds, type Micros } from "../../../core/base/time.ts"
import { world } from "../../cluster/engine/world.ts"

/** Set while the reader visits the moment of a cause, so that the explanation which led there stays as it is. */
export const causeVisit = createStore(() => ({ isVisiting: false }))

export const setVisiting = (isVisiting: boolean): void => causeVisit.setState({ isVisiting })

let stopWatching: (() => void) | undefined

/** The visit ends when the cluster leaves that moment again. */
export function visit(at: Micros): void {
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
