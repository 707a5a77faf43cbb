// What each pane needs for its content. `app/layout/share-window.ts` turns this into sizes.
import { useStore } from "zustand"
import { createStore } from "zustand/vanilla"
import { settings } from "./settings.ts"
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
  /** That of the notice in the text column. */
  readonly noticeHeight: number
}

export const initialNeeds: PaneNeeds = {
  editor: { lines: 0, columns: 0, barsHeight: 36 },
  isTerminalUsed: false,
  pictureHeight: 0,
  noticeHeight: 0,
}

const needs = createStore<PaneNeeds>()(() => initialNeeds)

export const usePaneNeeds = (): PaneNeeds => useStore(needs)

/** Call when another text is opened or a message appears, and never for a keystroke. */
export const reportEditorNeed = (need: Partial<EditorNeed>): void =>
  needs.setState(({ editor }) => ({ editor: { ...editor, ...need } }))

export const reportNoticeHeight = (noticeHeight: number): void => needs.setState({ noticeHeight })

/** After a key, the panes stay as they are for this long. */
const typingMillis = 2_000
let lastKeyAt = -Infinity
let deferred: ReturnType<typeof setTimeout> | undefined

/** Until the next step, the picture's need only grows, so that the panes do not follow each Pod that comes and goes. */
export function reportPictureNeed(height: number): void {
  if (height <= needs.getState().pictureHeight) return
  clearTimeout(deferred)
  const waitMillis = lastKeyAt + typingMillis - performance.now()
  if (waitMillis > 0) deferred = setTimeout(() => reportPictureNeed(height), waitMillis)
  else needs.setState({ pictureHeight: height })
}

/** Follows the keyboard, the terminal and the steps. Returns a function that stops. */
export function trackPaneNeeds(): () => void {
  const onKey = (): void => void (lastKeyAt = performance.now())
  addEventListener("keydown", onKey, true)
  const subscriptions = [
    latestCommand.subscribe(() => needs.getState().isTerminalUsed || needs.setState({ isTerminalUsed: true })),
    settings.subscribe(({ layout }, before) => {
      if (layout === before.layout) return
      clearTimeout(deferred)
      needs.setState({ pictureHeight: 0 })
    }),
  ]
  return () => {
    removeEventListener("keydown", onKey, true)
    for (const unsubscribe of subscriptions) unsubscribe()
  }
}
