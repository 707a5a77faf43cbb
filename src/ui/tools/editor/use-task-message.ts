import { useStore } from "zustand"
import { useScreen } from "../../navigation/navigate.ts"
import { lessonOn } from "../../navigation/screen.ts"
import { isEmbedded } from "../../platform/is-embedded.ts"
import { useIsOnePane } from "../../platform/use-compact.ts"
import { useSettings } from "../../view-state/settings.ts"
import { isManifest } from "./draft-kind.ts"
import { activeDraft, type DraftStore } from "./draft.ts"

/** Whether a lesson's message is in view and reports this text's errors, so that its editor need not. */
export function useHasTaskMessage(store: DraftStore, place: "pane" | "text"): boolean {
  const isLesson = useScreen(lessonOn) !== undefined
  const isMaximized = useSettings(({ maximized }) => maximized !== undefined)
  const hidesTask = useIsOnePane() || isEmbedded || isMaximized
  const isWorkedOn = useStore(activeDraft, (active) => active.store === store && active.work !== undefined)
  const hasManifest = useStore(store, (state) => isManifest(state) && !state.task)
  return isLesson && isWorkedOn && hasManifest && (place === "text" || !hidesTask)
}
