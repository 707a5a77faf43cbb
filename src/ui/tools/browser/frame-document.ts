// The document in which simulated pages are shown. Links can carry other people's HTML, so three things confine it:
// - The frame is sandboxed. It has an origin of its own, and cannot open windows or navigate the page around it.
// - Its content security policy loads nothing from a network, and runs only the scripts below.
// - The HTML is sanitized first (see sanitize.ts).
import { browserPanePolicy, policyTag } from "../../../worker/protocol/content-policy.ts"

/** What the frame's script reports: a followed link, or a submitted form. */
export interface FrameNavigation {
  readonly link: string
  readonly method?: string
  /** The form's fields, URL-encoded. */
  readonly form?: string
}

/**
 * Shows the HTML that the pane posts, and reports clicks and forms instead of letting them navigate. If you change
 * one of these scripts, update its hash in worker/protocol/content-policy.ts.
 */
export const frameScript = `
const root = document.documentElement
const report = (navigation) => parent.postMessage(navigation, "*")
function show({ html, keepScroll }) {
  const top = keepScroll ? scrollY : 0
  root.innerHTML = html
  for (const link of root.querySelectorAll("a[data-link]")) link.setAttribute("href", "about:blank")
  scrollTo({ top, behavior: "instant" })
}
// A refresh waits for a click to finish, which would otherwise be lost with its element.
let clickEnds = 0
let waiting
addEventListener("pointerdown", () => (clickEnds = performance.now() + 400))
addEventListener("message", ({ source, data }) => {
  if (source !== parent) return
  clearTimeout(waiting)
  waiting = setTimeout(show, data.keepScroll ? clickEnds - performance.now() : 0, data)
})
addEventListener("click", (event) => {
  const anchor = event.composedPath().find((each) => each.localName === "a")
  if (!anchor) return
  event.preventDefault()
  const { link } = anchor.dataset
  if (link?.startsWith("#")) root.querySelector("[id=" + JSON.stringify(link.slice(1)) + "]")?.scrollIntoView()
  else if (link !== undefined) report({ link })
})
addEventListener("submit", (event) => {
  event.preventDefault()
  const { target, submitter } = event
  const attribute = (name) => Element.prototype.getAttribute.call(target, name)
  report({
    link: submitter?.dataset.link ?? attribute("data-link") ?? "",
    method: submitter?.getAttribute("formmethod") ?? attribute("method") ?? "get",
    form: new URLSearchParams(new FormData(target, submitter)).toString(),
  })
})
`

/** A key of Orrery's that was pressed in the frame. */
export interface FrameKey {
  readonly key: string
  readonly shiftKey: boolean
}

/** Reports the keys that work in every pane. It is separate, so that pages still show where a host allows only the first hash. */
export const keyScript = `
addEventListener("keydown", (event) => {
  const { key, shiftKey } = event
  if (!["F6", "F8", "F9"].includes(key) || event.altKey) return
  event.preventDefault()
  parent.postMessage({ key, shiftKey }, "*")
})
`

/**
 * A refresh often changes only some text, such as the name of the Pod that answered. This script then replaces that
 * text, which spares the browser the layout of a new document. Its listener must come before that of `frameScript`,
 * whose variables it uses. Where a host does not allow its hash, every refresh replaces the document.
 */
export const refreshScript = `
addEventListener("message", (event) => {
  if (event.source !== parent || !event.data.keepScroll) return
  const textsOf = (element) => {
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT)
    const texts = []
    while (walker.nextNode()) texts.push(walker.currentNode)
    return texts
  }
  const next = document.implementation.createHTMLDocument().documentElement
  next.innerHTML = event.data.html
  for (const link of next.querySelectorAll("a[data-link]")) link.setAttribute("href", "about:blank")
  const [shown, fresh] = [textsOf(root), textsOf(next)]
  if (shown.length !== fresh.length) return
  const changes = shown.flatMap((text, i) => (text.data === fresh[i].data ? [] : [[text, fresh[i].data, fresh[i]]]))
  for (const [text, , copy] of changes) copy.data = text.data
  if (!next.isEqualNode(root)) return
  event.stopImmediatePropagation()
  clearTimeout(waiting)
  for (const [text, data] of changes) text.data = data
})
`

export const frameSandbox = "allow-scripts allow-forms"

export const frameDocument = `<!doctype html>${policyTag(browserPanePolicy)}<script>${refreshScript}</script><script>${frameScript}</script><script>${keyScript}</script>`
