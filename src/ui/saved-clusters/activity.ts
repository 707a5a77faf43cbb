// An activity is the sandbox, or one lesson, drill, incident or exam attempt. Each has its own text in the editor.
import { createStore } from "zustand/vanilla"
import { lessonStore } from "../state/lesson-store.ts"
import { sandboxActivity } from "./cluster-store.ts"
import { savedClusters } from "./state.ts"

export const lessonActivity = (id: string): string => `lesson/${id}`

export const isLessonActivity = (activity: string): boolean => activity.startsWith(lessonActivity(""))

export const scenarioActivity = (name: string): string => `scenario/${name}`

/** An attempt must not start with the answers of an earlier attempt, or of another student at this computer. */
export const examActivity = (name: string, student: string, attempt: number): string =>
  `exam/${name}/${student}/${attempt}`

/** The open lesson, which is shown before its cluster opens, or else the activity of the open cluster. */
export const openActivity = createStore<string>()(() => sandboxActivity)

function update(): void {
  const { lesson } = lessonStore.getState()
  openActivity.setState(lesson ? lessonActivity(lesson.id) : savedClusters.getState().activity, true)
}

lessonStore.subscribe(update)
savedClusters.subscribe(update)

export const activityOpens = (activity: string): Promise<void> =>
  new Promise((resolve) => {
    if (openActivity.getState() === activity) return resolve()
    const stop = openActivity.subscribe((opened) => {
      if (opened !== activity) return
      stop()
      resolve()
    })
  })
