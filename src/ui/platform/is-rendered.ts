/**
 * Whether an element has a box, like `checkVisibility`, which Safari has had only since version 17.4. Some browsers lay
 * out the content of a closed `details` without showing it.
 */
export const isRendered = (element: Element): boolean =>
  element.getClientRects().length > 0 && !element.closest("details:not([open]) > :not(summary)")
