import { createStore } from "zustand/vanilla"
import { lessonActivity } from "../cluster/saving/activity.ts"
import { sandboxActivity } from "../cluster/saving/cluster-store.ts"
import { currentCluster } from "../cluster/saving/current-cluster.ts"
import { currentScreen, navigation } from "./navigate.ts"
import { lessonOn, type Screen } from "./screen.ts"

function activityOn(screen: Screen): string {
  const lesson = lessonOn(screen)
  if (lesson) return lessonActivity(lesson.id)
  if (screen.type === "sandbox" && screen.status === "opening") return sandboxActivity
  return ("activity" in screen ? screen.activity : undefined) ?? currentCluster.getState().activity
}

/** The activity whose text the editor shows. It changes with the screen, before that has its cluster. */
export const openActivity = createStore<string>()(() => sandboxActivity)

const update = (): void => openActivity.setState(activityOn(currentScreen()), true)

navigation.subscribe(update)
currentCluster.subscribe(update)
