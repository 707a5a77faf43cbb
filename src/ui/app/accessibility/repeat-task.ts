// A screen reader discards its waiting messages when a key is pressed or when it falls behind, and the page cannot tell.
import { world } from "../../cluster/engine/world.ts"
import { shownRun } from "../../learning/scenario/shown-run.ts"
import { currentScreen } from "../../navigation/navigate.ts"
import { hidesCluster, isOpening } from "../../navigation/screen.ts"
import { announce } from "../../platform/announce.ts"
import { speechText as t } from "../../widgets/speech-text.ts"
import { nextActionText } from "./next-action.ts"
import { briefingOf } from "./run-speech.ts"
import { allSpokenLines, asSpeech } from "./spoken-text.ts"

/** The time left and the open goals. They come first, because an incident's pane is long. */
function briefing(): readonly string[] {
  // While a screen opens, the engine may still have the previous run.
  const run = isOpening(currentScreen()) ? undefined : shownRun()
  return run?.status === "playing" && !run.isOfLesson ? briefingOf(run, world.getState().end) : []
}

/** The open step or task, with its hints, feedback and result. A scenario has no steps, so its whole pane counts. */
function currentTask(): readonly string[] {
  const task = document.querySelector("[data-here]") ?? document.querySelector("[data-pane=task]")
  if (!task) return []
  const title = task.getAttribute("data-spoken-title")
  const messages = [...document.querySelectorAll("[data-task-actions] [data-feedback]")]
  return [...(title ? [title] : []), ...[task, ...messages].flatMap(allSpokenLines)]
}

/** Says again what the learner has to do, without moving the focus. */
export function repeatTask(): void {
  const lines = hidesCluster(currentScreen()) ? [] : [...briefing(), ...currentTask()]
  announce(lines.length > 0 ? `${asSpeech(lines)} ${nextActionText()}` : t("mode>noTask"))
}
