// The set-up of a component test: the page's messages, and the parts of a browser that jsdom lacks.
import { cleanup } from "@testing-library/react"
import { afterAll, afterEach, beforeEach, vi } from "vitest"
import { openCatalogue } from "../../messages/catalogue.ts"

// Some components add their own messages as they load, so a test imports this module before them.
openCatalogue()

const ignore = (): void => undefined

class IdleObserver {
  observe(): void {}
  unobserve(): void {}
  disconnect(): void {}
}

/**
 * Skips `setTimeout` callbacks after the file's last test. The page polls the engine for ever, and a timer that outlives
 * jsdom's window would fail for lack of its globals.
 */
function skipLateTimers(): void {
  const setNodeTimeout = setTimeout
  let hasEnded = false
  vi.stubGlobal("setTimeout", (action: (...args: unknown[]) => void, millis?: number, ...args: unknown[]) =>
    setNodeTimeout(() => {
      if (!hasEnded) action(...args)
    }, millis),
  )
  afterAll(() => {
    hasEnded = true
  })
}

/** Call it once, at the top of a test file. */
export function setUpComponents(): void {
  skipLateTimers()
  vi.stubGlobal("IS_REACT_ACT_ENVIRONMENT", true)
  vi.stubGlobal("ResizeObserver", IdleObserver)
  vi.stubGlobal("IntersectionObserver", IdleObserver)
  vi.stubGlobal("matchMedia", () => Object.assign(new EventTarget(), { matches: false }))
  Object.assign(Element.prototype, { scrollTo: ignore, scrollIntoView: ignore, setPointerCapture: ignore })
  beforeEach(() => sessionStorage.clear())
  afterEach(() => {
    cleanup()
    vi.restoreAllMocks()
  })
}

/** jsdom lays out nothing. This gives every element the same size, until the end of the test. */
export function setElementSize(width: number, height: number): void {
  vi.spyOn(Element.prototype, "clientWidth", "get").mockReturnValue(width)
  vi.spyOn(Element.prototype, "clientHeight", "get").mockReturnValue(height)
}

/** The text of each element that the selector matches. */
export const textsAt = (selector: string, root: ParentNode = document): readonly string[] =>
  [...root.querySelectorAll(selector)].map(({ textContent }) => textContent.trim())

/** The texts in an element, with " | " between those of different elements. */
export function piecesOf(element: Element): string {
  const copy = element.cloneNode(true)
  copy.normalize()
  const walker = document.createTreeWalker(copy, NodeFilter.SHOW_TEXT)
  const pieces: string[] = []
  while (walker.nextNode()) pieces.push(walker.currentNode.textContent?.trim() ?? "")
  return pieces.filter((piece) => piece !== "").join(" | ")
}
