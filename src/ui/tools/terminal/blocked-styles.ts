/**
 * xterm sizes and colours its cells with `<style>` elements, which a server's Content Security Policy may block. This
 * copies the blocked ones into a constructed style sheet, which no policy covers. Returns the cleanup.
 */
export function adoptBlockedStyles(element: HTMLElement): () => void {
  const blocked = [...element.querySelectorAll("style")].filter((style) => style.textContent !== "" && !style.sheet)
  if (blocked.length === 0) return () => {}
  const sheet = new CSSStyleSheet()
  const copy = (): void => sheet.replaceSync(blocked.map((style) => style.textContent).join("\n"))
  const observer = new MutationObserver(copy)
  for (const style of blocked) observer.observe(style, { childList: true })
  copy()
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet]
  return () => {
    observer.disconnect()
    document.adoptedStyleSheets = document.adoptedStyleSheets.filter((each) => each !== sheet)
  }
}
