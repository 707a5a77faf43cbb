// Whether anybody is watching. Motion that only illustrates, such as the dots of requests, rests while nobody is. The
// simulation, its counts and the marks of lost requests go on.
import { createStore } from "zustand/vanilla"
import { diagramView } from "./diagram-view.ts"
import { lecture } from "./lecture.ts"

/** Motion rests after this long without input. */
export const restAfterMillis = 60_000
/** For this long after an input, a change in the cluster may be its result. It covers the eviction from a lost node. */
export const resultsWithinMillis = 10 * 60_000

/** `scroll` is not among them, because a terminal or a log scrolls by itself. */
const inputEvents = ["pointermove", "pointerdown", "keydown", "wheel", "focus", "focusin", "visibilitychange"]

export const presence = createStore<{ readonly isResting: boolean }>()(() => ({ isResting: false }))

export const isResting = (): boolean => presence.getState().isResting

/** An audience watches without touching anything. */
const hasAudience = (): boolean =>
  diagramView.getState().presenting || lecture.getState().task !== undefined || Boolean(document.fullscreenElement)

let timer: ReturnType<typeof setTimeout> | undefined
let inputAt = 0
let activeAt = 0

function wake(): void {
  activeAt = performance.now()
  if (!isResting()) return
  presence.setState({ isResting: false })
  restIfDue()
}

function restIfDue(): void {
  if (hasAudience()) activeAt = performance.now()
  const millisLeft = activeAt + restAfterMillis - performance.now()
  if (millisLeft > 0) timer = setTimeout(restIfDue, millisLeft)
  else presence.setState({ isResting: true })
}

export function noteInput(): void {
  inputAt = performance.now()
  wake()
}

/** Something worth watching has happened in the cluster. A crash loop must not keep an abandoned page in motion. */
export function noteClusterChange(): void {
  if (performance.now() - inputAt < resultsWithinMillis) wake()
}

/**
 * Lets motion rest from now on, and returns a function that ends this. An embed and a served cluster do not call it,
 * because their user's input goes to the page around them, or to another window.
 */
export function watchPresence(): () => void {
  const listening = new AbortController()
  for (const type of inputEvents)
    addEventListener(type, noteInput, { capture: true, passive: true, signal: listening.signal })
  noteInput()
  restIfDue()
  return () => {
    listening.abort()
    clearTimeout(timer)
    presence.setState({ isResting: false })
  }
}
