import { useEffect, useState } from "react"
import { useWorld } from "../engine/world.ts"
import { whenIdle } from "../idle.ts"
import { draft } from "./draft.ts"
import type { MonacoEditor } from "./monaco/monaco-editor.tsx"

type Large = typeof MonacoEditor

/** After this long without input, the user is unlikely to notice a brief stall. */
const idleMillis = 4_000
const pauseMillis = 800

/** Cached after the first load, so that reopening the editor is instant. */
let cached: { readonly Large: Large; readonly cursor: undefined } | undefined

/**
 * Loads Monaco when the user first moves towards the editor, or once the cluster is running and the user is idle. It is
 * not preloaded during slow motion, which it would disturb. Until then, and always on small screens, the plain editor
 * is used.
 */
export function useLargeEditor(compact: boolean): {
  readonly Large: Large | undefined
  readonly cursor: number | undefined
  readonly requestLoad: () => void
} {
  const [loaded, setLoaded] = useState<{ readonly Large: Large; readonly cursor: number | undefined } | undefined>(
    cached,
  )
  const [requested, setRequested] = useState(false)
  const isClusterRunning = useWorld(({ lines }) => lines.length > 0)
  const following = useWorld((state) => state.following.on)

  useEffect(() => {
    if (requested || compact || !isClusterRunning || following) return undefined
    return whenUserIdle(() => whenIdle(() => setRequested(true)))
  }, [requested, compact, isClusterRunning, following])

  useEffect(() => {
    if (!requested || compact || loaded) return undefined
    let open = true
    void import("./monaco/monaco-editor.tsx").then(async ({ MonacoEditor: Large }) => {
      cached = { Large, cursor: undefined }
      await pauseInWriting()
      if (open) setLoaded({ Large, cursor: cursorOf(document.activeElement) })
    })
    return () => {
      open = false
    }
  }, [requested, compact, loaded])

  return { Large: compact ? undefined : loaded?.Large, cursor: loaded?.cursor, requestLoad: () => setRequested(true) }
}

const inputEvents = ["pointermove", "pointerdown", "wheel", "keydown"] as const

/** Calls back once the user has been idle for a while. Returns a function that cancels it. */
function whenUserIdle(callback: () => void): () => void {
  let timer = setTimeout(callback, idleMillis)
  const touched = (): void => {
    clearTimeout(timer)
    timer = setTimeout(callback, idleMillis)
  }
  for (const touch of inputEvents) addEventListener(touch, touched, { passive: true, capture: true })
  return () => {
    clearTimeout(timer)
    for (const touch of inputEvents) removeEventListener(touch, touched, { capture: true })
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
