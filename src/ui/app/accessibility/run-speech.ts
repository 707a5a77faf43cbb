// Speaks the beginning of a scenario or an exam, and the goal that ends an incident.
import { goalTitle } from "../../../core/base/goal-title.ts"
import { minutes, never } from "../../../core/base/time.ts"
import { translateMessage } from "../../../messages/format.ts"
import type { ScenarioRunView } from "../../../worker/protocol/scenario.ts"
import { inHistory, world } from "../../cluster/engine/world.ts"
import { currentCluster } from "../../cluster/saving/current-cluster.ts"
import { currentScreen, navigation } from "../../navigation/navigate.ts"
import { hidesCluster } from "../../navigation/screen.ts"
import { isInBackground, isReplaying } from "../../stage/narrator/attention.ts"
import { speechText as t } from "../../widgets/speech-text.ts"
import { enterPane } from "./panes.ts"
import { asSpeech } from "./spoken-text.ts"

const keptMillis = 5_000

/** As the page's first region, the text is spoken before what arrives with it, such as an incident's alerts. */
function speakFirst(lines: readonly string[]): void {
  const region = document.createElement("p")
  region.className = "sr-only top-0"
  region.dataset["spoken"] = ""
  region.textContent = asSpeech(lines)
  document.body.prepend(region)
  setTimeout(() => region.remove(), keptMillis)
}

/** An exam's time left, or a scenario's title and undecided goals. */
export function briefingOf({ title, goals, taskList }: ScenarioRunView, now: number): readonly string[] {
  const minutesUntil = (time: number): number => Math.max(1, Math.round((time - now) / minutes(1)))
  if (taskList) return taskList.deadline === never ? [] : [t("run>left", { count: minutesUntil(taskList.deadline) })]
  const open = goals.filter(({ decidedAt }) => decidedAt === undefined)
  return [
    title,
    // A goal that has not opened yet has all its time. The run's first frame can arrive before any goal has opened.
    ...open.map(({ name, title: own, mode, openedAt = now, within }) => {
      const goal = goalTitle(name, own)
      return mode === "Eventually" && within !== undefined
        ? t("run>timedGoal", { goal, count: minutesUntil(openedAt + within) })
        : t("run>goal", { goal })
    }),
  ]
}

/** It leaves the focus in a dialog, on the mode's own controls and in a field that the user has typed into. */
function enterTask(): void {
  const focused = document.activeElement
  const isTyping =
    (focused instanceof HTMLInputElement || focused instanceof HTMLTextAreaElement) && focused.value !== ""
  const pane = document.querySelector("[data-pane=task]")
  if (!pane || isTyping || focused?.closest("[role=dialog], [role=menu]") || pane.contains(focused)) return
  if (document.hasFocus()) enterPane(pane)
}

/** The closing question replaces the list of goals before that can speak. */
function sayLastGoal({ goals }: ScenarioRunView): void {
  const last = goals.toSorted((a, b) => (a.decidedAt ?? 0) - (b.decidedAt ?? 0)).at(-1)
  if (last) speakFirst([`${goalTitle(last.name, last.title)}: ${translateMessage("scenario>goals>passed")}`])
}

/** Returns a function that stops it. */
export function speakRuns(): () => void {
  let briefed = ""
  let isOpen = false
  const check = (): void => {
    const state = world.getState()
    const run = state.scenarioRun
    if (!run || run.isOfLesson || inHistory(state)) return
    if (isReplaying() || isInBackground() || hidesCluster(currentScreen())) return
    const key = `${currentCluster.getState().id} ${run.number} ${run.begunAt}`
    if (run.status === "playing" && key !== briefed) {
      briefed = key
      enterTask()
      speakFirst(briefingOf(run, state.now))
    }
    if (isOpen && key === briefed && run.status === "passed" && run.diagnosis) sayLastGoal(run)
    // A withheld diagnosis comes after the end of the run.
    isOpen = run.status === "playing" || (isOpen && run.isWithheld === true)
  }
  check()
  const stops = [world.subscribe(check), currentCluster.subscribe(check), navigation.subscribe(check)]
  return () => {
    for (const stop of stops) stop()
  }
}
