import { useEffect, useMemo } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { directionAt, panelsAt, partStart, directionOfOutcome } from "../../../teaching/lessons/direction.ts"
import { filledIn } from "../../../teaching/lessons/expressions.ts"
import { useDirectionSource } from "../../stage/diagram/direction.ts"
import { showView } from "../../view-state/diagram-view.ts"
import { setSelection, moveSelection } from "../../view-state/settings.ts"
import { usePanelSource } from "../../stage/diagram/panels/shown.ts"
import type { LessonState } from "../../../teaching/lessons/lesson-state.ts"
import { type Part, firstStepOf } from "../../../teaching/lessons/parts.ts"
import { clearHighlight, showHighlight } from "../../stage/diagram/highlight.ts"
import type { Direction } from "../../../world/scenarios/direction.ts"

/** Lets the current step direct the diagram. */
export function useLessonDiagram(lesson: Lesson, walk: LessonState, part: Part): void {
  const start = firstStepOf(part) ?? walk.open
  const spotlight = useSpotlight(lesson, walk, start)
  useDirectionSource("lesson", directionIn(lesson, walk, part))
  usePanelSource(useMemo(() => panelsAt(lesson, walk), [lesson, walk]))
  // Switch to the diagram view that the latest opened step names, or else to the lesson's default view. A view
  // that the reader chooses holds until the next part.
  const viewSource = lesson.steps.slice(0, walk.open).findLast((step) => step.view) ?? lesson
  useEffect(() => void showView(viewSource.view, { mayFold: true }), [viewSource, start])
  useEffect(() => {
    if (viewSource.view === "pod" && spotlight?.startsWith("pods/")) moveSelection(spotlight)
  }, [viewSource, spotlight])
  // In another view, that selection would look like something that the step points at.
  const isPodView = viewSource.view === "pod"
  useEffect(() => (isPodView ? () => setSelection(undefined) : undefined), [isPodView])
}

function directionIn(lesson: Lesson, walk: LessonState, part: Part): Direction {
  const start = firstStepOf(part) ?? walk.open
  const lastTask = part.tasks.at(-1)
  if (lastTask === undefined || walk.past[lastTask] === undefined) return directionAt(lesson, walk, start)
  return directionOfOutcome(
    directionAt(lesson, { ...walk, open: lastTask + 1 }, start),
    directionAt(lesson, walk),
    part.results.flatMap((index) => Object.keys(walk.values[index] ?? {})),
  )
}

/**
 * Highlights the target of the current part's `spotlight` step in the diagram, or else the lesson's `focus`. Returns
 * the first highlighted ID.
 */
function useSpotlight(lesson: Lesson, walk: LessonState, start: number): string | undefined {
  const shown = useMemo(() => {
    const at = lesson.steps.findLastIndex((step, i) => step.type === "spotlight" && i >= start && i < walk.open)
    const step = lesson.steps[at]
    const values = new Map(Object.entries(walk.values[at] ?? {}))
    // Fall back to the lesson's `focus` also if a value in the spotlight's target is unknown, as can happen after a
    // skipped step.
    if (step?.type !== "spotlight" || step.on.some((part) => typeof part === "object" && !values.has(part.value)))
      return { on: lesson.focus, action: undefined, isSpent: false }
    // The highlight stays with a finished task, but its button does not.
    const isSpent = at < partStart(walk)
    const button = isSpent ? undefined : step.wish
    return {
      isSpent,
      on: [filledIn(step.on, values)],
      action: button && { label: button.words, line: button.line && filledIn(button.line, values) },
    }
  }, [lesson, walk, start])
  useEffect(() => {
    showHighlight(shown)
    return clearHighlight
  }, [shown])
  return shown.on[0]
}
