// Derives a lesson's panes. The step gives the layout, and the learner's choices apply on top of it.
import type { Part } from "../../../teaching/lessons/parts.ts"
import { openTabs, paneOf, sheetOf, type Choices, type Layout, type Panes, type Tab } from "../../view-state/panes.ts"
import type { StepLayout } from "./step-layout.ts"

const ownTabs = ({ hasTerminal, editor }: StepLayout): readonly Tab[] =>
  [hasTerminal ? ("terminal" as const) : undefined, editor].filter((tab) => tab !== undefined)

/** `beginsWithText` is for a window with one pane, where the learner chooses when to leave the text. */
export function layoutOf(step: StepLayout, beginsWithText: boolean): Layout {
  const own = ownTabs(step)
  return {
    tabs: [...step.projectTools.filter((tab) => !own.includes(tab)), ...own],
    sheet: beginsWithText ? "lesson" : step.surface,
    hasTimeline: step.hasTimeline,
  }
}

/**
 * Why the layout is replaced:
 *
 * - "task": a new part has opened, or the learner is back at work after a comparison.
 * - "full-stage": a comparison or the lesson's ending has begun, which needs no tool.
 * - "outcome": the part is finished.
 * - "same-task": the step was restarted, or the window's size has changed.
 */
export type LayoutChange = "task" | "full-stage" | "outcome" | "same-task"

/** Where the learner is. */
export interface Stage {
  readonly part: Part
  readonly isFinished: boolean
  readonly isComparing: boolean
}

/** `before` is undefined when the reader opens, which it also does after a restart of the step. */
export function layoutChange(before: Stage | undefined, { part, isFinished, isComparing }: Stage): LayoutChange {
  const isNewPart = before !== undefined && before.part !== part
  const isEnding = part.tasks.length === 0
  if (isEnding && before?.part !== part) return "full-stage"
  if (isComparing !== (before?.isComparing ?? false)) return isComparing ? "full-stage" : "task"
  if (isNewPart) return "task"
  return isFinished ? "outcome" : "same-task"
}

/** What the learner is in the middle of. */
export interface Work {
  /** A goal can pass while the learner is typing their next change. */
  readonly isTyping: boolean
  /** Whether a command, such as `kubectl edit`, waits for the editor. */
  readonly isCommandEditing: boolean
  readonly isCommandRunning: boolean
  /** A listener would not notice that the terminal has closed, and would look for it with F6. */
  readonly usesScreenReader: boolean
}

/** The choices that outlast a change of the layout. A tool that is in use stays open, even if a step opened it. */
export function keptChoices(panes: Panes, step: StepLayout, next: Layout, change: LayoutChange, work: Work): Choices {
  // A project is one piece of work, so there the choices last until a step needs the tool or the whole stage.
  const isProject = step.projectTools.length > 0
  const isSamePart = change === "outcome" || change === "same-task"
  const isInUse = (tab: Tab): boolean => {
    if (tab === "editor" && work.isCommandEditing) return true
    if (paneOf(tab) === "editor") return isSamePart && work.isTyping
    if (tab === "terminal") return work.usesScreenReader || (work.isCommandRunning && change !== "full-stage")
    // The Browser shows a page of the cluster, which later steps go on using.
    return tab === "browser"
  }
  const isStillChosen = (tab: Tab): boolean =>
    panes.choices.opened.includes(tab) &&
    (change === "same-task" || ((isSamePart || isProject) && paneOf(tab) !== "editor"))
  const kept = openTabs(panes).filter((tab) => isInUse(tab) || isStillChosen(tab))
  const hidesTerminal = kept.some((tab) => tab !== "terminal" && paneOf(tab) === paneOf("terminal"))
  const revealsTerminal = change === "task" && step.hasTerminal && hidesTerminal
  const opened = revealsTerminal ? [...kept.filter((tab) => tab !== "terminal"), "terminal" as const] : kept

  const sheet = sheetOf(panes)
  const canStay = sheet === "diagram" || sheet === "lesson" || opened.includes(sheet) || next.tabs.includes(sheet)
  const isEditing = paneOf(sheet) === "editor" && (work.isCommandEditing || (isSamePart && work.isTyping))
  // An outcome takes a phone to the diagram if it is about the diagram.
  const staysOnSheet = canStay && (isEditing || (change === "outcome" && next.sheet !== "diagram"))
  return {
    opened,
    closed: isProject ? panes.choices.closed.filter((tab) => !ownTabs(step).includes(tab)) : [],
    sheet: staysOnSheet ? sheet : undefined,
    hasTimeline: (isSamePart || isProject) && panes.choices.hasTimeline ? true : undefined,
  }
}
