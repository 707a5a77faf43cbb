import { useEffect, useMemo } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import { directionAt, panelsAt, partStart } from "../../../teaching/lessons/direction.ts"
import { filledIn } from "../../../teaching/lessons/expressions.ts"
import { useDirectionSource } from "../../stage/diagram/direction.ts"
import { showView } from "../../view-state/diagram-view.ts"
import { setSelection, moveSelection } from "../../view-state/settings.ts"
import type { LessonRecord } from "../course/progress.ts"
import { usePanelSource } from "../../stage/diagram/panels/shown.ts"
import type { Part } from "./parts.ts"
import { clearHighlight, showHighlight } from "../../stage/diagram/highlight.ts"

/** Lets the current step direct the diagram. */
export function useLessonDiagram(lesson: Lesson, record: LessonRecord, part: Part): void {
  const spotlight = useSpotlight(lesson, record)
  const { walk } = record
  // The callouts of an explanation end when the learner continues.
  const start = Math.max(partStart(walk), part.text[0] ?? part.tasks[0] ?? 0)
  useDirectionSource("lesson", directionAt(lesson, walk, start))
  usePanelSource(useMemo(() => panelsAt(lesson, walk), [lesson, walk]))
  // Switch to the diagram view that the latest opened step names, or else to the lesson's default view. The switch
  // happens once per such step, so the reader can then choose another view.
  const viewSource = lesson.steps.slice(0, record.walk.open).findLast((step) => step.view) ?? lesson
  useEffect(() => void showView(viewSource.view), [viewSource])
  useEffect(() => {
    if (viewSource.view === "pod" && spotlight?.startsWith("pods/")) moveSelection(spotlight)
  }, [viewSource, spotlight])
  // In another view, that selection would look like something that the step points at.
  const isPodView = viewSource.view === "pod"
  useEffect(() => (isPodView ? () => setSelection(undefined) : undefined), [isPodView])
}

/**
 * Highlights the target of the current part's `spotlight` step in the diagram, or else the lesson's `focus`. Returns
 * the first highlighted ID.
 */
function useSpotlight(lesson: Lesson, { walk }: LessonRecord): string | undefined {
  const shown = useMemo(() => {
    const at = lesson.steps.findLastIndex(
      (step, i) => step.type === "spotlight" && i >= partStart(walk) && i < walk.open,
    )
    const step = lesson.steps[at]
    const values = new Map(Object.entries(walk.values[at] ?? {}))
    // Fall back to the lesson's `focus` also if a value in the spotlight's target is unknown, as can happen after a
    // skipped step.
    if (step?.type !== "spotlight" || step.on.some((part) => typeof part === "object" && !values.has(part.value)))
      return { on: lesson.focus, action: undefined }
    return {
      on: [filledIn(step.on, values)],
      action: step.wish && { label: step.wish.words, line: step.wish.line && filledIn(step.wish.line, values) },
    }
  }, [lesson, walk])
  useEffect(() => {
    showHighlight(shown)
    return clearHighlight
  }, [shown])
  return shown.on[0]
}
