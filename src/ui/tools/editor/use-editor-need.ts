import { useEffect, useState, type RefCallback } from "react"
import { reportEditorNeed } from "../../view-state/pane-needs.ts"
import type { Draft, DraftStore } from "./draft.ts"

/** Whether the editor shows another text than before, as opposed to the same one after a keystroke. */
const isAnotherText = (now: Draft, before: Draft, hasFocus: boolean): boolean =>
  now.path !== before.path || now.task?.id !== before.task?.id || (now.text !== before.text && !hasFocus)

/** Tells the layout what an editor in a pane needs. The ref is for the element that has the text. */
export function useEditorNeed(store: DraftStore): RefCallback<HTMLElement> {
  const [textArea, setTextArea] = useState<HTMLElement | null>(null)
  useEffect(() => {
    const pane = textArea?.closest("[data-pane=editor]")
    if (!textArea || !pane) return undefined
    let frame = 0
    const reportBars = (): void => {
      frame = requestAnimationFrame(() => reportEditorNeed({ barsHeight: pane.clientHeight - textArea.clientHeight }))
    }
    const reportText = (): void => {
      const lines = store.getState().text.split("\n")
      reportEditorNeed({ lines: lines.length, columns: lines.reduce((most, line) => Math.max(most, line.length), 0) })
      reportBars()
    }
    reportText()
    const unsubscribe = store.subscribe((now, before) => {
      if (isAnotherText(now, before, textArea.matches(":focus-within"))) reportText()
      else if (now.applied && now.applied !== before.applied) reportBars()
    })
    return () => {
      cancelAnimationFrame(frame)
      unsubscribe()
    }
  }, [store, textArea])
  return setTextArea
}
