import { isEmbedded } from "./is-embedded.ts"

/**
 * Gives an element the focus if the control that had it is gone. It never takes the focus from another control, or from
 * the page around an embed.
 */
export function takeLostFocus(element: HTMLElement | null): void {
  if ((!isEmbedded || document.hasFocus()) && document.activeElement === document.body)
    element?.focus({ preventScroll: true })
}
