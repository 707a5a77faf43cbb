import { useScreen } from "../../navigation/navigate.ts"
import { lessonOn } from "../../navigation/screen.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { useIsOnePane } from "../../platform/use-compact.ts"
import { useSettings } from "../../view-state/settings.ts"

/** Whether a lesson's message is in view together with an editor. It then reports the errors, and the editor does not. */
export function useHasTaskMessage(place: "pane" | "text"): boolean {
  const isLesson = useScreen(lessonOn) !== undefined
  const isMaximized = useSettings(({ maximized }) => maximized !== undefined)
  const hidesTask = useIsOnePane() || isEmbedded || isMaximized
  return isLesson && (place === "text" || !hidesTask)
}
