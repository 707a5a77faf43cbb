import { useEffect, useMemo, useRef, useState } from "react"
import type { Lesson } from "../../../teaching/lessons/contract.ts"
import type { Part } from "../../../teaching/lessons/parts.ts"
import { inHistory, useWorld } from "../../cluster/engine/world.ts"
import { useIsOnePane } from "../../platform/use-compact.ts"
import { forget } from "../../tools/coach/ask.ts"
import { activeDraft, draft, leaveDraft } from "../../tools/editor/draft.ts"
import { isGuided } from "../../view-state/panes.ts"
import { setLayout, settings, useSettings } from "../../view-state/settings.ts"
import { activities } from "../../view-state/terminal-activity.ts"
import { stepLayout, type StepLayout } from "./step-layout.ts"
import { keptChoices, layoutChange, layoutOf, type Stage, type Work } from "./step-panes.ts"

/** Gives the stage the layout of a part. */
export function useStepLayout(lesson: Lesson, part: Part, previous: Part | undefined, isFinished: boolean): StepLayout {
  const hasStage = useSettings(isGuided)
  const isSpoken = useSettings(({ screenReader }) => screenReader)
  const isOnePane = useIsOnePane()
  const editsInText = isOnePane || isSpoken || !hasStage
  const isComparing = useIsComparing(lesson, part)
  const step = useMemo(
    () => stepLayout(lesson, { part, previous, isFinished, isComparing, editsInText }),
    [lesson, part, previous, isFinished, isComparing, editsInText],
  )
  const before = useRef<Stage>(undefined)
  useEffect(() => {
    if (!hasStage) return
    const stage = { part, isFinished, isComparing }
    const layout = layoutOf(step, isOnePane && !isComparing)
    const change = layoutChange(before.current, stage)
    setLayout(layout, keptChoices(settings.getState(), step, layout, change, currentWork()))
    before.current = stage
  }, [step, part, isFinished, isComparing, isOnePane, hasStage])
  useEffect(() => {
    forget()
    leaveDraft()
  }, [part, isFinished])
  return step
}

/** Whether the part has an attack that compares two workloads, and it has started. */
function useIsComparing({ steps }: Lesson, { tasks }: Part): boolean {
  const attack = tasks.map((index) => steps[index]).find((step) => step?.type === "attack")
  const id = attack?.compares && attack.id
  const hasMark = useWorld(({ scenarioRun }) => scenarioRun?.marks.some(({ name }) => name === id) ?? false)
  const isInPast = useWorld(inHistory)
  // The mark is missing while the learner looks at a moment before it, which must not rearrange the stage.
  const [startedId, setStartedId] = useState<string>()
  if (hasMark && startedId !== id) setStartedId(id)
  else if (!hasMark && !isInPast && startedId !== undefined) setStartedId(undefined)
  return hasMark || (id !== undefined && startedId === id)
}

const currentWork = (): Work => ({
  isTyping: activeDraft.getState().work === "edited" && Boolean(document.activeElement?.closest("[data-editor]")),
  isCommandEditing: draft.getState().task !== undefined,
  isCommandRunning: Object.values(activities.getState()).some(({ isBusy }) => isBusy),
  usesScreenReader: settings.getState().screenReader,
})
