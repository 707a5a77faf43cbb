import { useEffect, useState } from "react"
import { useWorld } from "../engine/world.ts"
import { whenIdle } from "../idle.ts"
import { draft } from "./draft.ts"
import type { MonacoEditor } from "./monaco/monaco-editor.tsx"

type Large = typeof MonacoEditor

/** After this long without input, the user is unlikely to notice a brief stall. */
const restMillis = 4_000
const pauseMillis = 800

/** Cached after the first load, so that reopening the editor is instant. */
let kept: { readonly Large: Large; readonly cursor: undefined } | undefined

/**
 * Loads Monaco when the user first moves towards the editor, or once the cluster is running and the user is idle. It is
 * not preloaded during slow motion, which it would disturb. Until then, and always on small screens, the plain editor
 * is used.
 */
export function useLargeEditor(compact: boolean): {
  readonly Large: Large | undefined
  readonly cursor: number | undefined
  readonly want: () => void
} {
  const [loaded, setLoaded] = useState<{ readonly Large: Large; readonly cursor: number | undefined } | undefined>(kept)
  const [wanted, setWanted] = useState(false)
  const beats = useWorld(({ lines }) => lines.length > 0)
  const following = useWorld((state) => state.following.on)

  useEffect(() => {
    if (wanted || compact || !beats || following) return undefined
    return atRest(() => whenIdle(() => setWanted(true)))
  }, [wanted, compact, beats, following])

  useEffect(() => {
    if (!wanted || compact || loaded) return undefined
    let open = true
    void import("./monaco/monaco-editor.tsx").then(async ({ MonacoEditor: Large }) => {
      kept = { Large, cursor: undefined }
      await pauseInWriting()
      if (open) setLoaded({ Large, cursor: cursorOf(document.activeElement) })
    })
    return () => {
      open = false
    }
  }, [wanted, compact, loaded])

  return { Large: compact ? undefined : loaded?.Large, cursor: loaded?.cursor, want: () => setWanted(true) }
}

const touches = ["pointermove", "pointerdown", "wheel", "keydown"] as const

/** Calls back once the user has been idle for a while. Returns a function that cancels it. */
function atRest(callback: () => void): () => void {
  let timer = setTimeout(callback, restMillis)
  const touched = (): void => {
    clearTimeout(timer)
    timer = setTimeout(callback, restMillis)
  }
  for (const touch of touches) addEventListener(touch, touched, { passive: true, capture: true })
  return () => {
    clearTimeout(timer)
    for (const touch of touches) removeEventListener(touch, touched, { capture: true })
  }
}

/** Resolves when typing pauses. Switching editors in the middle of a word would lose keystrokes. */
function pauseInWriting(): Promise<void> {
  return new Promise((resolve) => {
    if (cursorOf(document.activeElement) === undefined) return resolve()
    const done = (): void => {
      stop()
      resolve()
    }
    let timer = setTimeout(done, pauseMillis)
    const stop = draft.subscribe(() => {
      clearTimeout(timer)
      timer = setTimeout(done, pauseMillis)
    })
  })
}

/** The cursor position if the plain editor has focus, so that Monaco can continue there. */
const cursorOf = (element: Element | null): number | undefined =>
  element instanceof HTMLTextAreaElement && element.dataset["testid"] === "editor-field"
    ? element.selectionStart
    : undefined
