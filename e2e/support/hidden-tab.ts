import type { Page } from "playwright"

/**
 * Emulates a switch to another tab, or back, because an automated page always counts as visible. While it is hidden,
 * the page gets no animation frames and is not drawn.
 */
export const setTabHidden = (page: Page, hidden: boolean): Promise<void> => page.evaluate(emulateVisibility, hidden)

declare const suspended: { readonly request: typeof requestAnimationFrame; readonly callbacks: FrameRequestCallback[] }

function emulateVisibility(hidden: boolean): void {
  if (hidden) {
    Object.assign(globalThis, { suspended: { request: requestAnimationFrame, callbacks: [] } })
    globalThis.requestAnimationFrame = (callback) => -suspended.callbacks.push(callback)
    for (const animation of document.getAnimations()) animation.pause()
  } else {
    globalThis.requestAnimationFrame = suspended.request
    for (const callback of suspended.callbacks) requestAnimationFrame(callback)
    for (const animation of document.getAnimations()) animation.play()
  }
  Object.defineProperties(document, {
    hidden: { value: hidden, configurable: true },
    visibilityState: { value: hidden ? "hidden" : "visible", configurable: true },
  })
  document.dispatchEvent(new Event("visibilitychange"))
}
