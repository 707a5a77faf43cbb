// The keys of a lecture. A clicker sends Page Up and Page Down or arrows, F5 and Escape for its start button, and B or
// a full stop for its blank button.
import { translateMessage } from "../../../messages/format.ts"
import { refuse, world } from "../../cluster/engine/world.ts"
import { settings } from "../../view-state/settings.ts"
import { goToMoment, next, playOrPause, previous, returnToScript } from "./presenter.ts"
import { session } from "./shell.ts"
import { openSpeakerWindow } from "./speaker-window.ts"
import { stage, revealPrediction, setStageBlank, toggleStageTerminal, toggleNotes } from "./stage-state.ts"
import { endLecture } from "../../view-state/lecture.ts"

export const blank = (): void => setStageBlank(true)

export function toggleTerminal(): void {
  toggleStageTerminal()
}

export function enterFullScreen(): void {
  // Without permission, the lecture fills the window.
  document.documentElement.requestFullscreen?.().catch(() => {})
}

export function showSpeakerView(): void {
  if (!openSpeakerWindow(onLectureKey)) refuse({ message: translateMessage("lecture>stage>blocked") })
}

const focusStage = (): void => document.querySelector<HTMLElement>("[data-lecture-title]")?.focus()

function focusTerminal(): void {
  if (stage.getState().terminal === "hidden") toggleTerminal()
  requestAnimationFrame(() => document.querySelector<HTMLElement>("[data-lecture-terminal] textarea")?.focus())
}

type Keys = Readonly<Record<string, () => void>>

const clicker: Keys = { PageDown: next, PageUp: previous, F5: enterFullScreen }
const sideways: Keys = { ArrowRight: next, ArrowLeft: previous }
const others: Keys = {
  ArrowDown: next,
  ArrowUp: previous,
  Home: () => goToMoment(0),
  End: () => goToMoment(world.getState().moments.length - 1),
  Backspace: returnToScript,
}
const letters: Keys = {
  k: focusTerminal,
  e: toggleTerminal,
  r: revealPrediction,
  s: showSpeakerView,
  n: toggleNotes,
  b: blank,
  ".": blank,
}

/** Listens in the capture phase, ahead of the terminal and the page's shortcuts. */
export function onLectureKey(event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey || event.isComposing) return
  const action = actionOf(event)
  if (!action) return
  event.preventDefault()
  event.stopImmediatePropagation()
  if (event.repeat) return
  // The clicker's other buttons must not type into the shell.
  if (action === next || action === previous) focusStage()
  action()
}

function actionOf({ key, target }: KeyboardEvent): (() => void) | undefined {
  // The speaker view's elements are not instances of this window's classes.
  const isIn = (selector: string): boolean => Boolean((target as Partial<Element>).closest?.(selector))
  if (stage.getState().isBlank) return () => setStageBlank(false)
  if (document.querySelector("[role=dialog], [role=menu]")) return undefined
  if (clicker[key]) return clicker[key]
  if (isIn("[data-lecture-terminal]")) {
    if (key === "Escape") return focusStage
    return session.status.getState().text === "" ? sideways[key] : undefined
  }
  if (isIn("input, select, textarea")) return undefined
  if (key === "Escape") return endLecture
  if (key === " ") return isIn("button:not([data-card])") ? undefined : playOrPause
  // The Sequence and Requests views have steps of their own.
  const hasOwnArrows = isIn("#diagram-view:is([data-view=sequence], [data-view=path])")
  const letter = settings.getState().singleKeys ? letters[key.toLowerCase()] : undefined
  return letter ?? (hasOwnArrows ? undefined : (sideways[key] ?? others[key]))
}
