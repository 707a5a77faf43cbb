import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { Micros } from "../../core/base/time.ts"
import type { Lesson, Problem } from "../../teaching/lessons/contract.ts"

/** The lesson pane's state, apart from the learner's saved progress. */
export interface LessonState {
  /** `lesson` is the open lesson. If it could not be loaded, `problems` lists the errors in its files. */
  readonly lesson: Lesson | undefined
  readonly problems: readonly Problem[]
  /** Whether the lesson's files, cluster or workloads are still being set up. */
  readonly preparing: boolean
  /**
   * The number of times that the learner has restarted a step. A change clears the unsubmitted input in the step's
   * form.
   */
  readonly restarts: number
  /** Whether the lesson was opened automatically for a newcomer, who is offered a way to skip it. */
  readonly isWelcome: boolean
  /** Whether a goal was reached while a small screen showed a tab other than the lesson. */
  readonly hasUnseenGoal: boolean
  /**
   * The step that is running the simulation until a condition is true (a `run` step): its index, its start time, and
   * whether it has ended without its event.
   */
  readonly watched: { readonly step: number; readonly from: Micros; readonly isMissed: boolean } | undefined
}

export const lessonStore = createStore<LessonState>()(() => ({
  lesson: undefined,
  problems: [],
  preparing: false,
  restarts: 0,
  isWelcome: false,
  hasUnseenGoal: false,
  watched: undefined,
}))

export const useLessonStore = <T>(select: (state: LessonState) => T): T => useStore(lessonStore, select)

let latestLoad = 0

/** Supersedes any lesson that is still loading. Returns a function that tells whether this load is still the latest. */
export function beginLoad(): () => boolean {
  const load = ++latestLoad
  return () => load === latestLoad
}

export function closeLesson(): void {
  beginLoad()
  lessonStore.setState({ lesson: undefined, problems: [], preparing: false, watched: undefined, isWelcome: false })
}
