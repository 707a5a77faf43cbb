// An imitation of Chrome's translator, which needs Google's servers. It "translates" by accenting every vowel.
import type { Page } from "@playwright/test"

/** Translates every document that the page opens from now on. Like the real one, it runs in an isolated world. */
export async function imitateTranslator(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page)
  await session.send("Page.enable")
  await session.send("Page.addScriptToEvaluateOnNewDocument", {
    source: `if (window === top) addEventListener("DOMContentLoaded", ${translateDocument.toString()})`,
    worldName: "translator",
  })
}

/** Runs in the page. */
function translateDocument(): void {
  const responseMillis = 50
  const pending = new Set<Node>()

  function font(child: Node | string): HTMLElement {
    const element = document.createElement("font")
    element.style.verticalAlign = "inherit"
    element.append(child)
    return element
  }

  function isTranslatable({ parentElement: parent, data, isConnected }: Text): boolean {
    if (!isConnected || data.trim() === "" || !(parent instanceof HTMLElement)) return false
    return parent.translate && !parent.closest("font, script, style, noscript, textarea, .notranslate")
  }

  function translate(node: Node): void {
    for (const child of Array.from(node.childNodes)) translate(child)
    if (!(node instanceof Text) || !isTranslatable(node)) return
    // Adjacent text nodes are one sentence, and get one translation.
    const sentence = [node]
    for (let next = node.nextSibling; next instanceof Text; next = next.nextSibling) sentence.push(next)
    const original = sentence.map(({ data }) => data).join("")
    node.before(font(font(original.replaceAll(/[aeiou]/gi, "$&\u0301").normalize())))
    for (const text of sentence) text.remove()
  }

  function request(node: Node): void {
    if (pending.size === 0)
      setTimeout(() => {
        for (const each of pending) translate(each)
        pending.clear()
      }, responseMillis)
    pending.add(node)
  }

  document.documentElement.classList.add("translated-ltr")
  request(document.body)
  new MutationObserver((records) => {
    for (const { type, target, addedNodes } of records)
      for (const node of type === "characterData" ? [target] : addedNodes) request(node)
  }).observe(document.body, { childList: true, characterData: true, subtree: true })
}
