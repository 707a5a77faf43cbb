// A browser's translator replaces text nodes with <font> elements, and may reorder their siblings. React still refers
// to the old nodes: it would update text that is no longer shown, and throw when it removes some.
//
// So a translated element gets its own children back just before the page changes any of them. The translator then
// translates it again, like any new text. Only translated elements are intercepted, and translators run in a separate
// JavaScript world, where the interception does not exist.

/** The ways in which React changes an element's children, and a text node. */
const elementMembers = ["appendChild", "insertBefore", "removeChild", "textContent"]
const textMembers = ["nodeValue"]

const translated = new WeakSet<Node>()

/** Keeps the page working while the browser translates it. */
export function tolerateTranslator(): void {
  new MutationObserver((records) => {
    for (const { target, addedNodes } of records) {
      if (translated.has(target) || ![...addedNodes].some(({ nodeName }) => nodeName === "FONT")) continue
      restoreBeforeNextChange(target, childrenBefore(records, target))
    }
  }).observe(document.body, { childList: true, subtree: true })
}

/** The children that `parent` had before these mutations. */
function childrenBefore(records: readonly MutationRecord[], parent: Node): readonly Node[] {
  const children: Node[] = [...parent.childNodes]
  const latestFirst = records.filter(({ target }) => target === parent).toReversed()
  for (const { previousSibling, addedNodes, removedNodes } of latestFirst) {
    const start = previousSibling ? children.indexOf(previousSibling) + 1 : 0
    children.splice(start, addedNodes.length, ...removedNodes)
  }
  return children
}

function restoreBeforeNextChange(parent: Node, children: readonly Node[]): void {
  const restore = (): void => {
    for (const stop of interceptions) stop()
    translated.delete(parent)
    setChildren(parent, children)
  }
  const texts = children.filter((child) => child instanceof Text)
  const interceptions = [
    ...elementMembers.map((member) => intercept(parent, member, restore)),
    ...texts.flatMap((text) => textMembers.map((member) => intercept(text, member, restore))),
  ]
  translated.add(parent)
}

/** Calls `before` when a node's method is about to be called, or its property set. Returns a function that ends this. */
function intercept(node: Node, member: string, before: () => void): () => void {
  const prototype = Object.getPrototypeOf(node) as object
  Object.defineProperty(node, member, {
    configurable: true,
    get(): unknown {
      const value: unknown = Reflect.get(prototype, member, node)
      if (typeof value === "function") before()
      return value
    },
    set(value: unknown): void {
      before()
      Reflect.set(prototype, member, value, node)
    },
  })
  return () => void Reflect.deleteProperty(node, member)
}

/** Unlike `replaceChildren`, this leaves a child that is in its place alone, so that it keeps the focus. */
function setChildren(parent: Node, children: readonly Node[]): void {
  const foreign = [...parent.childNodes].filter((child) => !children.includes(child))
  for (const child of foreign) child.remove()
  for (const [index, child] of children.entries()) {
    const occupant = parent.childNodes[index] ?? null
    if (occupant !== child) parent.insertBefore(child, occupant)
  }
}
