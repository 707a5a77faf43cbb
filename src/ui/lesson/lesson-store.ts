import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { Micros } from "../../base/time.ts"
import type { Lesson, Problem } from "../../lessons/contract.ts"

/** The lesson pane's state, apart from the learner's saved progress. */
export interface LessonState {
  /** The open lesson, or the problems that keep it from loading. */
  readonly lesson: Lesson | undefined
  readonly problems: readonly Problem[]
  /** Whether the lesson's files, cluster or workloads are still being set up. */
  readonly preparing: boolean
  /** Counts restarts of a step, which clear the unsaved state of its form. */
  readonly restarts: number
  /** Whether the lesson was opened automatically for a newcomer, who is offered a way to skip it. */
  readonly isWelcome: boolean
  /** A goal was reached while a small screen showed another tab. */
  readonly hasUnseenGoal: boolean
  /** The `run` step being watched: its index, its start time, and whether it has timed out. */
  readonly watched: { readonly step: number; readonly from: Micros; readonly late: boolean } | undefined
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
