import { isRequirement } from "../../teaching/lessons/lesson-state.ts"
import { isPractice, onPaneContent, paneContent } from "../course/pane-content.ts"
import { scenarioStore } from "../course/scenario-store.ts"
import { diagramView } from "../state/diagram-view.ts"
import { lessonStore } from "../state/lesson-store.ts"
import { initialPanes, isGuided, paneOf, type Arrangement } from "../state/panes.ts"
import { settings } from "../state/settings.ts"

function currentArrangement(): Arrangement {
  const content = paneContent()
  if (content === "exam") return content
  if (content === undefined || !settings.getState().lessonOpen) return "sandbox"
  if (content === "scenario" && isPractice()) return "practice"
  return content === "lesson" && lessonStore.getState().lesson?.steps.some(isRequirement) ? "project" : content
}

/** Opens each activity with its own set of tools. */
export function arrangePanesByActivity(): void {
  let arrangedLesson: string | undefined
  const arrange = (): void => {
    const before = settings.getState()
    const arrangement = currentArrangement()
    const lesson = lessonStore.getState().lesson?.id
    if (arrangement === before.arrangement && lesson === arrangedLesson) return
    arrangedLesson = lesson
    const panes = initialPanes(arrangement)
    // A cluster that is already open, such as a shared one, can turn out to run a scenario. Its stage stays as it is.
    if (arrangement === "scenario" && before.arrangement === "sandbox" && !scenarioStore.getState().preparing) {
      const onStage = before.openTabs.filter((tab) => tab === "browser" || paneOf(tab) === "drawer")
      return settings.setState({ ...panes, openTabs: [...panes.openTabs, ...onStage] })
    }
    if (isGuided(before) && lesson === undefined) diagramView.setState({ view: "cluster" })
    diagramView.setState({ visited: [] })
    settings.setState({ ...panes, selection: undefined, whyQuestion: undefined, search: "" })
  }
  onPaneContent(arrange)
  settings.subscribe(arrange)
  arrange()
}
