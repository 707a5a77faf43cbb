// Derives the browser's history entry from what is shown.
import { textAt } from "../../core/base/json-path.ts"
import { translateMessage } from "../../messages/format.ts"
import { codeInName, parseCode, scenarioNameOf } from "../../teaching/practice/incidents/code.ts"
import { parseGuidedName, parseName } from "../../teaching/practice/tasks/code.ts"
import { assignmentsIn, drillsIn, lessonsIn, library } from "../course/library.ts"
import { targetOf, type Linked } from "../course/page-link.ts"
import { world } from "../engine/world.ts"
import { isExam } from "../course/shown-exam.ts"
import { grading } from "../course/grading-store.ts"
import { lessonStore } from "../state/lesson-store.ts"
import { paneContent } from "../course/pane-content.ts"
import { progressStore } from "../course/progress.ts"
import { quizName, quizWindow } from "../quiz/window-state.ts"
import { savedClusters } from "../saved-clusters/state.ts"
import { scenarioStore, titleIn } from "../course/scenario-store.ts"
import { pageQuery, shownPage } from "../state/page.ts"
import { settings } from "../state/settings.ts"
import { pages } from "./pages.ts"

/** What an entry remembers beyond its address. It survives a reload, and is not part of a link. */
export interface EntryState {
  /** The lesson's id here, so that an imported lesson need not be downloaded again. */
  readonly lesson?: string
  /** The cluster in which the scenario runs, so that it is continued and not started again. */
  readonly cluster?: string
}

export interface Entry {
  readonly kind: "page" | "lesson" | "scenario" | "exam-start" | "sandbox"
  /** Empty for what no link can open. */
  readonly query: string
  readonly title: string
  readonly state?: EntryState
}

/** Undefined while something is loading and has no name yet. */
export function currentEntry(): Entry | undefined {
  if (grading.getState().window === "open")
    return { kind: "page", query: "?grade", title: translateMessage("grading>title") }
  if (quizWindow.getState()) return { kind: "page", query: `?quiz=${quizName}`, title: translateMessage("quiz>title") }
  const page = shownPage.getState()
  if (page) {
    const path = library.getState().catalog?.paths?.find(({ id }) => page.name === "course" && id === page.topic)
    return { kind: "page", query: pageQuery(page), title: path?.title ?? translateMessage(pages[page.name].title) }
  }
  const content = paneContent()
  const { lesson, preparing } = lessonStore.getState()
  // While something loads, the open cluster may still be an exam's.
  const isLeavingExam = content === "exam" && lesson !== undefined && savedClusters.getState().openingId !== undefined
  if ((content === "lesson" && !hasLeftLesson()) || preparing || isLeavingExam) return lessonEntry()
  if (content === "exam" || (content === "scenario" && settings.getState().lessonOpen)) return scenarioEntry()
  return { kind: "sandbox", query: "", title: translateMessage("course>sandbox") }
}

/** Whether the lesson is hidden and another cluster is open. Its address would reopen the lesson's cluster. */
function hasLeftLesson(): boolean {
  const { lesson } = lessonStore.getState()
  const cluster = lesson && progressStore.getState().journeys[lesson.id]?.cluster
  return !settings.getState().lessonOpen && Boolean(cluster) && cluster !== savedClusters.getState().id
}

function queryOf(item: Linked): string {
  const { parameter, target } = targetOf(item)
  return `?${parameter}=${encodeURIComponent(target)}`
}

function lessonEntry(): Entry | undefined {
  const { lesson } = lessonStore.getState()
  const item = lessonsIn(library.getState()).findLast(({ id }) => id === lesson?.id)
  return item && { kind: "lesson", query: queryOf(item), title: item.title, state: { lesson: item.id } }
}

function scenarioEntry(): Entry {
  const { chosen, broken, preparing, lastSetup } = scenarioStore.getState()
  const { exam, scenarioRun: run } = world.getState()
  if (chosen) {
    const title = titleIn(chosen.scenario)
    const query = scenarioQuery(chosen.scenario.name, title)
    const isExamLink = new URLSearchParams(location.search).has("exam")
    return {
      kind: isExam(chosen.scenario) ? "exam-start" : "scenario",
      query: isExamLink ? `${query || "?"}&exam`.replace("?&", "?") : query,
      title,
    }
  }
  if (broken) return { kind: "scenario", query: "", title: broken.file }
  if (preparing && lastSetup) {
    const title = textAt(lastSetup.script, "title")
    const name = lastSetup.script["practice"] ? textAt(lastSetup.script, "taskSet") : ""
    return { kind: "scenario", query: scenarioQuery(name || lastSetup.name, title), title }
  }
  const code = parseCode(run?.incident ?? "")
  const title = run?.title ?? translateMessage("scenario>direct>title")
  // An exam in progress has the site's own address, so that no copy of it offers a second attempt.
  const query = exam ? "" : scenarioQuery(code ? scenarioNameOf(code) : (run?.taskList?.name ?? ""), title)
  return { kind: "scenario", query, title, state: { cluster: savedClusters.getState().id } }
}

function scenarioQuery(name: string, title: string): string {
  const isDrawn = assignmentsIn(library.getState()).some((each) => "pool" in each && each.id === name)
  if (isDrawn || (codeInName(name) ?? parseName(name) ?? parseGuidedName(name))) return queryOf({ path: "", name })
  const drills = drillsIn(library.getState())
  const drill = drills.findLast((each) => each.name === name) ?? drills.find((each) => each.title === title)
  return drill ? queryOf(drill) : ""
}
