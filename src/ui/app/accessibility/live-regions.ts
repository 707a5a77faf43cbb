// Screen readers disagree about a live region that arrives with its text, and about one that has buttons in it. In
// screen reader mode, the page therefore silences its own regions, and speaks their new lines through the announcer.
// An element with `data-spoken`, such as a lesson's step, is spoken once when it arrives. One with
// `data-spoken-changes` is a live region only in this mode. One with `data-feedback` says what a task lacks: at once when
// a button with `data-asks-feedback` is pressed, and otherwise only if the task is not solved a moment later,
// unless it is "urgent".
import { announce, prepareAnnouncements } from "../../platform/announce.ts"
import { isInBackground, isReplaying } from "../../stage/narrator/attention.ts"
import { withoutNumbers } from "../../stage/narrator/without-numbers.ts"
import { asSpeech, liveRegion, spokenLines } from "./spoken-text.ts"
import { isRendered } from "../../platform/is-rendered.ts"

/** Lets a region's text settle. */
const delayMillis = 400
/** A screen reader drops a message that it gets together with a change of focus. */
const focusMillis = 800
/** A region in which only numbers change, such as a counter, speaks at most this often. */
const counterGapMillis = 2_000

const valueMillis = 2_000
/** Feedback that nobody asked for waits this long. For as long after a request, it does not wait. */
const feedbackMillis = 5_000

interface Spoken {
  readonly lines: readonly string[]
  readonly at: number
}

/** The page's order, except that a verdict comes before the explanation that contains it. */
function speaksBefore(a: Element, b: Element): boolean {
  if (a.contains(b)) return a.matches("[data-spoken]")
  if (b.contains(a)) return !b.matches("[data-spoken]")
  return (a.compareDocumentPosition(b) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0
}

/** Returns a function that gives the regions back to the screen reader. */
export function speakLiveRegions(): () => void {
  const announcer = prepareAnnouncements()
  /** Each silenced region, with its own `aria-live`. */
  const silenced = new Map<Element, string | null>()
  const spoken = new WeakMap<Element, Spoken>()
  const postponed = new WeakSet<Element>()
  const changed = new Set<Element>()
  /** When each region with feedback began to wait. */
  const waiting = new WeakMap<Element, number>()
  let askedAt = -Infinity
  let focusedAt = -Infinity
  let timer: ReturnType<typeof setTimeout> | undefined

  const silenceWithin = (root: Element): readonly Element[] => {
    const regions = [root, ...root.querySelectorAll(liveRegion)].filter(
      (each) => each.matches(liveRegion) && each !== announcer && !silenced.has(each),
    )
    for (const region of regions) {
      silenced.set(region, region.ariaLive)
      // A dialog hides the rest of the page from screen readers, except whatever has this attribute.
      if (!region.matches("[data-spoken], [data-spoken-changes]")) region.ariaLive = "off"
    }
    return regions
  }
  const regionAround = (node: Node | null): Element | undefined =>
    node === null ? undefined : silenced.has(node as Element) ? (node as Element) : regionAround(node.parentNode)

  const mustWait = (region: Element): boolean => {
    // A step is spoken only once, and has no lines while it is hidden.
    if (region.matches("[data-here]") && !spoken.has(region) && !isRendered(region)) return true
    if (isReplaying()) return !region.matches("[data-here]")
    if (!region.matches("[data-feedback]:not([data-feedback=urgent])")) return false
    const now = performance.now()
    const since = waiting.get(region) ?? now
    const waits = now - since < feedbackMillis && now - askedAt > feedbackMillis
    if (waits) waiting.set(region, since)
    else waiting.delete(region)
    return waits
  }
  const onFocus = (): void => {
    focusedAt = performance.now()
  }
  /** Every request gets an answer: the feedback, even if it is the same again, or else the task's status. */
  const onClick = ({ target }: MouseEvent): void => {
    const button = target instanceof Element ? target.closest("[data-asks-feedback]") : null
    if (!button) return
    askedAt = performance.now()
    const task = button.closest("li") ?? button.closest("[data-lesson]") ?? document.querySelector("[data-here]")
    const status = button.closest("[data-task-actions]")
    const feedback = (): Element | null | undefined => task?.querySelector("[data-feedback]")
    const shown = feedback()
    if (shown) {
      spoken.delete(shown)
      changed.add(shown)
      timer ??= setTimeout(flush, delayMillis)
    } else if (status) setTimeout(() => feedback() ?? announce(asSpeech(spokenLines(status))), delayMillis)
  }

  /** The lines of a region that are to be spoken now. */
  const takeNews = (region: Element): readonly string[] => {
    if (mustWait(region)) {
      changed.add(region)
      return []
    }
    const before = spoken.get(region)
    if (before && region.matches("[data-spoken]")) return []
    const lines = spokenLines(region)
    // A lesson shows an ellipsis until a value is known.
    if (!before && !postponed.has(region) && lines.some((line) => /(^|\s)…/.test(line))) {
      postponed.add(region)
      setTimeout(() => region.isConnected && announce(asSpeech(takeNews(region))), valueMillis)
      return []
    }
    const fresh = lines.filter((line) => !before?.lines.includes(line))
    const known = new Set(before?.lines.map(withoutNumbers))
    const isCounting = fresh.length > 0 && fresh.every((line) => known.has(withoutNumbers(line)))
    if (isCounting && performance.now() - (before?.at ?? 0) < counterGapMillis) {
      changed.add(region)
      return []
    }
    spoken.set(region, { lines, at: performance.now() })
    // A button's label is news only when it changes.
    if (!before && region.closest("button")) return []
    const title = region.getAttribute("data-spoken-title")
    return title === null || fresh.length === 0 ? fresh : [title, ...fresh]
  }
  const flush = (): void => {
    const wait = focusedAt + focusMillis - performance.now()
    timer = wait > 0 ? setTimeout(flush, wait) : undefined
    if (wait > 0) return
    for (const region of silenced.keys()) if (!region.isConnected) silenced.delete(region)
    const inOrder = [...changed].toSorted((a, b) => (speaksBefore(a, b) ? -1 : 1))
    changed.clear()
    const audible = inOrder.filter(
      (each) => each.isConnected && !each.closest("[data-quiet], [data-diagram-area] [inert]"),
    )
    const news = audible.flatMap(takeNews)
    // A screen reader may drop one of several messages that arrive together.
    if (!isInBackground()) announce(asSpeech(news))
    if (changed.size > 0) timer = setTimeout(flush, delayMillis)
  }

  const observer = new MutationObserver((records) => {
    for (const { target, addedNodes } of records) {
      const around = regionAround(target)
      if (around) changed.add(around)
      for (const node of addedNodes)
        if (node instanceof Element) for (const region of silenceWithin(node)) changed.add(region)
    }
    if (changed.size > 0) timer ??= setTimeout(flush, delayMillis)
  })
  // This code may load after the lesson's step, which has then not been read yet.
  for (const region of silenceWithin(document.body))
    if (region.matches("[data-here]")) changed.add(region)
    else spoken.set(region, { lines: spokenLines(region), at: 0 })
  timer = setTimeout(flush, delayMillis)
  observer.observe(document.body, { subtree: true, childList: true, characterData: true })
  addEventListener("click", onClick, true)
  addEventListener("focusin", onFocus)
  return () => {
    removeEventListener("click", onClick, true)
    removeEventListener("focusin", onFocus)
    observer.disconnect()
    clearTimeout(timer)
    for (const [region, own] of silenced) region.ariaLive = own
  }
}
