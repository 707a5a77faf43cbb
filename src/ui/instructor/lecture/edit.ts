// Changes to the list of moments.
import { momentLimits, type Moment } from "../../../worker/protocol/lecture.ts"
import { chooseDisplay } from "../../stage/diagram/direction.ts"
import { seek } from "../../cluster/engine/connection.ts"
import { world } from "../../cluster/engine/world.ts"
import { placeOf } from "./playback.ts"
import { positionFor } from "./script.ts"
import { captureView, partsOf, showMomentView, storedView, viewOf } from "./view.ts"

export interface Editing {
  readonly moments: readonly Moment[]
  readonly selected: number
}

/** Adds the current time and view, unless the lecture is full. */
export function withNewMoment(moments: readonly Moment[]): Editing | undefined {
  if (moments.length >= momentLimits.count) return undefined
  const state = world.getState()
  const place = placeOf(state)
  const selected = positionFor(place, moments, state.timeline?.branches ?? [])
  const [view, before] = [captureView(), moments[selected - 1]]
  const isBeside = view.terminal === "below" && before !== undefined && viewOf(before).terminal === "beside"
  const moment = { name: "", ...place, view: storedView(isBeside ? { ...view, terminal: "beside" } : view) }
  return { moments: moments.toSpliced(selected, 0, moment), selected }
}

/** Moves a moment to the current time and view. What only the form can set stays. */
export function recaptured(moment: Moment): Moment {
  const { callout, terminal, seconds, focus, camera } = viewOf(moment)
  const view = captureView()
  const keepsCamera = view.camera?.length === 0 && view.focus === focus && camera?.length === 1
  return {
    ...moment,
    ...placeOf(world.getState()),
    view: storedView({ ...view, callout, terminal, seconds, ...(keepsCamera && { camera }) }),
  }
}

/** Shows a moment in the ordinary page. */
export function visitMoment(moment: Moment): void {
  const view = viewOf(moment)
  seek(moment.at, moment.branch)
  showMomentView(view)
  chooseDisplay(partsOf(view))
}
