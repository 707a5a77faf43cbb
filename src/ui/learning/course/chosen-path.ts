import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import type { LearningPath, LessonTitle } from "../../../teaching/lessons/contract.ts"
import { storage } from "../../platform/storage.ts"
import { lessonsIn, useLibrary } from "./library.ts"
import { lessonsOnPath } from "./overview.ts"

const key = "course-path"

/** The id of the path that the learner follows; "" for the whole course. */
export const chosenPath = createStore<string>()(() => storage.getItem(key) ?? "")

chosenPath.subscribe((id) => storage.setItem(key, id))

export interface ChosenPath {
  readonly path: LearningPath
  readonly lessons: readonly LessonTitle[]
}

/** Undefined for the whole course, and for a path that this site does not have. */
export function useChosenPath(): ChosenPath | undefined {
  const library = useLibrary()
  const id = useStore(chosenPath)
  const path = library.catalog?.paths?.find((each) => each.id === id)
  return path && { path, lessons: lessonsOnPath(path, lessonsIn(library)) }
}

export const followPath = (id = ""): void => chosenPath.setState(id)
