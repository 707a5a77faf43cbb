import { isRequirement } from "../../../teaching/lessons/lesson-state.ts"
import { isGuided, openTabs, paneOf, type Arrangement } from "../../view-state/panes.ts"
import { settings, arrangePanes, resetInspection } from "../../view-state/settings.ts"
import { isPractice } from "../../learning/scenario/is-practice.ts"
import { world } from "../../cluster/engine/world.ts"
import { currentScreen, navigation } from "../../navigation/navigate.ts"
import { lessonOn } from "../../navigation/screen.ts"
import { forgetVisitedViews, showDefaultView } from "../../view-state/diagram-view.ts"

function currentArrangement(): Arrangement {
  const screen = currentScreen()
  if (screen.type === "lesson") return lessonOn(screen)?.steps.some(isRequirement) ? "project" : "lesson"
  if (isPractice(screen, world.getState().scenarioRun)) return "practice"
  if (screen.type === "start-page") return "scenario"
  return screen.type === "scenario" || screen.type === "exam" ? screen.type : "sandbox"
}

/** Opens each activity with its own set of tools. */
export function arrangePanesByActivity(): void {
  let arrangedLesson: string | undefined
  const arrange = (): void => {
    const before = settings.getState()
    const arrangement = currentArrangement()
    const lesson = lessonOn(currentScreen())?.id
    if (arrangement === before.arrangement && lesson === arrangedLesson) return
    arrangedLesson = lesson
    // The instructor tools open beside the sandbox's cluster, whose stage stays as it is.
    if (arrangement === "scenario" && before.arrangement === "sandbox" && "cluster" in currentScreen()) {
      const onStage = openTabs(before).filter((tab) => tab === "browser" || paneOf(tab) === "drawer")
      return arrangePanes(arrangement, onStage)
    }
    if (isGuided(before) && lesson === undefined) showDefaultView()
    forgetVisitedViews()
    arrangePanes(arrangement)
    resetInspection()
  }
  navigation.subscribe(arrange)
  world.subscribe(arrange)
  arrange()
}
