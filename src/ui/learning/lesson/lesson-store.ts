import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { Micros } from "../../../core/base/time.ts"
import { navigation } from "../../navigation/navigate.ts"

/** The step that Orrery was asked to do, until it passes. */
export interface Doing {
  readonly position: number
  /**
   * It is "interrupted" by the learner or a reload. It has "failed" if the solution ran to its end and its goal did not
   * pass. It is "partial" if only requirements without a solution are left.
   */
  readonly state: "running" | "interrupted" | "failed" | "partial"
  /** Only while it is running. */
  readonly stop?: () => void
}

/** The lesson pane's state, apart from the learner's saved progress. */
export interface LessonState {
  /**
   * The number of times that the learner has restarted a step. A change clears the unsubmitted input in the step's
   * form.
   */
  readonly restarts: number
  /** The last part that the learner has continued to. */
  readonly continuedTo: number
  /** Whether the lesson was opened automatically for a newcomer, who is offered a way to skip it. */
  readonly isWelcome: boolean
  /** Whether a goal was reached while a small screen showed a tab other than the lesson. */
  readonly hasUnseenGoal: boolean
  /**
   * The step that is running the simulation until a condition is true (a `run` step): its index, its start time, and
   * whether it still runs, was stopped by the learner, or has ended without its event.
   */
  readonly watched:
    | { readonly step: number; readonly from: Micros; readonly state: "running" | "stopped" | "missed" }
    | undefined
  readonly doing: Doing | undefined
  /** The steps of the open lesson whose goals were met before the learner came to them. */
  readonly alreadyDone: readonly number[]
  /** The number of the step that a link has asked for, until it has been shown. */
  readonly requestedStep: number | undefined
}

export const lessonStore = createStore<LessonState>()(() => ({
  restarts: 0,
  continuedTo: 0,
  isWelcome: false,
  hasUnseenGoal: false,
  watched: undefined,
  doing: undefined,
  alreadyDone: [],
  requestedStep: undefined,
}))

export const useLessonStore = <T>(select: (state: LessonState) => T): T => useStore(lessonStore, select)

export const setWelcome = (isWelcome: boolean): void => lessonStore.setState({ isWelcome })

export const setContinuedTo = (continuedTo: number): void => lessonStore.setState({ continuedTo })

export const setUnseenGoal = (hasUnseenGoal: boolean): void => lessonStore.setState({ hasUnseenGoal })

export const setWatched = (watched: LessonState["watched"]): void => lessonStore.setState({ watched })

export const setDoing = (doing: Doing | undefined): void => lessonStore.setState({ doing })

export const setAlreadyDone = (step: number, isAlreadyDone: boolean): void =>
  lessonStore.setState(({ alreadyDone }) => ({
    alreadyDone: [...alreadyDone.filter((each) => each !== step), ...(isAlreadyDone ? [step] : [])],
  }))

export const forgetAlreadyDone = (): void => lessonStore.setState({ alreadyDone: [] })

export const clearRequestedStep = (): void => lessonStore.setState({ requestedStep: undefined })

export function stopDoing(): void {
  lessonStore.getState().doing?.stop?.()
  setDoing(undefined)
}

export const countRestart = (): void =>
  lessonStore.setState(({ restarts }) => ({ restarts: restarts + 1, watched: undefined, doing: undefined }))

navigation.subscribe(
  ({ screen }, before) => before.screen.type === "lesson" && screen.type !== "lesson" && setWelcome(false),
)

navigation.subscribe(({ pending }, before) => {
  if (!pending || pending === before.pending) return
  const { request } = pending
  lessonStore.setState({ requestedStep: "step" in request ? request.step : undefined })
})
