/** How much larger an element is on the screen than in its own pixels, as it is in presentation mode. */
export function zoomOf(element: Element): number {
  const { width } = element.getBoundingClientRect()
  return width > 0 && element.clientWidth > 0 ? width / element.clientWidth : 1
}

/** A pointer's distance from an element's left edge, in that element's own pixels. */
export const pointerXIn = (element: Element, clientX: number): number =>
  (clientX - element.getBoundingClientRect().left) / zoomOf(element)
