// What the diagram has to draw after a mistake, and the room that a laptop and a phone give it.
import { directionAt, panelsAt } from "../../src/teaching/lessons/direction.ts"
import { filledIn } from "../../src/teaching/lessons/expressions.ts"
import { isRequirement, type LessonState } from "../../src/teaching/lessons/lesson-state.ts"
import { firstStepOf, partsOf } from "../../src/teaching/lessons/parts.ts"
import { shareWindow } from "../../src/ui/app/layout/share-window.ts"
import { stepLayout } from "../../src/ui/learning/lesson/step-layout.ts"
import { stepPage } from "../../src/ui/learning/lesson/step-page.ts"
import { layoutOf } from "../../src/ui/learning/lesson/step-panes.ts"
import { displayOf } from "../../src/ui/stage/diagram/direction.ts"
import type { Picture } from "../../src/ui/stage/diagram/fixtures/picture.ts"
import { markRequestOf } from "../../src/ui/stage/diagram/mark-request.ts"
import { initialNeeds } from "../../src/ui/view-state/pane-needs.ts"
import { initialPanes, shownTab, withChoices } from "../../src/ui/view-state/panes.ts"
import type { Size } from "../../src/ui/widgets/rect.ts"
import { partsOf as partsOfView } from "../../src/worker/protocol/diagram.ts"
import { isExcludedName } from "../../src/world/scenarios/direction.ts"
import type { Task } from "./course.ts"
import type { Engine } from "./engine.ts"

const laptop = { width: 1366, height: 700 }
/** Below a task, at 390×844. */
const phonePane = { width: 390, height: 380 }
/** The header, and the diagram's toolbar and caption. */
const barsHeight = 108
/** A lesson's panel stands below the view, or beside it in a wide pane. */
const panel = { height: 130, share: 0.35, besideWidthMin: 760 }

function laptopPaneOf({ lesson, position }: Task, walk: LessonState): Size {
  const parts = partsOf(lesson)
  const index = parts.findIndex(({ tasks }) => tasks.includes(position))
  const place = { previous: parts[index - 1], isFinished: false, isComparing: false, editsInText: false }
  const layout = layoutOf(stepLayout(lesson, { ...place, part: parts[index]! }), false)
  const start = initialPanes(lesson.steps.some(isRequirement) ? "project" : "lesson")
  const { url, closes } = stepPage(lesson, walk)
  const panes = { ...withChoices({ ...start, layout }, { opened: url && !closes ? ["browser"] : [] }), hiddenPanes: [] }
  const needs = { ...initialNeeds, editor: { lines: 30, columns: 50, barsHeight: 36 } }
  const { sizes, editorPlace, browserPlace } = shareWindow(laptop, panes, needs)
  const taken = [
    editorPlace === "files" ? sizes.brief : sizes.reader,
    shownTab(panes, "editor") ? sizes.manifest : 0,
    shownTab(panes, "browser") && browserPlace === "beside-diagram" ? sizes.browser : 0,
  ]
  return {
    width: laptop.width - taken.reduce((sum, each) => sum + each),
    height: laptop.height - barsHeight - (shownTab(panes, "dock") ? sizes.dock : 0),
  }
}

const besidePanel = ({ width, height }: Size): Size =>
  width >= panel.besideWidthMin
    ? { width: Math.floor(width * (1 - panel.share)), height }
    : { width, height: height - panel.height }

export async function pictureOf(engine: Engine, task: Task, walk: LessonState): Promise<Picture> {
  const { lesson, position } = task
  const start = firstStepOf(partsOf(lesson).find(({ tasks }) => tasks.includes(position))!) ?? walk.open
  const display = displayOf(directionAt(lesson, walk, start))
  const { view = "cluster" } = lesson.steps.slice(0, walk.open).findLast((step) => step.view) ?? lesson
  const spotlights = lesson.steps.flatMap((step, i) =>
    step.type === "spotlight" && i >= start && i < walk.open
      ? filledIn(step.on, new Map(Object.entries(walk.values[i] ?? {})))
      : [],
  )
  const scene = await engine.look({
    parts: [...partsOfView[view], ...partsOfView.application],
    hiddenNamespaces: ["kube-system", ...display.exclude.filter((each) => !isExcludedName(each))],
    hiddenNames: display.exclude.filter(isExcludedName),
    include: display.include,
    machines: display.machines,
    marks: markRequestOf(display),
  })
  const fitted = panelsAt(lesson, walk).length > 0 ? besidePanel : (pane: Size): Size => pane
  return {
    ...scene,
    view,
    display,
    named: [
      ...(spotlights.length > 0 ? spotlights.slice(-1) : lesson.focus),
      ...display.callouts.map(({ card }) => card),
      ...display.camera,
    ],
    panes: { laptop: fitted(laptopPaneOf(task, walk)), phone: fitted(phonePane) },
  }
}
