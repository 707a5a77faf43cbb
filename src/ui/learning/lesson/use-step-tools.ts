import { useEffect } from "react"
import type { Lesson, Step } from "../../../teaching/lessons/contract.ts"
import { inlinesIn, isManifest, filledIn } from "../../../teaching/lessons/expressions.ts"
import { isOnePane } from "../../platform/use-compact.ts"
import { isGuided, shownTab, type Tab } from "../../view-state/panes.ts"
import { closePane, revealTab, settings, setSheetInUse, setTimelineOpen, showSheet } from "../../view-state/settings.ts"
import { draft } from "../../tools/editor/draft.ts"
import { forget } from "../../tools/coach/ask.ts"
import type { Part } from "./parts.ts"

interface Needs {
  readonly terminal: boolean
  readonly editor: boolean
  readonly timeline: boolean
  readonly hasCallout: boolean
  /** What a phone shows below the task. */
  readonly surface: Tab | "diagram"
}

export function needsOf(steps: readonly Step[]): Needs {
  const blocks = steps.flatMap((step) => step.blocks)
  const links = inlinesIn(blocks).flatMap((inline) => (typeof inline === "object" && "to" in inline ? [inline.to] : []))
  const code = blocks.filter((block) => block.type === "code")
  const hasManifest =
    steps.some((step) => "edit" in step) ||
    code.some(({ language, text }) => isManifest(language, filledIn(text, new Map())))
  const hasButton = steps.some((step) => step.type === "spotlight" && step.wish !== undefined)
  const isTyped = steps.some(({ type }) => type === "check" || type === "read") && !hasButton
  // The editor takes half of the column. With text to read before the task, it waits for a click on its link.
  const editor = links.includes("view:editor") && !steps.some(({ type }) => type === "words")
  const surfaces = [
    editor && "editor",
    isTyped && !hasManifest && "terminal",
    // A site that refreshes by itself is shown below the diagram.
    steps.some(({ browser }) => browser?.url.length && !browser.autoRefresh) && "browser",
  ] as const
  return {
    terminal: isTyped || code.some(({ language }) => language === "console"),
    editor,
    timeline: links.some((to) => to.startsWith("#")),
    hasCallout: steps.some(({ diagram }) => diagram?.callouts !== undefined),
    surface: surfaces.find((each) => each !== false) ?? "diagram",
  }
}

/** Opens the tools that a part uses. The terminal and the timeline then stay, so that the page does not jump. */
export function useStepTools({ steps }: Lesson, part: Part, isFinished: boolean): void {
  const indexes = isFinished ? part.results : [...part.text, ...part.tasks]
  const { terminal, editor, timeline, surface, hasCallout } = needsOf(indexes.map((index) => steps[index] as Step))
  // What belonged to the previous part goes with it.
  useEffect(
    () => () => {
      forget()
      setSheetInUse(false)
      const { arrangement } = settings.getState()
      if (arrangement !== "lesson") return
      closePane("drawer")
      if (!draft.getState().task) closePane("editor")
    },
    [part],
  )
  useEffect(() => {
    const panes = settings.getState()
    if (!isGuided(panes)) return
    const dockTab = shownTab(panes, "dock")
    if (terminal && (dockTab === undefined || !isFinished)) revealTab("terminal")
    if (editor) revealTab("editor")
    if (timeline) setTimelineOpen(true)
    if (draft.getState().task) return
    // With one pane, a part begins with its text, and the learner chooses when to leave it.
    if (isOnePane()) {
      if (!isFinished) showSheet("lesson")
    } else if (!isFinished || hasCallout) showSheet(surface)
  }, [part, isFinished, terminal, editor, timeline, surface, hasCallout])
}
