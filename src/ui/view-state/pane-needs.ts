// What each pane needs for its content. `app/layout/share-window.ts` turns this into sizes.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { latestCommand } from "./terminal-activity.ts"

export interface EditorNeed {
  readonly lines: number
  /** The length of its longest line. */
  readonly columns: number
  /** What its bars and messages take from its pane, in pixels. */
  readonly barsHeight: number
}

export interface PaneNeeds {
  readonly editor: EditorNeed
  readonly isTerminalUsed: boolean
  /** The height of the diagram's pane at which it leaves nothing out. 0 while it has that much. */
  readonly pictureHeight: number
  /** The same for a figure that takes the diagram's place. */
  readonly figureHeight: number
  /** That of the notice in the text column. */
  readonly noticeHeight: number
}

export const initialNeeds: PaneNeeds = {
  editor: { lines: 0, columns: 0, barsHeight: 36 },
  isTerminalUsed: false,
  pictureHeight: 0,
  figureHeight: 0,
  noticeHeight: 0,
}

const needs = createStore<PaneNeeds>()(() => initialNeeds)

export const usePaneNeeds = (): PaneNeeds => useStore(needs)

/** Call when another text is opened or a message appears, and never for a keystroke. */
export const reportEditorNeed = (need: Partial<EditorNeed>): void =>
  needs.setState(({ editor }) => ({ editor: { ...editor, ...need } }))

export const reportFigureNeed = (figureHeight: number): void => needs.setState({ figureHeight })

export const reportNoticeHeight = (noticeHeight: number): void => needs.setState({ noticeHeight })

/** After a key, the panes stay as they are for this long. */
const typingMillis = 2_000
let lastKeyAt = -Infinity
let deferred: { readonly height: number; readonly timer: ReturnType<typeof setTimeout> } | undefined

/** While one cluster is open, the picture's need only grows, so that the panes do not follow each Pod that comes and goes. */
export function reportPictureNeed(height: number): void {
  if (height <= Math.max(needs.getState().pictureHeight, deferred?.height ?? 0)) return
  const apply = (): void => {
    const waitMillis = lastKeyAt + typingMillis - performance.now()
    deferred = waitMillis > 0 ? { height, timer: setTimeout(apply, waitMillis) } : undefined
    if (!deferred) needs.setState({ pictureHeight: height })
  }
  clearTimeout(deferred?.timer)
  apply()
}

/** Call when another cluster opens. */
export function forgetPictureNeed(): void {
  clearTimeout(deferred?.timer)
  deferred = undefined
  needs.setState({ pictureHeight: 0 })
}

/** Follows the keyboard and the terminal. Returns a function that stops. */
export function trackPaneNeeds(): () => void {
  const onKey = (): void => void (lastKeyAt = performance.now())
  addEventListener("keydown", onKey, true)
  const unsubscribe = latestCommand.subscribe(
    () => needs.getState().isTerminalUsed || needs.setState({ isTerminalUsed: true }),
  )
  return () => {
    removeEventListener("keydown", onKey, true)
    unsubscribe()
  }
}
