/** What takes the focus when this control goes away: its section, or the current step in it. */
export function focusFallbackOf(control: Element): HTMLElement | undefined {
  const section = control.closest<HTMLElement>("section[tabindex]")
  return section?.querySelector<HTMLElement>("[data-here]") ?? section ?? undefined
}
