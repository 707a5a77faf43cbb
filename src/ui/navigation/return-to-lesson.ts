import { isEmbedded } from "../platform/is-embedded.ts"
import { isLive } from "../platform/is-live.ts"
import { showTab } from "../view-state/settings.ts"
import { world } from "../cluster/engine/world.ts"
import { openCourseHome, returnToScenario } from "./links.ts"
import { currentScreen } from "./navigate.ts"
import { lessonOn } from "./screen.ts"

/** Opens the lesson pane, which loads on demand, and focuses the current step. With nothing open, shows the course. */
export function goToLesson(): void {
  if (currentScreen().type === "sandbox" && !isEmbedded && !isLive)
    return world.getState().scenarioRun?.isOfLesson === false ? returnToScenario() : openCourseHome()
  showTab("lesson")
  requestAnimationFrame(() =>
    (
      document.querySelector<HTMLElement>("[data-here]") ?? document.querySelector<HTMLElement>("[data-lesson]")
    )?.focus(),
  )
}

/** Returns focus to the lesson, scenario or exam when the user tabs out of a field. False if none is shown. */
export function returnToLesson(): boolean {
  if (lessonOn(currentScreen()) !== undefined) {
    goToLesson()
    return true
  }
  const pane = document.querySelector("[data-pane=task]:not([inert])")
  const task = pane?.querySelector<HTMLElement>("[data-here]") ?? pane?.querySelector<HTMLElement>("section[tabindex]")
  task?.focus()
  return task === document.activeElement
}
