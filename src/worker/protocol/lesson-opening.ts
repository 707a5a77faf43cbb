// What the build computes for each built-in lesson, so that the page can show it before the engine has loaded.
import type { Lesson } from "../../teaching/lessons/contract.ts"
import type { LessonState } from "../../teaching/lessons/lesson-state.ts"
import type { PreparedCluster } from "./protocol.ts"

export interface LessonOpening {
  readonly lesson: Lesson
  readonly start: PreparedStart
}

/** A first attempt at a lesson, at the moment when its first task appears. */
export interface PreparedStart {
  readonly cluster: PreparedCluster
  readonly walk: LessonState
}

/** The paths of a site's openings, by lesson ID. */
export type OpeningIndex = Readonly<Record<string, string>>

/** The ID of the element of index.html that holds the index as JSON. */
export const openingIndexId = "lesson-openings"
