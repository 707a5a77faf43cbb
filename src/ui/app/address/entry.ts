// Derives the browser's history entry from what is shown.
import { unreachable } from "../../../core/base/assert.ts"
import { translateMessage } from "../../../messages/format.ts"
import { codeInName, parseCode, scenarioNameOf } from "../../../teaching/practice/incidents/code.ts"
import { parseGuidedName, parseName } from "../../../teaching/practice/tasks/code.ts"
import { assignmentsIn, drillsIn, lessonsIn, library } from "../../learning/course/library.ts"
import { targetOf, type Linked } from "../../learning/course/page-link.ts"
import { lessonWithCluster } from "../../learning/course/progress.ts"
import { titleIn } from "../../learning/scenario/scenario-store.ts"
import { world } from "../../cluster/engine/world.ts"
import { pageQuery, type Page, type Scenario } from "../../navigation/destination.ts"
import { clusterOn, comingSetup, lessonOn, titleOn, type Screen } from "../../navigation/screen.ts"
import { quizName } from "../../learning/quiz/name.ts"
import { pages } from "./pages.ts"
import type { ScenarioSetup } from "../../../worker/protocol/lesson.ts"
import type { NavigationState } from "../../navigation/navigate.ts"
import type { EntryState } from "./address.ts"
import { linkedScenario } from "../../navigation/scenario-link.ts"

export interface Entry {
  /** Empty for what no link can open. */
  readonly query: string
  readonly title: string
  readonly state?: EntryState
}

/** Undefined while something is loading and has no name yet. */
export function entryOf({ screen, overlay }: NavigationState): Entry | undefined {
  if (overlay === "grade") return { query: "?grade", title: translateMessage("classSheet>title") }
  if (overlay === "quiz") return { query: `?quiz=${quizName}`, title: translateMessage("quiz>title") }
  switch (screen.type) {
    case "page":
      return pageEntry(screen.page)
    case "sandbox":
      return {
        // Only a student's copy has no ID. It is not stored, so its address is that of the board that opened it.
        query: clusterOn(screen) === "" ? pageQuery({ name: "class" }) : "",
        title: titleOn(screen) ?? translateMessage("course>sandbox"),
        state: { sandbox: "cluster" in screen ? screen.cluster : "" },
      }
    case "lesson":
      // A lesson has its entry while it downloads, so that Back returns to the page on which it was chosen.
      return lessonEntry("lessonId" in screen ? screen.lessonId : lessonOn(screen)?.id)
    case "start-page":
      return screen.status === "open"
        ? startPageEntry(screen.source.scenario)
        : { query: "", title: screen.invalid.file }
    case "scenario":
      return scenarioEntry(screen)
    case "exam": {
      const entry = screen.cluster === undefined ? undefined : scenarioEntry(screen)
      // An exam in progress has the site's own address, so that no copy of it offers a second attempt.
      return entry && { ...entry, query: "" }
    }
    case "other-tab": {
      const query = lessonEntry(lessonWithCluster(screen.cluster))?.query ?? ""
      return { query, title: translateMessage("share>otherTab>title"), state: { taken: screen.cluster } }
    }
    default:
      return unreachable(screen)
  }
}

function pageEntry(page: Page): Entry {
  // The tab keeps the link's data, so a reload opens the figure again.
  if (page.name === "figure")
    return { query: `?scenario=${linkedScenario}`, title: page.title || translateMessage(pages.figure.title) }
  const showsPath = page.name === "course" || page.name === "lessons"
  const path = library.getState().catalog?.paths?.find(({ id }) => showsPath && id === page.topic)
  return { query: pageQuery(page), title: path?.title ?? translateMessage(pages[page.name].title) }
}

function lessonEntry(lesson: string | undefined): Entry | undefined {
  const item = lessonsIn(library.getState()).findLast(({ id }) => id === lesson)
  return item && { query: queryOf(item), title: item.title, state: { lesson: item.id } }
}

function startPageEntry(scenario: Scenario): Entry {
  const title = titleIn(scenario)
  const query = scenarioQuery(scenario.name, title)
  const isExamLink = new URLSearchParams(location.search).has("exam")
  return { query: isExamLink ? `${query || "?"}&exam`.replace("?&", "?") : query, title }
}

function scenarioEntry(screen: Screen): Entry | undefined {
  const [cluster, setup] = [clusterOn(screen), comingSetup(screen)]
  // With its cluster in the entry, a reload during the setup continues the run.
  if (setup) return { ...setupEntry(setup), ...(cluster !== undefined && { state: { cluster } }) }
  return cluster === undefined ? undefined : runEntry(cluster)
}

function setupEntry({ name, script }: ScenarioSetup): Entry {
  const title = script.title ?? ""
  const taskSet = script.practice ? (script.taskSet ?? "") : ""
  return { query: scenarioQuery(taskSet || name, title), title }
}

function runEntry(cluster: string): Entry {
  const { scenarioRun: run } = world.getState()
  const code = parseCode(run?.incident ?? "")
  const title = run?.title ?? translateMessage("scenario>direct>title")
  return {
    query: scenarioQuery(code ? scenarioNameOf(code) : (run?.taskList?.name ?? ""), title),
    title,
    state: { cluster },
  }
}

function queryOf(item: Linked): string {
  const { parameter, target } = targetOf(item)
  return `?${parameter}=${encodeURIComponent(target)}`
}

function scenarioQuery(name: string, title: string): string {
  const isDrawn = assignmentsIn(library.getState()).some((each) => "pool" in each && each.id === name)
  if (isDrawn || (codeInName(name) ?? parseName(name) ?? parseGuidedName(name))) return queryOf({ path: "", name })
  const drills = drillsIn(library.getState())
  const drill = drills.findLast((each) => each.name === name) ?? drills.find((each) => each.title === title)
  return drill ? queryOf(drill) : ""
}
