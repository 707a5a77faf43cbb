import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { Micros } from "../../core/base/time.ts"

/** A stretch of one branch, and how long its animation lasts. */
export interface Clip {
  readonly branch: number
  readonly from: Micros
  readonly to: Micros
  readonly seconds: number
}

/** What fills the window. A lecture without a `moment` starts at the one that the cluster stands at, or else the first. */
export type LectureTask =
  | { readonly type: "lecture"; readonly moment?: number }
  | { readonly type: "images" }
  | { readonly type: "animation"; readonly clip: Clip }

/** What the rest of the page knows of lectures. `instructor/lecture/` is loaded when one of these is set. */
interface LectureState {
  readonly task: LectureTask | undefined
  /** "add" is the list of moments, opened on a new one. */
  readonly dialog: "add" | "edit" | "animation" | undefined
  /** How much a task enlarges the diagram. */
  readonly zoom: number | undefined
}

export const lecture = createStore<LectureState>()(() => ({ task: undefined, dialog: undefined, zoom: undefined }))

export const useLecture = <T>(select: (state: LectureState) => T): T => useStore(lecture, select)

export const startLectureTask = (task: LectureTask): void => lecture.setState({ task, dialog: undefined })

export const openLectureDialog = (dialog: LectureState["dialog"]): void => lecture.setState({ dialog })

export const endLecture = (): void => lecture.setState({ task: undefined })

export const setLectureZoom = (zoom: number | undefined): void => lecture.setState({ zoom })
