import { changesOf } from "../objects.ts"
import { advice, type Rule } from "../situation.ts"

/** A change cannot take effect, because the simulation is paused. Outside a task, a lesson pauses on purpose. */
export const pausedClock: Rule = (situation) =>
  situation.cluster.isPaused &&
  (!situation.lesson || situation.cluster.feedback !== undefined) &&
  changesOf(situation).length > 0
    ? advice("The simulation is paused, so nothing more happens in the cluster.", { type: "resume" })
    : undefined
